package org.quorate.daemon.keys;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import org.quorate.agent.Vault;
import org.quorate.model.Secrets;

/**
 * Seals values with AES-256-GCM and a key derived from the cluster key. The format is base64url of a 12-byte
 * nonce and the ciphertext. Values are padded to whole blocks to hide their length.
 */
public final class ClusterVault implements Vault {

    private static final String CIPHER = "AES/GCM/NoPadding";
    /** The label for key derivation. Any other use of the cluster key needs its own. */
    private static final byte[] PURPOSE = "quorate sealed values 1".getBytes(StandardCharsets.US_ASCII);
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final int BLOCK = 32;

    /** The newest first; none on a restricted arbiter. */
    private final Supplier<List<byte[]>> secrets;
    private final SecureRandom random = new SecureRandom();

    public ClusterVault(Supplier<List<byte[]>> secrets) {
        this.secrets = secrets;
    }

    @Override
    public String seal(String value) {
        return seal(value, secrets.get().getFirst());
    }

    private String seal(String value, byte[] secret) {
        var text = value.getBytes(StandardCharsets.UTF_8);
        var nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        try {
            var sealed = cipher(Cipher.ENCRYPT_MODE, secret, nonce)
                    .doFinal(Arrays.copyOf(text, (text.length / BLOCK + 1) * BLOCK));
            return Secrets.SEALED + Base64.getUrlEncoder().withoutPadding().encodeToString(
                    ByteBuffer.allocate(nonce.length + sealed.length).put(nonce).put(sealed).array());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + CIPHER, e);
        }
    }

    @Override
    public Optional<String> open(String sealed) {
        return secrets.get().stream().flatMap(secret -> open(sealed, secret).stream()).findFirst();
    }

    /** The value under the newest key, if an older one has sealed it. */
    Optional<String> sealedAgain(String sealed) {
        return secrets.get().stream().findFirst().filter(newest -> open(sealed, newest).isEmpty())
                .flatMap(newest -> open(sealed).map(value -> seal(value, newest)));
    }

    private static Optional<String> open(String sealed, byte[] secret) {
        if (!Secrets.isSealed(sealed)) {
            return Optional.empty();
        }
        try {
            var bytes = Base64.getUrlDecoder().decode(sealed.substring(Secrets.SEALED.length()));
            if (bytes.length <= NONCE_BYTES) {
                return Optional.empty();
            }
            var text = cipher(Cipher.DECRYPT_MODE, secret, Arrays.copyOf(bytes, NONCE_BYTES)).doFinal(bytes,
                    NONCE_BYTES, bytes.length - NONCE_BYTES);
            int length = text.length;
            while (length > 0 && text[length - 1] == 0) {
                length--;
            }
            return Optional.of(new String(text, 0, length, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException | GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    private static Cipher cipher(int mode, byte[] secret, byte[] nonce) throws GeneralSecurityException {
        var key = KDF.getInstance("HKDF-SHA256").deriveKey("AES",
                HKDFParameterSpec.ofExtract().addIKM(secret).thenExpand(PURPOSE, KEY_BYTES));
        var cipher = Cipher.getInstance(CIPHER);
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
        return cipher;
    }
}
