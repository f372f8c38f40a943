package org.quorate.membership.keys;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.quorate.membership.NodeName;

/**
 * What one voter knows of a generation's secret. All texts are hexadecimal.
 *
 * @param shared the secret itself, from which all else derives; empty on a restricted arbiter
 * @param own on a restricted arbiter, the key of its own heartbeats
 * @param amongArbiters on a restricted arbiter, the key of heartbeats between such arbiters
 */
record Secret(int generation, String fingerprint, String shared, String own, String amongArbiters) {

    static final String MAC = "HmacSHA256";
    private static final HexFormat HEX = HexFormat.of();

    static Secret of(int generation, byte[] shared) {
        return new Secret(generation, HEX.formatHex(derived(shared, "fingerprint")), HEX.formatHex(shared),
                "",
                "");
    }

    boolean isWhole() {
        return !shared.isEmpty();
    }

    boolean isOf(Generation other) {
        return generation == other.number() && fingerprint.equals(other.fingerprint());
    }

    byte[] bytes() {
        return HEX.parseHex(shared);
    }

    /** The part that a restricted arbiter gets. */
    Secret limitedTo(NodeName arbiter) {
        return new Secret(generation, fingerprint, "", HEX.formatHex(ofVoter(arbiter)),
                HEX.formatHex(derived(bytes(), "arbiters")));
    }

    private byte[] ofVoter(NodeName voter) {
        return isWhole() ? derived(bytes(), "voter " + voter) : HEX.parseHex(own);
    }

    /** A key for heartbeats that no restricted arbiter but {@code holder} can make. */
    SecretKey heartbeats(NodeName holder, NodeName other) {
        return key(derived(ofVoter(holder), "heartbeats " + other));
    }

    SecretKey heartbeatsOfArbiters() {
        return key(HEX.parseHex(amongArbiters));
    }

    /** Starts a code that only a holder of the whole secret can make. */
    Mac signing(String purpose) {
        return mac(derived(bytes(), purpose));
    }

    static SecretKey key(byte[] bytes) {
        return new SecretKeySpec(bytes, MAC);
    }

    private static byte[] derived(byte[] key, String purpose) {
        return mac(key).doFinal(("quorate " + purpose).getBytes(StandardCharsets.UTF_8));
    }

    private static Mac mac(byte[] key) {
        try {
            var mac = Mac.getInstance(MAC);
            mac.init(key(key));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + MAC, e);
        }
    }

    @Override
    public String toString() {
        return "the secret of generation " + generation;
    }
}
