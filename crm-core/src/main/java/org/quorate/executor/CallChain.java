package org.quorate.executor;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.quorate.membership.libc.LibcFunction;
import org.quorate.membership.libc.NativeBytes;

/**
 * Calls of libc that a new process makes before it executes a program. No Java code can run there. So each
 * call is a context of makecontext(3), whose successor is the next call. Results are ignored.
 *
 * <p>The child shares this process's memory, and the errno of the thread that starts it. So the calls must
 * take no lock and allocate nothing, and that thread should do nothing but wait.
 */
final class CallChain {

    /** The size of ucontext_t, rounded up. These architectures pass addresses through makecontext. */
    private static final int CONTEXT_BYTES = Map.of("amd64", 1024, "aarch64", 4608)
            .getOrDefault(System.getProperty("os.arch"), 0);
    /** Without closefrom, of glibc 2.34, a service would inherit the daemon's sockets. */
    static final boolean IS_POSSIBLE = CONTEXT_BYTES > 0 && LibcFunction.exists("makecontext")
            && LibcFunction.exists("closefrom") && ProcessExits.isPossible();
    private static final byte[] BLANK_CONTEXT = new byte[CONTEXT_BYTES];
    /** The offsets of uc_link, uc_stack.ss_sp and uc_stack.ss_size. */
    private static final int LINK = 8;
    private static final int STACK = 16;
    private static final int STACK_SIZE = 32;
    private static final int SIG_SETMASK = 2;
    private static final int SIGNAL_SET_BYTES = 128;
    /** Enough for a signal's frame, too. */
    private static final int STACK_BYTES = 24 * 1024;
    /** The calls share a stack. Each begins higher, so that none overwrites a later one's return address. */
    private static final int STACK_STEP = 64;
    private static final int ARGUMENTS = 3;
    private static final int VM_PIDFD_SIGCHLD = 0x100 | 0x1000 | 17;

    private record Call(LibcFunction function, long first, long second, long third) {}

    private final List<Call> calls = new ArrayList<>();

    /** Apart, because musl has none of these. */
    private static final class Libc {

        static final LibcFunction GET_CONTEXT = LibcFunction.named("getcontext");
        static final LibcFunction MAKE_CONTEXT = LibcFunction.named("makecontext");
        static final LibcFunction SET_CONTEXT = LibcFunction.named("setcontext");
        static final LibcFunction CLONE = LibcFunction.named("clone");
        static final LibcFunction EXIT = LibcFunction.named("_exit");
        static final LibcFunction COPY = LibcFunction.named("memcpy");
        static final LibcFunction MASK = LibcFunction.named("pthread_sigmask");
    }

    /** Adds a call with up to three arguments. */
    void add(LibcFunction function, long... arguments) {
        var all = Arrays.copyOf(arguments, ARGUMENTS);
        calls.add(new Call(function, all[0], all[1], all[2]));
    }

    /**
     * Starts the child, with no signal blocked, and returns its pid. After the last call it exits.
     *
     * @param pidfd the address of an int, which gets a descriptor of the child
     * @param lastError the address of an int, which gets errno after the last call
     * @param memory must stay open until the child has ended
     */
    int start(long pidfd, long lastError, NativeScratch memory) throws IOException {
        add(Libc.COPY, lastError, Posix.errnoAddress(), Integer.BYTES);
        add(Libc.EXIT, 1);
        var contexts = memory.take(calls.size() * CONTEXT_BYTES);
        long stack = memory.take(STACK_BYTES + calls.size() * STACK_STEP).address();
        var masks = memory.take(2 * SIGNAL_SET_BYTES);
        masks.buffer().put(new byte[SIGNAL_SET_BYTES]);
        var _ = Libc.MASK.call(SIG_SETMASK, masks.address(), masks.address() + SIGNAL_SET_BYTES);
        for (int place = 0; place < calls.size(); place++) {
            make(contexts, place, stack);
        }
        var _ = Libc.MASK.call(SIG_SETMASK, masks.address() + SIGNAL_SET_BYTES, 0);
        int pid = Libc.CLONE.call(Libc.SET_CONTEXT.address(), stack + STACK_BYTES, VM_PIDFD_SIGCHLD,
                contexts.address(), pidfd);
        if (pid < 0) {
            throw Posix.failure("clone");
        }
        return pid;
    }

    private void make(NativeBytes contexts, int place, long stack) {
        int at = place * CONTEXT_BYTES;
        long context = contexts.address() + at;
        contexts.buffer().put(at, BLANK_CONTEXT);
        if (Libc.GET_CONTEXT.call(context) != 0) {
            throw new IllegalStateException("this libc has no contexts");
        }
        contexts.buffer().putLong(at + LINK, context + CONTEXT_BYTES).putLong(at + STACK, stack)
                .putLong(at + STACK_SIZE, STACK_BYTES + (place + 1L) * STACK_STEP);
        var call = calls.get(place);
        var _ = Libc.MAKE_CONTEXT.call(context, call.function().address(), ARGUMENTS, call.first(),
                call.second(), call.third());
    }
}
