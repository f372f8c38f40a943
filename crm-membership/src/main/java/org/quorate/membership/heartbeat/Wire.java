package org.quorate.membership.heartbeat;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import org.quorate.membership.NodeName;
import org.quorate.membership.keys.HeartbeatKeys;

/**
 * Encodes frames: magic, version, cluster, addresses, life, sequence and content. 16 bytes of an HMAC-SHA256
 * over all of that follow, with the key of its sender and receiver. See docs/design/membership.md. Not
 * thread-safe.
 */
@SuppressWarnings("ByteBufferBackingArray") // both buffers are made with allocate, here and in Links
final class Wire {

    /** The maximum datagram size in bytes, chosen to avoid fragmentation. */
    static final int LONGEST = 1400;

    private static final short MAGIC = 0x5148;
    private static final byte VERSION = 1;
    static final int MAC_BYTES = 16;
    private static final int PREFIX = 2 + 1 + 8;
    private static final int MOST_KEYS = 256;

    private final HeartbeatKeys keys;
    /** Setting a key costs a third of signing a datagram. */
    private final IdentityHashMap<SecretKey, Mac> macs = new IdentityHashMap<>();
    private final long cluster;

    /** The result of decoding a datagram. */
    sealed interface Read {}

    record Authentic(Frame frame) implements Read {}

    /** The datagram comes from another cluster, program or version, and is ignored. */
    record Foreign() implements Read {}

    /** The datagram names this cluster, but was not signed with our key. */
    record WrongKey() implements Read {}

    Wire(HeartbeatKeys keys, UUID cluster) {
        this.keys = keys;
        this.cluster = cluster.getMostSignificantBits();
    }

    /** Writes the frame to the buffer and makes it ready to be sent. The buffer is backed by an array. */
    void write(Frame frame, ByteBuffer to) {
        to.clear();
        to.putShort(MAGIC).put(VERSION).putLong(cluster);
        to.put((byte) frame.link());
        putName(to, frame.from());
        putName(to, frame.to());
        to.putLong(frame.life()).putLong(frame.toLife()).putLong(frame.sequence())
                .putLong(frame.wallMillis());
        Contents.write(frame.content(), to);
        to.put(code(keys.signing(frame.to()), to.array(), to.position()));
        to.flip();
    }

    /**
     * Decodes a received datagram, from the start of the buffer to its limit. The buffer must be backed by an
     * array.
     */
    Read read(ByteBuffer from) {
        int length = from.remaining();
        if (length < PREFIX + MAC_BYTES || from.getShort() != MAGIC || from.get() != VERSION
                || from.getLong() != cluster) {
            return new Foreign();
        }
        int signed = length - MAC_BYTES;
        var actual = Arrays.copyOfRange(from.array(), signed, length);
        from.limit(signed);
        try {
            int link = from.get();
            var sender = getName(from);
            return keys.verifies(sender,
                    key -> MessageDigest.isEqual(code(key, from.array(), signed), actual))
                            ? new Authentic(frame(link, sender, from))
                            : new WrongKey();
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            return new Foreign();
        }
    }

    private static Frame frame(int link, NodeName sender, ByteBuffer from) {
        var receiver = getName(from);
        long life = from.getLong();
        long toLife = from.getLong();
        long sequence = from.getLong();
        long wallMillis = from.getLong();
        return new Frame(link, sender, receiver, life, toLife, sequence, wallMillis, Contents.read(from));
    }

    private byte[] code(SecretKey key, byte[] bytes, int length) {
        if (macs.size() > MOST_KEYS) {
            macs.clear();
        }
        var mac = macs.computeIfAbsent(key, Wire::mac);
        mac.update(bytes, 0, length);
        return Arrays.copyOf(mac.doFinal(), MAC_BYTES);
    }

    private static Mac mac(SecretKey key) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(key);
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK lacks HmacSHA256", e);
        }
    }

    static void putName(ByteBuffer to, NodeName name) {
        var bytes = name.value().getBytes(StandardCharsets.US_ASCII);
        to.put((byte) bytes.length).put(bytes);
    }

    static NodeName getName(ByteBuffer from) {
        var bytes = new byte[from.get() & 0xff];
        from.get(bytes);
        return new NodeName(new String(bytes, StandardCharsets.US_ASCII));
    }
}
