package org.quorate.daemon.requests;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Makes HTTP requests with a deadline. Not thread-safe. */
public final class CloudCalls {

    /**
     * Where Debian, Red Hat since and before version 10, and SUSE keep the trusted certificates. The daemon's
     * runtime loads none by itself.
     */
    private static final List<String> BUNDLES = List.of("ssl/certs/ca-certificates.crt",
            "pki/ca-trust/extracted/pem/tls-ca-bundle.pem", "pki/tls/certs/ca-bundle.crt",
            "ssl/ca-bundle.pem");
    private static final Set<Integer> PASSING = Set.of(408, 429, 500, 502, 503, 504);
    private static final int ATTEMPTS = 3;
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int MOST_BYTES = 65_536;
    private static final int HTTP_PORT = 80;

    private final Optional<URI> proxy;
    private final Optional<String> trusted;
    private Optional<HttpClient> client = Optional.empty();

    /** The names of its headers are in lower case. */
    public record Request(String method, URI uri, SortedMap<String, String> headers, String body) {

        public static Request of(String method, URI uri) {
            return new Request(method, uri, new TreeMap<>(), "");
        }

        public Request with(String header, String value) {
            var more = new TreeMap<>(headers);
            more.put(header, value);
            return new Request(method, uri, more, body);
        }
    }

    public CloudCalls(Optional<URI> proxy, Optional<String> trusted) {
        this.proxy = proxy;
        this.trusted = trusted;
    }

    /** Repeats a request after a passing failure. Every write is conditional, so it lands once at most. */
    public HttpResponse<String> send(Request request) throws IOException {
        if (client.isEmpty()) {
            client = Optional.of(open(request.uri()));
        }
        var builder = HttpRequest.newBuilder(request.uri()).method(request.method(),
                HttpRequest.BodyPublishers.ofString(request.body()));
        request.headers().forEach(builder::header);
        long deadline = System.nanoTime() + Deadlines.LIMIT.toNanos();
        for (int attempt = 1;; attempt++) {
            var answer = client.get().sendAsync(builder.build(),
                    HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofString(), MOST_BYTES));
            try {
                var response = Deadlines.await(answer, deadline);
                if (!PASSING.contains(response.statusCode()) || isLast(attempt, deadline)) {
                    return response;
                }
            } catch (IOException e) {
                answer.cancel(true);
                if (isLast(attempt, deadline)) {
                    throw e;
                }
            }
            LockSupport.parkNanos(PAUSE.toNanos() * attempt);
        }
    }

    private static boolean isLast(int attempt, long deadline) {
        return attempt == ATTEMPTS || deadline - System.nanoTime() < PAUSE.toNanos() * (attempt + 1);
    }

    private HttpClient open(URI uri) throws IOException {
        var builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(Deadlines.LIMIT)
                .proxy(proxy
                        .map(via -> ProxySelector.of(InetSocketAddress.createUnresolved(via.getHost(),
                                via.getPort() < 0 ? HTTP_PORT : via.getPort())))
                        .orElse(HttpClient.Builder.NO_PROXY));
        return (uri.getScheme().equals("https") ? builder.sslContext(trust()) : builder).build();
    }

    static Optional<Path> systemBundle(Path etc) {
        return BUNDLES.stream().map(etc::resolve).filter(Files::exists).findFirst();
    }

    private SSLContext trust() throws IOException {
        var file = trusted.map(Path::of).or(() -> systemBundle(Path.of("/etc")))
                .orElseThrow(() -> new IOException(
                        "this machine trusts no certificate; install the package ca-certificates"));
        try (var in = new BufferedInputStream(Files.newInputStream(file))) {
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("ca" + store.size(), certificate);
            }
            var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            var context = SSLContext.getInstance("TLS");
            context.init(null, factory.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new IOException(file + " must be a readable file of certificates in PEM", e);
        }
    }

    public void close() {
        client.ifPresent(HttpClient::shutdownNow);
        client = Optional.empty();
    }
}
