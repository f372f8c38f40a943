package org.quorate.membership.libc;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import org.quorate.membership.BootClock;

/**
 * Reads Linux's CLOCK_BOOTTIME. Unlike {@link System#nanoTime}, it includes the time that the machine was
 * suspended. A call takes about 0.1 us. Thread-safe.
 */
public final class BoottimeClock implements BootClock {

    private static final int CLOCK_BOOTTIME = 7;
    private static final long NANOS = 1_000_000_000L;

    /** The handle is a constant, so that the JIT compiler can call it directly. */
    private static final MethodHandle CLOCK_GETTIME = clockGettime();

    @SuppressWarnings("restricted") // native access is enabled on the command line
    private static MethodHandle clockGettime() {
        var linker = Linker.nativeLinker();
        var symbol = linker.defaultLookup().findOrThrow("clock_gettime");
        return linker.downcallHandle(symbol,
                FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.ADDRESS),
                Linker.Option.critical(true));
    }

    @Override
    public long nanos() {
        var time = new long[2];
        int result = read(MemorySegment.ofArray(time));
        if (result != 0) {
            throw new IllegalStateException("this kernel has no CLOCK_BOOTTIME");
        }
        return time[0] * NANOS + time[1];
    }

    private static int read(MemorySegment timespec) {
        try {
            return (int) CLOCK_GETTIME.invokeExact(CLOCK_BOOTTIME, timespec);
        } catch (Throwable e) {
            throw new IllegalStateException("clock_gettime cannot be called", e);
        }
    }
}
