package org.quorate.executor;

import java.io.IOException;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.quorate.membership.libc.LibcFunction;
import org.quorate.membership.libc.NativeBytes;

/** The process of a {@link CallChain}. It may use the chain's memory until it is reaped. */
final class ClonedChild implements SessionLeader {

    private static final LibcFunction POLL = LibcFunction.named("poll");
    private static final LibcFunction WAIT = LibcFunction.named("waitpid");
    private static final short POLLIN = 1;
    private static final int WNOHANG = 1;
    private static final int SIGNAL_BITS = 0x7f;
    private static final int BY_SIGNAL = 128;
    private static final long NANOS_PER_MS = 1_000_000;
    private static final Duration LOOK_AT_ABANDONED = Duration.ofSeconds(1);
    private static final Duration AFTER_FAILURE = Duration.ofMillis(1);
    /** The offsets in {@link #fields}: a struct pollfd, the status, and errno if no program was executed. */
    private static final int WANTED = 4;
    private static final int STATUS = 8;
    private static final int REFUSAL = 12;

    private final String program;
    private final NativeScratch memory;
    private final NativeBytes fields;
    private final int pid;
    private int status;
    private int refusal;
    private volatile boolean isReaped;

    /** Starts the chain, whose last call must execute the program. */
    ClonedChild(String program, CallChain chain, NativeScratch memory) throws IOException {
        this.program = program;
        this.memory = memory;
        fields = memory.take(REFUSAL + Integer.BYTES);
        fields.buffer().putShort(WANTED, POLLIN).putInt(REFUSAL, 0);
        pid = chain.start(fields.address(), fields.address() + REFUSAL, memory);
    }

    @Override
    public long pid() {
        return pid;
    }

    @Override
    public boolean isReaped() {
        return isReaped;
    }

    @Override
    public OptionalInt await(Duration limit) throws IOException {
        long deadline = System.nanoTime() + limit.toNanos();
        for (long left = limit.toNanos(); left >= 0 && !isReaped; left = deadline - System.nanoTime()) {
            if (POLL.call(fields.address(), 1, Math.ceilDiv(left, NANOS_PER_MS)) != 0 && !reap()) {
                // A signal has come, or a debugger still has the process.
                LockSupport.parkNanos(AFTER_FAILURE.toNanos());
            }
        }
        if (refusal != 0) {
            throw Posix.failure(program, refusal);
        }
        int signal = status & SIGNAL_BITS;
        return isReaped
                ? OptionalInt.of(signal == 0 ? status >> Byte.SIZE : BY_SIGNAL + signal)
                : OptionalInt.empty();
    }

    private boolean reap() {
        int reaped = WAIT.call(pid, fields.address() + STATUS, WNOHANG);
        if (reaped != 0) {
            isReaped = true;
            refusal = reaped == pid ? fields.buffer().getInt(REFUSAL) : Posix.ECHILD;
            status = fields.buffer().getInt(STATUS);
            Posix.close(fields.buffer().getInt(0));
            memory.close();
        }
        return isReaped;
    }

    /** A killed process can hang in the kernel for as long as its disk does. */
    @Override
    public void close() {
        if (!isReaped && !reap()) {
            CompletableFuture.delayedExecutor(LOOK_AT_ABANDONED.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(this::close);
        }
    }
}
