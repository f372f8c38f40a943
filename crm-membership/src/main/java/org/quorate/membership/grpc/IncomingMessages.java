package org.quorate.membership.grpc;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Joins the DATA frames of one connection into gRPC messages. Only the reading thread uses it. */
final class IncomingMessages {

    /** A flag for compression, and the length. */
    static final int PREFIX_BYTES = 5;
    /** For all unfinished messages together. A leader of release a21e810 sends chunks of 16 MiB. */
    static final int MOST_BYTES = 20 << 20;

    private final Map<Integer, Part> unfinished = new HashMap<>();

    /** A prefix or a message that is being filled. */
    private record Part(ByteBuffer bytes, boolean isPrefix) {}

    /** Returns the messages that the data completes. */
    List<byte[]> add(int stream, ByteBuffer data) throws ProtocolException {
        var complete = new ArrayList<byte[]>();
        while (data.hasRemaining()) {
            var part = unfinished.computeIfAbsent(stream,
                    _ -> new Part(ByteBuffer.allocate(PREFIX_BYTES), true));
            int count = Math.min(data.remaining(), part.bytes().remaining());
            part.bytes().put(data.slice(data.position(), count));
            data.position(data.position() + count);
            if (part.isPrefix() && !part.bytes().hasRemaining()) {
                part = announcedBy(part.bytes());
                unfinished.put(stream, part);
            }
            if (!part.bytes().hasRemaining()) {
                unfinished.remove(stream);
                complete.add(part.bytes().array());
            }
        }
        return complete;
    }

    private Part announcedBy(ByteBuffer prefix) throws ProtocolException {
        long bytes = Integer.toUnsignedLong(prefix.getInt(1));
        for (var other : unfinished.values()) {
            bytes += other.bytes().capacity();
        }
        if (prefix.get(0) != 0 || bytes > MOST_BYTES) {
            throw new ProtocolException(
                    "messages must be uncompressed, and have at most " + MOST_BYTES + " bytes");
        }
        return new Part(ByteBuffer.allocate(prefix.getInt(1)), false);
    }

    /** Drops what belongs to streams that have ended. */
    void keep(Predicate<Integer> isOpen) {
        unfinished.keySet().removeIf(isOpen.negate());
    }
}
