package org.quorate.executor.linux;

import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import org.quorate.membership.libc.LibcFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports at once when a process exits, even if it is not our child. Uses pidfd_open(2) (Linux 5.3 or later)
 * and epoll(7). Thread-safe.
 */
public final class ProcessExits implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ProcessExits.class);
    private static final long SYS_PIDFD_OPEN = 434;
    private static final int EPOLL_CTL_ADD = 1;
    private static final int EPOLLIN = 1;
    private static final int EPOLL_CLOEXEC = 0x80000;
    private static final int MOST_AT_ONCE = 64;
    /** How long the thread may go on after {@link #close}. */
    private static final int LONGEST_WAIT_MS = 10_000;
    /** The kernel packs its struct epoll_event on this architecture only. */
    private static final boolean IS_PACKED = System.getProperty("os.arch", "").equals("amd64");
    private static final int EVENT = IS_PACKED ? 12 : 16;
    private static final int DATA = IS_PACKED ? 4 : 8;

    private static final LibcFunction SYSCALL = LibcFunction.named("syscall");
    private static final LibcFunction CREATE = LibcFunction.named("epoll_create1");
    private static final LibcFunction CONTROL = LibcFunction.named("epoll_ctl");
    private static final LibcFunction WAIT = LibcFunction.named("epoll_wait");

    private final int epoll;
    private final LongConsumer ended;
    /** The descriptor of each process that is watched. */
    private final Map<Long, Integer> watched = new ConcurrentHashMap<>();
    private volatile boolean isClosed;

    private ProcessExits(int epoll, LongConsumer ended) {
        this.epoll = epoll;
        this.ended = ended;
    }

    /** Whether this kernel lets a process be awaited by a descriptor. */
    static boolean isPossible() {
        int descriptor = SYSCALL.call(SYS_PIDFD_OPEN, ProcessHandle.current().pid(), 0L);
        Posix.close(descriptor);
        return descriptor >= 0;
    }

    /**
     * Empty if the kernel lacks support.
     *
     * @param ended receives the pid, always on the same separate thread; must return quickly
     */
    public static Optional<ProcessExits> open(LongConsumer ended) {
        int epoll = CREATE.call(EPOLL_CLOEXEC);
        if (epoll < 0) {
            return Optional.empty();
        }
        var exits = new ProcessExits(epoll, ended);
        Thread.ofPlatform().name("process-exits").daemon().start(exits::tell);
        return Optional.of(exits);
    }

    /** Starts watching. Returns false if the process has exited or the kernel lacks support. */
    public boolean watch(long pid) {
        if (watched.containsKey(pid)) {
            return true;
        }
        try (var arena = Arena.ofConfined()) {
            int descriptor = SYSCALL.call(SYS_PIDFD_OPEN, pid, 0L);
            if (descriptor < 0) {
                return false;
            }
            watched.put(pid, descriptor);
            var event = arena.allocate(EVENT, 8);
            event.set(ValueLayout.JAVA_INT_UNALIGNED, 0, EPOLLIN);
            event.set(ValueLayout.JAVA_LONG_UNALIGNED, DATA, pid);
            int failed = CONTROL.call(epoll, EPOLL_CTL_ADD, descriptor, event.address());
            if (failed != 0) {
                forget(pid);
            }
            return failed == 0;
        }
    }

    /** Stops watching the process. */
    public void forget(long pid) {
        var descriptor = watched.remove(pid);
        if (descriptor != null) {
            // Closing its only descriptor removes it from epoll.
            Posix.close(descriptor);
        }
    }

    private void tell() {
        try (var arena = Arena.ofConfined()) {
            var events = arena.allocate((long) EVENT * MOST_AT_ONCE, 8);
            while (!isClosed) {
                int count = WAIT.call(epoll, events.address(), MOST_AT_ONCE, LONGEST_WAIT_MS);
                for (int i = 0; i < count; i++) {
                    tell(events.get(ValueLayout.JAVA_LONG_UNALIGNED, (long) i * EVENT + DATA));
                }
            }
        } catch (Throwable e) {
            LOG.error("process exits are no longer watched", e);
        } finally {
            watched.keySet().forEach(this::forget);
            Posix.close(epoll);
        }
    }

    private void tell(long pid) {
        if (watched.containsKey(pid)) {
            forget(pid);
            ended.accept(pid);
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
