package org.quorate.membership.ratis;

import java.io.IOException;
import java.util.Arrays;
import org.quorate.membership.keys.KeyBytes;
import org.quorate.membership.keys.KeyEntry;

/** The format of a log entry: a kind byte, then the payload. */
sealed interface Envelope {

    byte COMMAND = 1;
    byte TOKEN = 2;
    byte KEYS = 3;
    byte SIGNED = 4;

    /** An application command. */
    @SuppressWarnings("ArrayRecordComponent") // opaque bytes, never compared
    record Command(byte[] bytes) implements Envelope {}

    /** Proves that a restarted voter has caught up with the log. See docs/design/leases.md. */
    record LifeToken(long token) implements Envelope {}

    /** A change of keys, or a step towards one. */
    record OfKeys(KeyEntry entry) implements Envelope {}

    /**
     * An entry that a data node has signed. See docs/design/keys.md.
     *
     * @param serial how many signed entries its author had applied
     * @param nonce tells it from every other recent entry
     * @param code the signature of the other fields
     * @param content another envelope
     */
    @SuppressWarnings("ArrayRecordComponent") // opaque bytes, never compared
    record Signed(int generation, long serial, long nonce, byte[] code, byte[] content) implements Envelope {

        static final int CODE_BYTES = 32;
        static final int HEAD_BYTES = 1 + Integer.BYTES + 2 * Long.BYTES + CODE_BYTES;
    }

    static byte[] write(Envelope envelope) {
        return KeyBytes.of(out -> {
            switch (envelope) {
                case Command(var bytes) -> {
                    out.writeByte(COMMAND);
                    out.write(bytes);
                }
                case LifeToken(var token) -> {
                    out.writeByte(TOKEN);
                    out.writeLong(token);
                }
                case OfKeys(var entry) -> {
                    out.writeByte(KEYS);
                    KeyBytes.write(out, entry);
                }
                case Signed(var generation, var serial, var nonce, var code, var content) -> {
                    out.writeByte(SIGNED);
                    out.writeInt(generation);
                    out.writeLong(serial);
                    out.writeLong(nonce);
                    out.write(code);
                    out.write(content);
                }
            }
        });
    }

    /** Throws {@link IllegalArgumentException} for what it cannot read. */
    static Envelope read(byte[] entry) {
        var in = KeyBytes.in(entry);
        try {
            return switch (in.readByte()) {
                case COMMAND -> new Command(Arrays.copyOfRange(entry, 1, entry.length));
                case TOKEN -> new LifeToken(in.readLong());
                case KEYS -> new OfKeys(KeyBytes.entry(in));
                case SIGNED -> new Signed(in.readInt(), in.readLong(), in.readLong(),
                        Arrays.copyOfRange(entry, Signed.HEAD_BYTES - Signed.CODE_BYTES, Signed.HEAD_BYTES),
                        Arrays.copyOfRange(entry, Signed.HEAD_BYTES, entry.length));
                default -> throw new IOException("an unknown kind");
            };
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "an entry of a kind that this version does not know: update this node", e);
        }
    }

    /** The length of an entry without its signature. */
    static int unsignedLength(byte[] entry) {
        return entry.length > 0 && entry[0] == SIGNED ? entry.length - Signed.HEAD_BYTES : entry.length;
    }
}
