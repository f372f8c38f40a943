package org.quorate.membership.grpc;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;

/** A frame of HTTP/2. Stream 0 is the connection itself. */
record Http2Frame(int type, int flags, int stream, ByteBuffer payload) {

    static final int DATA = 0;
    static final int HEADERS = 1;
    static final int RST_STREAM = 3;
    static final int SETTINGS = 4;
    static final int PING = 6;
    static final int GOAWAY = 7;
    static final int WINDOW_UPDATE = 8;
    static final int CONTINUATION = 9;

    static final int END_STREAM = 0x1;
    static final int ACK = 0x1;
    static final int END_HEADERS = 0x4;
    private static final int PADDED = 0x8;
    private static final int PRIORITY = 0x20;

    static final int LONGEST_PAYLOAD = 16_384;
    static final int HEAD_BYTES = 9;
    private static final int PRIORITY_BYTES = 5;
    private static final int CANCEL = 8;

    static Http2Frame headers(int stream, int flags, String... namesAndValues) {
        return new Http2Frame(HEADERS, flags | END_HEADERS, stream, HeaderBlock.write(namesAndValues));
    }

    /** A whole gRPC message, of any length. {@link FrameWriter} splits it. */
    static Http2Frame message(int stream, int flags, byte[] message) {
        return new Http2Frame(DATA, flags, stream,
                ByteBuffer.allocate(IncomingMessages.PREFIX_BYTES + message.length).put((byte) 0)
                        .putInt(message.length).put(message).flip());
    }

    static Http2Frame cancel(int stream) {
        return new Http2Frame(RST_STREAM, 0, stream, ByteBuffer.allocate(Integer.BYTES).putInt(0, CANCEL));
    }

    static Http2Frame windowUpdate(int stream, int bytes) {
        return new Http2Frame(WINDOW_UPDATE, 0, stream, ByteBuffer.allocate(Integer.BYTES).putInt(0, bytes));
    }

    static Http2Frame read(DataInputStream in) throws IOException {
        var head = ByteBuffer.allocate(HEAD_BYTES);
        in.readFully(head.array());
        int lengthAndType = head.getInt();
        int length = lengthAndType >>> Byte.SIZE;
        if (length > LONGEST_PAYLOAD) {
            throw new ProtocolException("a frame has " + length + " bytes; the limit is " + LONGEST_PAYLOAD);
        }
        var payload = ByteBuffer.allocate(length);
        in.readFully(payload.array());
        return new Http2Frame(lengthAndType & 0xff, head.get(), head.getInt() & Integer.MAX_VALUE, payload);
    }

    void write(OutputStream out) throws IOException {
        out.write(ByteBuffer.allocate(HEAD_BYTES).putInt((payload.remaining() << Byte.SIZE) | type)
                .put((byte) flags).putInt(stream).array());
        out.write(payload.array(), payload.arrayOffset() + payload.position(), payload.remaining());
    }

    boolean has(int flag) {
        return (flags & flag) != 0;
    }

    /** The payload of DATA or HEADERS, without padding and priority. */
    ByteBuffer content() {
        int padding = has(PADDED) ? Byte.toUnsignedInt(payload.get(0)) : 0;
        int start = (has(PADDED) ? 1 : 0) + (type == HEADERS && has(PRIORITY) ? PRIORITY_BYTES : 0);
        return payload.slice(start, payload.limit() - start - padding);
    }
}
