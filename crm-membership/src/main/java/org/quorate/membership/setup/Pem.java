package org.quorate.membership.setup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;

/** Reads and writes EC keys and certificates as PEM text. */
public final class Pem {

    static final String SIGNATURE = "SHA256withECDSA";

    private Pem() {}

    public static KeyPair newKeys() throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    public static X509Certificate certificate(String text) throws CertificateException {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** All certificates of a text, in order. */
    public static List<X509Certificate> certificates(String text) throws CertificateException {
        var all = new ArrayList<X509Certificate>();
        for (var one : text.strip().split("(?<=-----END CERTIFICATE-----)", 0)) {
            all.add(certificate(one.strip()));
        }
        return all;
    }

    public static String text(X509Certificate certificate) throws CertificateException {
        return text("CERTIFICATE", certificate.getEncoded());
    }

    /** Signs a text. The result is base64. */
    public static String proof(PrivateKey key, String claim) throws GeneralSecurityException {
        var signature = Signature.getInstance(SIGNATURE);
        signature.initSign(key);
        signature.update(claim.getBytes(StandardCharsets.UTF_8));
        return Base64.getEncoder().encodeToString(signature.sign());
    }

    public static boolean proves(String proof, PublicKey key, String claim) throws GeneralSecurityException {
        var signature = Signature.getInstance(SIGNATURE);
        signature.initVerify(key);
        signature.update(claim.getBytes(StandardCharsets.UTF_8));
        return signature.verify(Base64.getDecoder().decode(proof));
    }

    public static PrivateKey privateKey(String text) throws GeneralSecurityException {
        return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(der(text)));
    }

    public static PublicKey publicKey(String text) throws GeneralSecurityException {
        return KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(der(text)));
    }

    private static byte[] der(String text) throws InvalidKeySpecException {
        try {
            return Base64.getDecoder().decode(text.replaceAll("-----[A-Z ]+-----|\\s", ""));
        } catch (IllegalArgumentException e) {
            throw new InvalidKeySpecException("it is not PEM text", e);
        }
    }

    public static String text(Key key) {
        return text(key instanceof PrivateKey ? "PRIVATE KEY" : "PUBLIC KEY", key.getEncoded());
    }

    static String text(String kind, byte[] bytes) {
        var lines = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII));
        return "-----BEGIN " + kind + "-----\n" + lines.encodeToString(bytes) + "\n-----END " + kind
                + "-----\n";
    }

    /** What a TLS endpoint needs to show this chain. */
    public static KeyManager keyManager(PrivateKey key, X509Certificate... chain)
            throws GeneralSecurityException, IOException {
        var noPassword = new char[0];
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, noPassword);
        store.setKeyEntry("node", key, noPassword, chain);
        var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, noPassword);
        return factory.getKeyManagers()[0];
    }
}
