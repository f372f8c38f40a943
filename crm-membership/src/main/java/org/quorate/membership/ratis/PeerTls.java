package org.quorate.membership.ratis;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.HostPort;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.NodeName;
import org.quorate.membership.setup.Pem;
import org.quorate.membership.setup.Security;

/**
 * Mutual TLS between peers. It uses the JDK's provider, so no native library has to be unpacked. A
 * certificate signed by the cluster's CA identifies a peer by its node name. The caller checks that the
 * expected node answers at an address. Certificates hold no host names, because those change.
 */
final class PeerTls {

    private static final char[] NO_PASSWORD = new char[0];

    private PeerTls() {}

    /** The expected node at each address, and the receiver of notices about refused peers. */
    record Calls(PeerAddresses peerAddresses, Consumer<String> notice) {}

    /** Validates this node's own files first. A failed handshake would only close the connection. */
    static GrpcTlsConfig of(Security.Secured files, UUID cluster, NodeName self, Calls calls)
            throws LogStartFailed {
        try {
            var authority = Pem.certificate(Files.readString(files.authority()));
            var own = Pem.certificate(Files.readString(files.certificate()));
            check(files, authority, own, cluster, self);
            var key = Pem.privateKey(Files.readString(files.privateKey()));
            if (!isPair(key, own)) {
                throw wrong("the private key does not belong to the certificate", files.privateKey());
            }
            var keys = Pem.keyManager(key, own);
            var builder = GrpcTlsConfig.newBuilder();
            builder.setKeyManager(keys);
            builder.setTrustManager(new ClusterCaTrust(trustManager(authority), calls));
            builder.setMutualTls(true);
            builder.setSslProvider(SslProvider.JDK);
            return builder.build();
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new LogStartFailed("the node's key or certificate cannot be used",
                    files.certificate().toString(),
                    "Copy ca.pem, node.pem and node-key.pem from the cluster's set-up again ("
                            + e.getMessage()
                            + ")");
        }
    }

    private static void check(Security.Secured files, X509Certificate authority, X509Certificate own,
            UUID cluster, NodeName self) throws GeneralSecurityException, LogStartFailed {
        var issuer = nameOf(authority);
        if (!issuer.equals("quorate " + cluster)) {
            throw wrong("the CA belongs to another cluster (" + issuer + ", not quorate " + cluster + ")",
                    files.authority());
        }
        try {
            own.verify(authority.getPublicKey());
        } catch (GeneralSecurityException e) {
            throw wrong("the certificate was not issued by this cluster's CA", files.certificate());
        }
        if (!nameOf(own).equals(self.value())) {
            throw wrong("the certificate belongs to node " + nameOf(own) + ", not to " + self,
                    files.certificate());
        }
        try {
            own.checkValidity();
        } catch (CertificateExpiredException e) {
            throw wrong("the certificate has expired (" + own.getNotAfter().toInstant() + ")",
                    files.certificate());
        } catch (CertificateNotYetValidException e) {
            throw wrong("the certificate is valid from " + own.getNotBefore().toInstant()
                    + " on, and the clock of this machine is behind that", files.certificate());
        }
    }

    private static boolean isPair(PrivateKey key, X509Certificate certificate)
            throws GeneralSecurityException {
        var signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(key);
        var signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        return signature.verify(signed);
    }

    private static LogStartFailed wrong(String what, Path file) {
        return new LogStartFailed(what, file.toString(),
                "Copy ca.pem, node.pem and node-key.pem from this node's folder of the cluster's set-up"
                        + " again");
    }

    /** The common name. In a node's certificate it is the node name. */
    static String nameOf(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().getName().replaceFirst("^CN=", "");
    }

    private static X509TrustManager trustManager(X509Certificate authority)
            throws GeneralSecurityException, IOException {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, NO_PASSWORD);
        store.setCertificateEntry("ca", authority);
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return (X509TrustManager) factory.getTrustManagers()[0];
    }

    /**
     * Trusts certificates signed by the cluster's CA, at any address. The JDK adds no host name check to an
     * extended trust manager.
     */
    private static final class ClusterCaTrust extends X509ExtendedTrustManager {

        private static final long EVERY_NANOS = 30_000_000_000L;

        private final X509TrustManager authority;
        private final Calls calls;
        private final AtomicLong nextAt = new AtomicLong(System.nanoTime());

        ClusterCaTrust(X509TrustManager authority, Calls calls) {
            this.authority = authority;
            this.calls = calls;
        }

        /**
         * Reports a refused certificate, rate-limited. Otherwise both sides would only see a closed
         * connection.
         */
        private void checked(X509Certificate[] chain, Check check) throws CertificateException {
            try {
                check.run();
            } catch (CertificateException e) {
                long now = System.nanoTime();
                long next = nextAt.get();
                if (now - next >= 0 && nextAt.compareAndSet(next, now + EVERY_NANOS)) {
                    calls.notice().accept("a node with a certificate of "
                            + (chain.length == 0
                                    ? "nobody"
                                    : nameOf(chain[0]) + " by "
                                            + chain[0].getIssuerX500Principal().getName())
                            + " is refused: " + e.getMessage());
                }
                throw e;
            }
        }

        /** One certificate check. */
        private interface Check {

            void run() throws CertificateException;
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            checked(chain, () -> authority.checkClientTrusted(chain, type));
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            checked(chain, () -> authority.checkServerTrusted(chain, type));
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            checked(chain, () -> authority.checkClientTrusted(chain, type));
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            checked(chain, () -> authority.checkServerTrusted(chain, type));
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            checked(chain, () -> authority.checkClientTrusted(chain, type));
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            checked(chain, () -> {
                authority.checkServerTrusted(chain, type);
                isWhoWasCalled(chain[0], engine.getPeerHost(), engine.getPeerPort());
            });
        }

        private void isWhoWasCalled(X509Certificate certificate, @Nullable String host, int port)
                throws CertificateException {
            if (host == null || port < 0) {
                return;
            }
            var address = HostPort.parse(host + ":" + port);
            var expected = calls.peerAddresses().at(address);
            if (!expected.isEmpty()
                    && expected.stream().noneMatch(node -> node.value().equals(nameOf(certificate)))) {
                throw new CertificateException("it answers at " + address + ", the address of node "
                        + expected.first() + "; one of the addresses is wrong, or forwarded");
            }
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return authority.getAcceptedIssuers();
        }
    }
}
