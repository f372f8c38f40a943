package org.quorate.api;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.quorate.api.callers.PinnedAuthority;
import org.quorate.api.http.HttpRequest;
import org.quorate.api.http.Reply;
import org.quorate.api.http.Response;
import org.quorate.api.http.ServerConnection;
import org.quorate.api.http.TcpPort;
import org.quorate.api.routes.Routes;
import org.quorate.membership.HostPort;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the API to holders of a token, and the page to anybody ({@code api} in quorated.conf(5)). */
public final class TlsServer {

    private static final Logger LOG = LoggerFactory.getLogger(TlsServer.class);
    private static final int MOST_CONNECTIONS = 128;
    /** The first byte of a TLS handshake. */
    private static final int HANDSHAKE = 0x16;
    /** Handshakes begin this far apart, so that they never take much of a processor. */
    private static final Duration PACE = Duration.ofMillis(20);
    private static final Duration PENALTY = Duration.ofSeconds(1);
    private static final Duration WARN_EVERY = Duration.ofMinutes(1);
    /** The page keeps its token out of cookies, and no frame may hold it. So no other site can use it. */
    private static final List<String> GUARDS = List.of("Cache-Control: no-store",
            "X-Content-Type-Options: nosniff", "Referrer-Policy: no-referrer",
            "Content-Security-Policy: default-src 'none'; script-src 'self'; style-src 'self'; connect-src "
                    + "'self'; img-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
                    + "require-trusted-types-for 'script'");

    private final Identity identity;
    private final Routes routes;
    private final Semaphore pace = new Semaphore(1, true);
    private final AtomicLong warnedAt = new AtomicLong(System.nanoTime() - WARN_EVERY.toNanos());

    /** This node's certificate and key. */
    @FunctionalInterface
    public interface Identity {

        SSLSocketFactory current() throws IOException;
    }

    private TlsServer(Identity identity, Routes routes) {
        this.identity = identity;
        this.routes = routes;
    }

    static TcpPort start(HostPort address, Identity identity, Routes routes) throws IOException {
        return TcpPort.open("api", address, MOST_CONNECTIONS, new TlsServer(identity, routes)::serve);
    }

    private void serve(TcpPort.Visitor visitor) throws IOException, InterruptedException {
        var plain = visitor.socket();
        if (plain.getInputStream().read() != HANDSHAKE) {
            var refusal = Response.text(Reply.MALFORMED, "this port speaks TLS; use https://").last();
            plain.getInputStream().skipNBytes(plain.getInputStream().available());
            plain.getOutputStream().write(refusal.head().getBytes(StandardCharsets.US_ASCII));
            plain.getOutputStream().write(refusal.body());
            return;
        }
        pace.acquire();
        try {
            if (plain.isClosed()) {
                return;
            }
            Thread.sleep(PACE);
        } finally {
            pace.release();
        }
        var secure = (SSLSocket) identity.current().createSocket(plain,
                new ByteArrayInputStream(new byte[]{HANDSHAKE}), true);
        secure.setHandshakeApplicationProtocolSelector(
                (_, offered) -> offered.contains(PinnedAuthority.PROTOCOL) ? PinnedAuthority.PROTOCOL : "");
        visitor.serve(secure, new ServerConnection.Handler() {

            @Override
            public Response answer(HttpRequest request) {
                return (request.path().startsWith("/v1/")
                        ? called(visitor, request)
                        : PageFiles.answer(request)).with(GUARDS);
            }

            @Override
            public boolean takesBodyWith(String token) {
                return routes.holder(token).isPresent();
            }
        });
    }

    private Response called(TcpPort.Visitor visitor, HttpRequest request) {
        var caller = routes.holder(request.token());
        if (caller.isPresent()) {
            visitor.know();
            return Response.of(routes.answer(_ -> caller.get(), request.with(visitor.patience())));
        }
        long last = warnedAt.get();
        if (System.nanoTime() - last >= WARN_EVERY.toNanos()
                && warnedAt.compareAndSet(last, System.nanoTime())) {
            LOG.warn("refused a call without a valid token from={}",
                    visitor.socket().getInetAddress().getHostAddress());
        }
        LockSupport.parkNanos(PENALTY.toNanos());
        return Response
                .of(Reply.problem(Reply.UNAUTHORIZED, "", "the token is missing, wrong, expired or revoked; "
                        + "make one on a node: crm access grant NAME read"))
                .with(List.of("WWW-Authenticate: Bearer")).last();
    }
}
