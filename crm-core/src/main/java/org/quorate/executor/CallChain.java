package org.quorate.executor;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.quorate.membership.libc.LibcFunction;

/**
 * Calls of libc that a new process makes before it executes a program. No Java code can run there. So each
 * call is a context of makecontext(3), whose successor is the next call. Results are ignored.
 *
 * <p>As with posix_spawn(3), the child shares this process's memory and the thread's errno, and the thread
 * sleeps meanwhile. So the calls must take no lock and allocate nothing.
 */
final class CallChain {

    /** The size of ucontext_t, rounded up. These architectures pass addresses through makecontext. */
    private static final int CONTEXT_BYTES = Map.of("amd64", 1024, "aarch64", 4608)
            .getOrDefault(System.getProperty("os.arch"), 0);
    /** The offsets of uc_link, uc_stack.ss_sp and uc_stack.ss_size. */
    private static final int LINK = 8;
    private static final int STACK = 16;
    private static final int STACK_SIZE = 32;
    private static final int ALIGNMENT = 16;
    /** Enough for a signal's frame, too. */
    private static final int STACK_BYTES = 24 * 1024;
    /** The calls share a stack. Each begins higher, so that none overwrites a later one's return address. */
    private static final int STACK_STEP = 64;
    private static final int ARGUMENTS = 3;
    private static final int VM_VFORK_PARENT_SETTID_SIGCHLD = 0x100 | 0x4000 | 0x100000 | 17;

    private record Call(LibcFunction function, long first, long second, long third) {}

    private final List<Call> calls = new ArrayList<>();

    /** Apart, because musl has none of these. */
    private static final class Libc {

        static final LibcFunction GET_CONTEXT = LibcFunction.named("getcontext");
        static final LibcFunction MAKE_CONTEXT = LibcFunction.named("makecontext");
        static final LibcFunction SET_CONTEXT = LibcFunction.named("setcontext");
        static final LibcFunction CLONE = LibcFunction.named("clone");
        static final LibcFunction EXIT = LibcFunction.named("_exit");
    }

    static boolean isPossible() {
        return CONTEXT_BYTES > 0 && LibcFunction.exists("makecontext");
    }

    /** Adds a call with up to three arguments. */
    void add(LibcFunction function, long... arguments) {
        var all = Arrays.copyOf(arguments, ARGUMENTS);
        calls.add(new Call(function, all[0], all[1], all[2]));
    }

    /**
     * Starts the child, with this thread's signal mask. Blocks until it has executed a program or has ended.
     * After the last call it exits with status 1.
     *
     * @param pid the address of an int, which gets the child's pid before its first call
     * @return that pid, or -1 with errno set
     */
    int run(long pid, Arena arena) {
        add(Libc.EXIT, 1);
        var contexts = arena.allocate((long) calls.size() * CONTEXT_BYTES, ALIGNMENT);
        long stack = arena.allocate(STACK_BYTES + (long) calls.size() * STACK_STEP, ALIGNMENT).address();
        for (int place = 0; place < calls.size(); place++) {
            make(contexts.asSlice((long) place * CONTEXT_BYTES, CONTEXT_BYTES), calls.get(place), stack,
                    STACK_BYTES + (place + 1L) * STACK_STEP);
        }
        return Libc.CLONE.call(Libc.SET_CONTEXT.address(), stack + STACK_BYTES,
                VM_VFORK_PARENT_SETTID_SIGCHLD, contexts.address(), pid);
    }

    private static void make(MemorySegment context, Call call, long stack, long stackBytes) {
        if (Libc.GET_CONTEXT.call(context.address()) != 0) {
            throw new IllegalStateException("this libc has no contexts");
        }
        context.set(ValueLayout.JAVA_LONG, LINK, context.address() + CONTEXT_BYTES);
        context.set(ValueLayout.JAVA_LONG, STACK, stack);
        context.set(ValueLayout.JAVA_LONG, STACK_SIZE, stackBytes);
        var _ = Libc.MAKE_CONTEXT.call(context.address(), call.function().address(), ARGUMENTS, call.first(),
                call.second(), call.third());
    }
}
