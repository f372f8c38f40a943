package org.quorate.membership.grpc;

import java.io.ByteArrayOutputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Headers in HPACK (RFC 7541), without compression. Our settings forbid the peer a dynamic table, and
 * grpc-java uses no Huffman code for the path or the status.
 */
final class HeaderBlock {

    static final String PATH = ":path";
    static final String STATUS = "grpc-status";
    static final String MESSAGE = "grpc-message";
    static final String CONTENT_TYPE = "content-type";
    static final String GRPC = "application/grpc";

    private static final Set<Integer> STATIC_PATHS = Set.of(4, 5);
    private static final int HIGH_BIT = 0x80;
    private static final int SEVEN_BITS = 0x7f;
    private static final int LITERAL_TO_INDEX = 0x40;
    private static final int TABLE_SIZE = 0x20;
    private static final int LITERAL_INDEX_BITS = 0xf;
    private static final int LONGEST_NUMBER_BITS = 21;

    private HeaderBlock() {}

    /** It begins with a table size of 0, which a peer that has lowered its limit expects. */
    static ByteBuffer write(String... namesAndValues) {
        var out = new ByteArrayOutputStream();
        out.write(TABLE_SIZE);
        for (int i = 0; i < namesAndValues.length; i += 2) {
            out.write(0);
            writeText(out, namesAndValues[i]);
            writeText(out, namesAndValues[i + 1]);
        }
        return ByteBuffer.wrap(out.toByteArray());
    }

    private static void writeText(ByteArrayOutputStream out, String text) {
        var bytes = text.getBytes(StandardCharsets.US_ASCII);
        out.write(Math.min(bytes.length, SEVEN_BITS));
        if (bytes.length >= SEVEN_BITS) {
            int rest = bytes.length - SEVEN_BITS;
            for (; rest > SEVEN_BITS; rest >>>= 7) {
                out.write(rest | HIGH_BIT);
            }
            out.write(rest);
        }
        out.writeBytes(bytes);
    }

    /** The path, and the headers whose names are spelled out. Text in Huffman code reads as empty. */
    static Map<String, String> read(ByteBuffer block) throws ProtocolException {
        var headers = new HashMap<String, String>();
        while (block.hasRemaining()) {
            int first = Byte.toUnsignedInt(block.get(block.position()));
            if (first >= HIGH_BIT) {
                var _ = readNumber(block, SEVEN_BITS);
            } else if (first >= TABLE_SIZE && first < LITERAL_TO_INDEX) {
                var _ = readNumber(block, TABLE_SIZE - 1);
            } else {
                int index = readNumber(block, first < TABLE_SIZE ? LITERAL_INDEX_BITS : LITERAL_TO_INDEX - 1);
                var name = index == 0 ? readText(block) : STATIC_PATHS.contains(index) ? PATH : "";
                headers.put(name, readText(block));
            }
        }
        headers.remove("");
        return headers;
    }

    private static String readText(ByteBuffer block) throws ProtocolException {
        boolean isHuffman = (block.get(block.position()) & HIGH_BIT) != 0;
        var bytes = new byte[readNumber(block, SEVEN_BITS)];
        block.get(bytes);
        return isHuffman ? "" : new String(bytes, StandardCharsets.US_ASCII);
    }

    private static int readNumber(ByteBuffer block, int prefix) throws ProtocolException {
        int number = block.get() & prefix;
        if (number < prefix) {
            return number;
        }
        for (int shift = 0; shift < LONGEST_NUMBER_BITS; shift += 7) {
            int next = block.get();
            number += (next & SEVEN_BITS) << shift;
            if ((next & HIGH_BIT) == 0) {
                return number;
            }
        }
        throw new ProtocolException("a number in the headers has over " + LONGEST_NUMBER_BITS + " bits");
    }
}
