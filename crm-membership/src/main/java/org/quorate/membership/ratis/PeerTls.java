package org.quorate.membership.ratis;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.HostPort;
import org.quorate.membership.keys.NodeKeys;
import org.quorate.membership.setup.CertificateAuthority;

/**
 * Mutual TLS between peers. A certificate signed by the cluster's CA identifies a peer by its node name. The
 * caller checks that the expected node answers at an address. Certificates hold no host names, because those
 * change.
 */
final class PeerTls {

    static {
        // A resumed session would keep the certificates of before a rotation.
        System.setProperty("jdk.tls.server.newSessionTicketCount", "0");
    }

    private PeerTls() {}

    /** The expected node at each address, and the receiver of notices about refused peers. */
    record Calls(PeerAddresses peerAddresses, Consumer<String> notice) {}

    /** Each handshake uses the keys of its moment. */
    static Optional<SSLContext> of(NodeKeys keys, Calls calls) {
        if (!keys.isSecure()) {
            return Optional.empty();
        }
        try {
            var context = SSLContext.getInstance("TLSv1.3");
            context.init(new KeyManager[]{new PresentKey(keys)},
                    new TrustManager[]{new ClusterCaTrust(keys, calls)}, null);
            return Optional.of(context);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no TLS 1.3", e);
        }
    }

    /**
     * Trusts certificates signed by the cluster's CA, at any address. The JDK adds no host name check to an
     * extended trust manager.
     */
    private static final class ClusterCaTrust extends X509ExtendedTrustManager {

        private static final long EVERY_NANOS = 30_000_000_000L;

        private final NodeKeys keys;
        private final Calls calls;
        private final AtomicLong nextAt = new AtomicLong(System.nanoTime());

        ClusterCaTrust(NodeKeys keys, Calls calls) {
            this.keys = keys;
            this.calls = calls;
        }

        /**
         * Reports a refused certificate, rate-limited. Otherwise both sides would only see a closed
         * connection.
         */
        private void checked(X509Certificate[] chain, Check check) throws CertificateException {
            try {
                var _ = keys.check(List.of(chain));
                check.run();
                keys.saw(chain[0]);
            } catch (CertificateException e) {
                long now = System.nanoTime();
                long next = nextAt.get();
                if (now - next >= 0 && nextAt.compareAndSet(next, now + EVERY_NANOS)) {
                    calls.notice().accept("a node with a certificate of "
                            + (chain.length == 0
                                    ? "nobody"
                                    : CertificateAuthority.nameOf(chain[0]) + " by "
                                            + chain[0].getIssuerX500Principal().getName())
                            + " is refused: " + e.getMessage());
                }
                throw e;
            }
        }

        /** A further check of a trusted certificate. */
        private interface Check {

            void run() throws CertificateException;
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            checked(chain, () -> {});
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            checked(chain, () -> {});
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            checked(chain, () -> {});
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            var session = ((SSLSocket) socket).getHandshakeSession();
            checked(chain, () -> isWhoWasCalled(chain[0], session.getPeerHost(), session.getPeerPort()));
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            checked(chain, () -> {});
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            checked(chain, () -> isWhoWasCalled(chain[0], engine.getPeerHost(), engine.getPeerPort()));
        }

        private void isWhoWasCalled(X509Certificate certificate, @Nullable String host, int port)
                throws CertificateException {
            if (host == null || port < 0) {
                return;
            }
            var address = HostPort.parse(host + ":" + port);
            var expected = calls.peerAddresses().at(address);
            if (!expected.isEmpty()
                    && expected.stream().noneMatch(
                            node -> node.value().equals(CertificateAuthority.nameOf(certificate)))) {
                throw new CertificateException("it answers at " + address + ", the address of node "
                        + expected.first() + "; one of the addresses is wrong, or forwarded");
            }
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
