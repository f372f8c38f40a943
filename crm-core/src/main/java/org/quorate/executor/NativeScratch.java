package org.quorate.executor;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.quorate.membership.libc.LibcFunction;
import org.quorate.membership.libc.NativeBytes;

/**
 * Memory for the arguments of C functions, which is freed all at once. An arena takes several times as long,
 * because it allocates, clears and frees each piece. Not thread-safe.
 */
final class NativeScratch implements AutoCloseable {

    private static final LibcFunction ALLOCATE = LibcFunction.named("malloc");
    private static final LibcFunction FREE = LibcFunction.named("free");
    private static final int ALIGNMENT = 16;

    private final List<NativeBytes> blocks = new ArrayList<>();
    private final int blockBytes;
    private NativeBytes block;
    private int used;

    /** @param blockBytes how much it allocates at a time */
    NativeScratch(int blockBytes) throws IOException {
        this.blockBytes = blockBytes;
        block = allocate(blockBytes);
    }

    private NativeBytes allocate(int bytes) throws IOException {
        long address = ALLOCATE.callForLong(bytes);
        if (address == 0) {
            throw new IOException("out of memory");
        }
        blocks.add(new NativeBytes(
                Posix.ALL_MEMORY.asSlice(address, bytes).asByteBuffer().order(ByteOrder.nativeOrder()),
                address));
        return blocks.getLast();
    }

    /** Returns the offset in the newest block. */
    private int reserve(int bytes) throws IOException {
        if (bytes > block.buffer().capacity() - used) {
            block = allocate(Math.max(bytes, blockBytes));
            used = 0;
        }
        int at = used;
        used += Math.ceilDiv(bytes, ALIGNMENT) * ALIGNMENT;
        return at;
    }

    /** Bytes that are not cleared, aligned for any type. They must not be used after {@link #close}. */
    NativeBytes take(int bytes) throws IOException {
        int at = reserve(bytes);
        return new NativeBytes(block.buffer().slice(at, bytes).order(ByteOrder.nativeOrder()),
                block.address() + at);
    }

    /** The address of a C string. */
    long text(String text) throws IOException {
        if (text.indexOf(0) >= 0) {
            throw new IOException("an argument or a variable has a NUL character");
        }
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        int at = reserve(bytes.length + 1);
        block.buffer().put(at, bytes).put(at + bytes.length, (byte) 0);
        return block.address() + at;
    }

    /** The address of an array of C strings that ends with a null pointer. */
    long texts(List<String> texts) throws IOException {
        var array = take((texts.size() + 1) * Long.BYTES);
        for (var text : texts) {
            array.buffer().putLong(text(text));
        }
        array.buffer().putLong(0);
        return array.address();
    }

    @Override
    public void close() {
        while (!blocks.isEmpty()) {
            var _ = FREE.call(blocks.removeLast().address());
        }
    }
}
