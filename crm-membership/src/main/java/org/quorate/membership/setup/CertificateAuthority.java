package org.quorate.membership.setup;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.quorate.membership.NodeName;

/**
 * The cluster's CA. Its key stays in its folder and is needed to add nodes. This class encodes certificates
 * itself (X.509 version 3, RFC 5280; EC keys on secp256r1). The JDK's only alternative is one keytool process
 * per step, which takes seconds for three nodes.
 */
public final class CertificateAuthority {

    /**
     * The DNS name in every node's certificate. Any holder of a certificate from the cluster's CA is a peer,
     * at any address: addresses change, and the CA signs only for nodes.
     */
    static final String TLS_NAME = "quorate-peer";

    private static final String RESTRICTED = "quorate-restricted";
    private static final String NAME = "quorate ";
    private static final int DAYS = 7300;
    /** Certificates are backdated, so that a node whose clock is behind accepts them. */
    private static final int DAYS_BACK = 1;
    private static final int KEY_IDENTIFIER_BYTES = 20;
    private static final int SERIAL_BITS = 127;
    private static final String ECDSA_WITH_SHA256 = "1.2.840.10045.4.3.2";
    private static final String COMMON_NAME = "2.5.4.3";
    private static final String SUBJECT_KEY = "2.5.29.14";
    private static final String AUTHORITY_KEY = "2.5.29.35";
    private static final String KEY_USAGE = "2.5.29.15";
    private static final String ALTERNATIVE_NAME = "2.5.29.17";
    private static final String BASIC_CONSTRAINTS = "2.5.29.19";
    private static final String EXTENDED_KEY_USAGE = "2.5.29.37";
    private static final String SERVER = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT = "1.3.6.1.5.5.7.3.2";
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    private final SecureRandom random = new SecureRandom();
    private final String name;
    private final KeyPair keys;
    private final String certificate;
    /** A successor's certificates are valid since the first CA was, whatever its maker's clock says. */
    private final Instant validSince;

    private CertificateAuthority(String name, Instant validSince) throws GeneralSecurityException {
        this.name = name;
        this.validSince = validSince;
        keys = Pem.newKeys();
        certificate = certifyAuthority(name, keys.getPublic(), Instant.now());
    }

    private CertificateAuthority(String name, KeyPair keys, String certificate, Instant validSince) {
        this.name = name;
        this.keys = keys;
        this.certificate = certificate;
        this.validSince = validSince;
    }

    private String certifyAuthority(String subject, PublicKey key, Instant at)
            throws GeneralSecurityException {
        // keyUsage: keyCertSign and cRLSign are bits 5 and 6.
        return Pem.text("CERTIFICATE", signed(subject, key, at,
                extension(BASIC_CONSTRAINTS, Critical.YES,
                        Der.sequence(Der.yes(), Der.integer(BigInteger.ZERO))),
                extension(KEY_USAGE, Critical.YES, Der.bits(1, (byte) 0b0000_0110))));
    }

    /** The issuer with that certificate and private key, both as PEM text. */
    public static CertificateAuthority of(String certificate, String key) throws GeneralSecurityException {
        var own = Pem.certificate(certificate);
        return new CertificateAuthority(nameOf(own), new KeyPair(own.getPublicKey(), Pem.privateKey(key)),
                certificate, Instant.MAX);
    }

    /** A new CA for the TLS ports of the API. No node trusts it as a peer's. */
    public static CertificateAuthority ofApi() throws GeneralSecurityException {
        return new CertificateAuthority("Quorate API " + UUID.randomUUID(), Instant.MAX);
    }

    /** A certificate for these host names and addresses. The first is its subject. */
    public String certifyServer(List<String> hosts, PublicKey key, Instant at)
            throws GeneralSecurityException {
        return certify(hosts.getFirst(), key, at,
                Der.sequence(hosts.stream().map(host -> host.matches("\\d+(\\.\\d+){3}|.*:.*")
                        ? Der.choice(IP_ADDRESS, InetAddress.ofLiteral(host).getAddress())
                        : Der.choice(DNS_NAME, host)).toArray(byte[][]::new)));
    }

    /** A new CA for the cluster of that one. */
    public static CertificateAuthority successorOf(String certificate) throws GeneralSecurityException {
        var former = Pem.certificate(certificate);
        return new CertificateAuthority(nameOf(former), former.getNotBefore().toInstant());
    }

    /** A certificate by which those who trust this CA can trust the next. */
    public String vouchFor(CertificateAuthority next, Instant at) throws GeneralSecurityException {
        return certifyAuthority(next.name, next.keys.getPublic(), at);
    }

    /** The private key, as PEM text. */
    public String key() {
        return Pem.text(keys.getPrivate());
    }

    /** The common name. In a node's certificate it is the node name. */
    public static String nameOf(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().getName().replaceFirst("^CN=", "");
    }

    /** Whether it is the certificate of an arbiter that has joined as a restricted one. */
    public static boolean isRestricted(X509Certificate certificate) {
        try {
            var names = certificate.getSubjectAlternativeNames();
            return names != null && names.contains(List.<Object>of(DNS_NAME, RESTRICTED));
        } catch (CertificateException e) {
            return true;
        }
    }

    /** Loads the CA of an existing cluster from its folder. */
    public static CertificateAuthority open(Path folder) throws IOException {
        var file = folder.resolve("ca.pem");
        var key = Files.readString(folder.resolve("ca-key.pem"));
        var _ = clusterOf(file);
        try {
            return of(Files.readString(file), key);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(folder + " is not the CA folder of a cluster: " + e.getMessage(), e);
        }
    }

    /** Reads the cluster id from a CA certificate. */
    static UUID clusterOf(Path caFile) throws IOException {
        var name = "CN=" + NAME;
        var subject = certificate(caFile).getSubjectX500Principal().getName();
        try {
            if (subject.startsWith(name)) {
                return UUID.fromString(subject.substring(name.length()));
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(caFile + " is not the CA of a quorate cluster: " + subject, e);
        }
        throw new IOException(caFile + " is not the CA of a quorate cluster: " + subject);
    }

    private static X509Certificate certificate(Path file) throws IOException {
        try {
            return Pem.certificate(Files.readString(file));
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " is not a certificate: " + e.getMessage(), e);
        }
    }

    static CertificateAuthority make(Path folder, UUID cluster) throws IOException {
        try {
            var authority = new CertificateAuthority(NAME + cluster, Instant.MAX);
            ClusterSetup.writePrivate(folder.resolve("ca-key.pem"), authority.key());
            Files.writeString(folder.resolve("ca.pem"), authority.certificate);
            return authority;
        } catch (GeneralSecurityException e) {
            throw new IOException("this JDK cannot make keys: " + e.getMessage(), e);
        }
    }

    /** Writes ca.pem, node.pem and node-key.pem to the node's folder. */
    void issue(NodeName node, Path folder) throws IOException {
        issue(node, folder, Instant.now());
    }

    void issue(NodeName node, Path folder, Instant at) throws IOException {
        try {
            var own = Pem.newKeys();
            Files.writeString(folder.resolve("node.pem"), certify(node.value(), own.getPublic(), at));
            Files.writeString(folder.resolve("ca.pem"), certificate);
            ClusterSetup.writePrivate(folder.resolve("node-key.pem"), Pem.text(own.getPrivate()));
        } catch (GeneralSecurityException e) {
            throw new IOException("this JDK cannot make keys: " + e.getMessage(), e);
        }
    }

    /** The CA's own certificate, as PEM text. */
    public String own() {
        return certificate;
    }

    /** A certificate for a key that its holder has made, as PEM text. */
    public String certify(String subject, PublicKey key, Instant at) throws GeneralSecurityException {
        return certify(subject, key, at, Der.sequence(Der.choice(DNS_NAME, TLS_NAME)));
    }

    /** Like {@link #certify}, with a mark that even a node without the keyring sees. */
    public String certifyRestricted(String subject, PublicKey key, Instant at)
            throws GeneralSecurityException {
        return certify(subject, key, at,
                Der.sequence(Der.choice(DNS_NAME, TLS_NAME), Der.choice(DNS_NAME, RESTRICTED)));
    }

    private String certify(String subject, PublicKey key, Instant at, byte[] names)
            throws GeneralSecurityException {
        return Pem.text("CERTIFICATE",
                signed(subject, key, at, extension(ALTERNATIVE_NAME, Critical.NO, names),
                        extension(EXTENDED_KEY_USAGE, Critical.NO,
                                Der.sequence(Der.identifier(SERVER), Der.identifier(CLIENT)))));
    }

    private byte[] signed(String subject, PublicKey key, Instant at, byte[]... extensions)
            throws GeneralSecurityException {
        var now = at.truncatedTo(ChronoUnit.SECONDS);
        var algorithm = Der.sequence(Der.identifier(ECDSA_WITH_SHA256));
        var backdated = now.minus(DAYS_BACK, ChronoUnit.DAYS);
        var validity = Der.sequence(Der.time(validSince.isBefore(backdated) ? validSince : backdated),
                Der.time(now.plus(DAYS, ChronoUnit.DAYS)));
        var serial = Der.integer(new BigInteger(SERIAL_BITS, random).setBit(0));
        var all = new ArrayList<>(List.of(extensions));
        all.add(extension(SUBJECT_KEY, Critical.NO, Der.octets(identifier(key))));
        all.add(extension(AUTHORITY_KEY, Critical.NO,
                Der.sequence(Der.choice(0, identifier(keys.getPublic())))));
        var content = Der.sequence(Der.tagged(0, Der.integer(BigInteger.TWO)), serial, algorithm, named(name),
                validity, named(subject), key.getEncoded(),
                Der.tagged(3, Der.sequence(all.toArray(byte[][]::new))));
        var signature = Signature.getInstance(Pem.SIGNATURE);
        signature.initSign(keys.getPrivate());
        signature.update(content);
        return Der.sequence(content, algorithm, Der.bits(0, signature.sign()));
    }

    private static byte[] identifier(PublicKey key) throws GeneralSecurityException {
        return Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()),
                KEY_IDENTIFIER_BYTES);
    }

    /** Strict clients refuse a CA without one (RFC 5280, 4.2.1.2). Those of earlier releases have none. */
    public static boolean hasKeyIdentifier(String certificate) {
        try {
            return Pem.certificate(certificate).getExtensionValue(SUBJECT_KEY) != null;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    private static byte[] named(String commonName) {
        return Der.sequence(Der.set(Der.sequence(Der.identifier(COMMON_NAME), Der.text(commonName))));
    }

    /** Whether a verifier that does not understand the extension must refuse the certificate. */
    private enum Critical {
        YES, NO
    }

    private static byte[] extension(String identifier, Critical critical, byte[] value) {
        return switch (critical) {
            case YES -> Der.sequence(Der.identifier(identifier), Der.yes(), Der.octets(value));
            case NO -> Der.sequence(Der.identifier(identifier), Der.octets(value));
        };
    }
}
