package org.quorate.membership.ratis;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** The format of a log entry: a kind byte, then the payload. */
sealed interface Envelope {

    byte COMMAND = 1;
    byte TOKEN = 2;

    /** An application command. */
    @SuppressWarnings("ArrayRecordComponent") // opaque bytes, never compared
    record Command(byte[] bytes) implements Envelope {}

    /** Proves that a restarted voter has caught up with the log. See docs/design/leases.md. */
    record LifeToken(long token) implements Envelope {}

    static byte[] write(Envelope envelope) {
        return switch (envelope) {
            case Command(var bytes) -> {
                var entry = new byte[bytes.length + 1];
                entry[0] = COMMAND;
                System.arraycopy(bytes, 0, entry, 1, bytes.length);
                yield entry;
            }
            case LifeToken(var token) -> ByteBuffer.allocate(9).put(TOKEN).putLong(token).array();
        };
    }

    static Envelope read(byte[] entry) {
        return switch (entry.length == 0 ? 0 : entry[0]) {
            case COMMAND -> new Command(Arrays.copyOfRange(entry, 1, entry.length));
            case TOKEN -> new LifeToken(ByteBuffer.wrap(entry, 1, Long.BYTES).getLong());
            default -> throw new IllegalArgumentException(
                    "an entry of a kind that this version does not know: update this node");
        };
    }
}
