package org.quorate.membership.libc;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Memory that C functions use again and again. It is freed when this is unreachable. Under the daemon's
 * compiler a buffer is several times cheaper to read than a segment.
 */
public record NativeBytes(ByteBuffer buffer, long address) {

    /** Zeroed, and in the machine's byte order. */
    public static NativeBytes of(int size) {
        var buffer = ByteBuffer.allocateDirect(size).order(ByteOrder.nativeOrder());
        return new NativeBytes(buffer, MemorySegment.ofBuffer(buffer).address());
    }
}
