package org.quorate.executor.check;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.quorate.agent.check.Finding;
import org.quorate.agent.check.Subject;

/** Requests one page from a web server. It uses HTTP/1.0, so the response ends with the connection. */
final class WebServer {

    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.\\d (\\d{3})(?: .*)?");
    private static final int LONGEST_HEAD = 64 * 1024;
    /** The largest page whose digest is computed, in bytes. */
    private static final int LONGEST_PAGE = 16 * 1024 * 1024;

    private WebServer() {}

    static Finding runAttempt(Subject.Http http, CheckAttempt attempt) {
        // Close only the plain socket: closing the TLS socket would wait for the server.
        try (var plain = attempt.connect(http.server())) {
            var socket = http.secure() == Subject.Transport.TLS ? secured(plain, http) : plain;
            socket.getOutputStream().write(("GET " + http.path() + " HTTP/1.0\r\nHost: " + host(http)
                    + "\r\nUser-Agent: quorate\r\nConnection: close\r\n\r\n")
                    .getBytes(StandardCharsets.UTF_8));
            var in = new BufferedInputStream(socket.getInputStream());
            var status = STATUS.matcher(head(in));
            if (!status.matches()) {
                return new Finding.Failed(http.server() + " does not speak HTTP");
            }
            if (!Subject.isExpected(http.status(), Integer.parseInt(status.group(1)))) {
                return new Finding.Failed(http.server() + " answers with status " + status.group(1));
            }
            return http.digest().isEmpty() ? new Finding.Passed() : compared(http, in);
        } catch (IOException e) {
            return CheckAttempt.failed(http.server(), e);
        }
    }

    private static String host(Subject.Http http) {
        var name = http.serverName().contains(":") ? "[" + http.serverName() + "]" : http.serverName();
        int usual = http.secure() == Subject.Transport.TLS ? 443 : 80;
        return http.server().port() == usual ? name : name + ":" + http.server().port();
    }

    private static Socket secured(Socket plain, Subject.Http http) throws IOException {
        var socket = (SSLSocket) AnyCertificate.CONTEXT.getSocketFactory().createSocket(plain,
                http.serverName(), http.server().port(), true);
        var parameters = socket.getSSLParameters();
        parameters.setServerNames(serverNames(http.serverName()));
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    /** SNI must not be an address (RFC 6066, section 3). */
    private static List<javax.net.ssl.SNIServerName> serverNames(String host) {
        try {
            return CheckRunner.isName(host) ? List.of(new SNIHostName(host)) : List.of();
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    /** Reads the headers and returns the status line. */
    private static String head(InputStream in) throws IOException {
        var head = new ByteArrayOutputStream();
        int lineLength = 0;
        for (int next = in.read(); next >= 0 && head.size() < LONGEST_HEAD; next = in.read()) {
            if (next == '\n' && lineLength == 0) {
                break;
            }
            head.write(next);
            lineLength = next == '\n' ? 0 : next == '\r' ? lineLength : lineLength + 1;
        }
        return head.toString(StandardCharsets.ISO_8859_1).lines().findFirst().orElse("");
    }

    private static Finding compared(Subject.Http http, InputStream in) throws IOException {
        try {
            var digest = MessageDigest.getInstance(http.digest().length() == 32 ? "MD5" : "SHA-256");
            var part = new byte[8192];
            int length = 0;
            for (int got = in.read(part); got >= 0; got = in.read(part)) {
                length += got;
                if (length > LONGEST_PAGE) {
                    return new Finding.Failed(
                            "the page is longer than " + LONGEST_PAGE / 1024 / 1024 + " MiB");
                }
                digest.update(part, 0, got);
            }
            var sum = HexFormat.of().formatHex(digest.digest());
            return sum.equals(http.digest())
                    ? new Finding.Passed()
                    : new Finding.Failed("the page of " + http.server() + " has the digest " + sum);
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    /** Accepts any certificate: a check tests health, not identity. Initialized on first use. */
    private static final class AnyCertificate extends X509ExtendedTrustManager {

        static final SSLContext CONTEXT = context();

        private static SSLContext context() {
            try {
                var context = SSLContext.getInstance("TLS");
                context.init(null, new TrustManager[]{new AnyCertificate()}, null);
                return context;
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
