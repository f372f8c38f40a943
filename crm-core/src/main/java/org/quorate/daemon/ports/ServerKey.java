package org.quorate.daemon.ports;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.quorate.membership.setup.Pem;

/** A private key, and the certificates that a server shows with it. Its own comes first. */
record ServerKey(PrivateKey key, List<X509Certificate> chain) {

    private static final Pattern BLOCK = Pattern
            .compile("-----BEGIN ([A-Z0-9 ]++)-----([^-]*+)-----END \\1-----");

    /** Reads PEM text. The key can stand before the certificates or after them, and other text is skipped. */
    static ServerKey of(String pem) throws GeneralSecurityException {
        var blocks = BLOCK.matcher(pem).results().toList();
        var chain = new ArrayList<X509Certificate>();
        for (var block : blocks) {
            if (block.group(1).equals("CERTIFICATE")) {
                chain.add(Pem.certificate(block.group()));
            }
        }
        if (chain.isEmpty()) {
            throw new GeneralSecurityException("it has no certificate in the PEM format");
        }
        var bytes = blocks.stream().filter(block -> block.group(1).equals("PRIVATE KEY")).findFirst()
                .map(ServerKey::bytes)
                .orElseThrow(() -> new GeneralSecurityException("it has no block PRIVATE KEY; a key in "
                        + "another form, or with a passphrase, gives one with: openssl pkey -in KEY"));
        var read = new ServerKey(KeyFactory.getInstance(chain.getFirst().getPublicKey().getAlgorithm())
                .generatePrivate(new PKCS8EncodedKeySpec(bytes)), List.copyOf(chain));
        if (!read.fits()) {
            throw new GeneralSecurityException("its key is not that of its first certificate");
        }
        return read;
    }

    private static byte[] bytes(MatchResult block) {
        return Base64.getMimeDecoder().decode(block.group(2));
    }

    private boolean fits() throws GeneralSecurityException {
        var signature = Signature.getInstance(switch (key.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "RSA" -> "SHA256withRSA";
            default -> key.getAlgorithm();
        });
        signature.initSign(key);
        var proof = signature.sign();
        signature.initVerify(chain.getFirst().getPublicKey());
        return signature.verify(proof);
    }
}
