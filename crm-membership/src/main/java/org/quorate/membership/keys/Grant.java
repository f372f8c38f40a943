package org.quorate.membership.keys;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.KEM;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import org.quorate.membership.NodeName;
import org.quorate.membership.setup.Pem;

/**
 * The secrets of one voter. In the log they are encrypted for its public key, with DHKEM and AES-GCM.
 *
 * @param secrets newest first; a data node also gets the former ones, which open older sealed values
 * @param authorityKey the key of the newest CA as PEM text; empty in generation 0 and on a restricted arbiter
 */
record Grant(List<Secret> secrets, String authorityKey) {

    static final int MOST_SECRETS = 64;
    private static final int KEY_BYTES = 32;
    private static final int TAG_BITS = 128;
    private static final int NONCE_BYTES = 12;

    Grant {
        secrets = secrets.stream().limit(MOST_SECRETS).toList();
    }

    Optional<Secret> of(Generation generation) {
        return secrets.stream().filter(secret -> secret.isOf(generation)).findFirst();
    }

    /** What a voter may know of these secrets under that keyring. */
    Grant seenBy(NodeName voter, List<Generation> generations) {
        if (!generations.getLast().restricted().contains(voter)) {
            return this;
        }
        return new Grant(generations.reversed().stream().filter(each -> each.restricted().contains(voter))
                .flatMap(each -> of(each).stream()).map(secret -> secret.limitedTo(voter)).toList(), "");
    }

    String encryptedFor(PublicKey key) throws GeneralSecurityException {
        var capsule = KEM.getInstance("DHKEM").newEncapsulator(key).encapsulate(0, KEY_BYTES, "AES");
        var hidden = cipher(Cipher.ENCRYPT_MODE, capsule.key())
                .doFinal(KeyBytes.of(out -> KeyBytes.write(out, this)));
        return Base64.getEncoder().encodeToString(ByteBuffer.allocate(capsule.encapsulation().length
                + hidden.length).put(capsule.encapsulation()).put(hidden).array());
    }

    /** Empty if it was encrypted for another key. */
    static Optional<Grant> decrypted(String text, String privateKey) {
        try {
            var bytes = Base64.getDecoder().decode(text);
            var opener = KEM.getInstance("DHKEM").newDecapsulator(Pem.privateKey(privateKey));
            int head = opener.encapsulationSize();
            var key = opener.decapsulate(Arrays.copyOf(bytes, head), 0, KEY_BYTES, "AES");
            return Optional.of(KeyBytes.grant(
                    KeyBytes.in(cipher(Cipher.DECRYPT_MODE, key).doFinal(bytes, head, bytes.length - head))));
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Each key is used once, so the nonce can be fixed. */
    private static Cipher cipher(int mode, SecretKey key) throws GeneralSecurityException {
        var cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, new byte[NONCE_BYTES]));
        return cipher;
    }

    @Override
    public String toString() {
        return secrets.toString();
    }
}
