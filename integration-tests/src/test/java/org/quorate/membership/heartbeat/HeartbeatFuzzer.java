package org.quorate.membership.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.UUID;
import javax.crypto.Mac;
import org.quorate.membership.NodeName;
import org.quorate.membership.keys.HeartbeatKeys;

/** Each input is signed, so that it gets past the check of the key. With another key it must not count. */
public final class HeartbeatFuzzer {

    private static final NodeName NODE = new NodeName("n1");
    private static final UUID CLUSTER = new UUID(1, 2);
    private static final HeartbeatKeys KEYS = HeartbeatKeys.shared(new byte[]{1});
    private static final Wire OURS = new Wire(KEYS, CLUSTER);
    private static final Wire THEIRS = new Wire(HeartbeatKeys.shared(new byte[]{2}), CLUSTER);

    private HeartbeatFuzzer() {}

    /** A datagram without its signature. */
    public static byte[] example() {
        var bytes = new byte[Wire.LONGEST];
        var buffer = ByteBuffer.wrap(bytes);
        OURS.write(new Frame(0, NODE, NODE, 1, 2, 3, 4, new Frame.Objection("x".repeat(100))), buffer);
        return Arrays.copyOf(bytes, buffer.limit() - Wire.MAC_BYTES);
    }

    public static void fuzzerTestOneInput(byte[] input) throws GeneralSecurityException {
        var mac = Mac.getInstance("HmacSHA256");
        mac.init(KEYS.signing(NODE));
        var signed = Arrays.copyOf(input, input.length + Wire.MAC_BYTES);
        System.arraycopy(mac.doFinal(input), 0, signed, input.length, Wire.MAC_BYTES);

        assertThat(OURS.read(ByteBuffer.wrap(signed))).isNotInstanceOf(Wire.WrongKey.class);
        assertThat(THEIRS.read(ByteBuffer.wrap(signed))).isNotInstanceOf(Wire.Authentic.class);
    }
}
