package org.quorate.membership.libc;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Collections;

/**
 * A C function of up to six integers or addresses. 64-bit Linux passes those alike, and a function ignores
 * further ones. So all share one signature: the JVM generates a dozen classes for each, which no cache holds.
 */
public final class LibcFunction {

    private static final int MOST_ARGUMENTS = 6;
    @SuppressWarnings("restricted") // native access is enabled on the command line
    private static final MethodHandle CALL = Linker.nativeLinker().downcallHandle(
            FunctionDescriptor.of(ValueLayout.JAVA_LONG,
                    Collections.nCopies(MOST_ARGUMENTS, ValueLayout.JAVA_LONG).toArray(new ValueLayout[0])),
            Linker.Option.firstVariadicArg(1));

    private final MemorySegment address;

    private LibcFunction(MemorySegment address) {
        this.address = address;
    }

    public static boolean exists(String name) {
        return Linker.nativeLinker().defaultLookup().find(name).isPresent();
    }

    public static LibcFunction named(String name) {
        return in(Linker.nativeLinker().defaultLookup(), name);
    }

    public static LibcFunction in(SymbolLookup library, String name) {
        return new LibcFunction(library.findOrThrow(name));
    }

    /** For C code that calls it. */
    public long address() {
        return address.address();
    }

    /** Calls a function that returns an int. An address must be of an arena that stays open meanwhile. */
    public int call(long... arguments) {
        return (int) callForLong(arguments);
    }

    /** Calls a function that returns a long, a size or an address. */
    public long callForLong(long... arguments) {
        var all = new long[MOST_ARGUMENTS];
        System.arraycopy(arguments, 0, all, 0, arguments.length);
        try {
            return (long) CALL.invokeExact(address, all[0], all[1], all[2], all[3], all[4], all[5]);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
