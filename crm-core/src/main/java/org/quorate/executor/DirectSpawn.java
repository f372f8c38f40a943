package org.quorate.executor;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.executor.SessionLeader.Launch;
import org.quorate.membership.libc.LibcFunction;

/**
 * Starts a session with no other program before it (docs/design/executor.md). It blocks, and needs a platform
 * thread whose signal mask it may clear.
 */
final class DirectSpawn {

    private static final LibcFunction CONTROL = LibcFunction.named("prctl");
    private static final LibcFunction SIGNAL = LibcFunction.named("signal");
    private static final LibcFunction MASK = LibcFunction.named("pthread_sigmask");
    private static final LibcFunction NEW_SESSION = LibcFunction.named("setsid");
    private static final LibcFunction OPEN = LibcFunction.named("open");
    private static final LibcFunction READ = LibcFunction.named("read");
    private static final LibcFunction WRITE = LibcFunction.named("write");
    private static final LibcFunction CLOSE = LibcFunction.named("close");
    private static final LibcFunction CLOSE_FROM = LibcFunction.named("closefrom");
    private static final LibcFunction DUPLICATE = LibcFunction.named("dup2");
    private static final LibcFunction ENTER = LibcFunction.named("fchdir");
    private static final LibcFunction UMASK = LibcFunction.named("umask");
    private static final LibcFunction GET_LIMIT = LibcFunction.named("getrlimit");
    private static final LibcFunction SET_LIMIT = LibcFunction.named("setrlimit");
    private static final LibcFunction EXECUTE = LibcFunction.named("execve");
    private static final LibcFunction COPY = LibcFunction.named("memcpy");
    private static final LibcFunction WAIT = LibcFunction.named("waitpid");
    private static final LibcFunction ERRNO = LibcFunction.named("__errno_location");
    private static final LibcFunction ERROR_TEXT = LibcFunction.named("__xpg_strerror_r");

    /** More than a set of signals, an error's text, or a stat line up to its start time takes. */
    private static final int BUFFER_BYTES = 512;
    private static final int O_RDONLY = 0;
    private static final int O_WRONLY = 0x1;
    private static final int O_CREAT_TRUNC = 0x40 | 0x200;
    private static final int O_CREAT_EXCL_APPEND = 0x40 | 0x80 | 0x400;
    private static final int O_CLOEXEC = 0x80000;
    private static final int OWNER_ONLY = 0b110_000_000;
    private static final int ANYONE = 0b110_110_110;
    private static final int AGENTS_UMASK = 0b000_010_110;
    /** What each open of the child returns, once only its three standard streams are left. */
    private static final int NEXT_FILE = 3;
    private static final int PR_SET_PDEATHSIG = 1;
    private static final int RLIMIT_NOFILE = 7;
    private static final List<Integer> HUP_INT_TERM = List.of(1, 2, 15);
    private static final int SIGKILL = 9;
    private static final int SIGCHLD = 17;
    private static final int SIG_DFL = 0;
    private static final int SIG_SETMASK = 2;
    private static final int SIGNAL_BITS = 0x7f;
    private static final int BY_SIGNAL = 128;
    private static final int MOST_INTERRUPTIONS = 1000;

    static {
        // If the daemon's parent ignored this signal, the kernel would discard each exit status.
        var _ = SIGNAL.call(SIGCHLD, SIG_DFL);
    }

    private final Arena arena;
    private final long errno = ERRNO.callForLong();
    private final CallChain child = new CallChain();
    private final List<Integer> opened = new ArrayList<>();

    private DirectSpawn(Arena arena) {
        this.arena = arena;
    }

    /**
     * Returns the pid, which the caller must {@link #reap}.
     *
     * @param pid the address of an int that gets it earlier. In a frozen group the child stops before this
     *     returns
     */
    static int start(Launch launch, long pid) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var spawn = new DirectSpawn(arena);
            try {
                spawn.detach(launch);
                spawn.record(launch.record());
                spawn.confine(launch);
                return spawn.execute(launch, pid);
            } finally {
                spawn.opened.forEach(Posix::close);
            }
        }
    }

    private void detach(Launch launch) throws IOException {
        // Until it executes it has no marks, and the guardian could miss it. So it ends with the daemon.
        child.add(CONTROL, PR_SET_PDEATHSIG, SIGKILL);
        // The JVM's handlers would shut the daemon down.
        HUP_INT_TERM.forEach(signal -> child.add(SIGNAL, signal, SIG_DFL));
        child.add(NEW_SESSION);
        child.add(ENTER, open(launch.folder(), O_RDONLY));
        child.add(DUPLICATE, open(Path.of("/dev/null"), O_RDONLY), 0);
        child.add(DUPLICATE, open(launch.out(), O_WRONLY | O_CREAT_EXCL_APPEND), 1);
        child.add(DUPLICATE, open(launch.error(), O_WRONLY | O_CREAT_EXCL_APPEND), 2);
        child.add(CLOSE_FROM, NEXT_FILE);
        child.add(UMASK, AGENTS_UMASK);
    }

    /** Opens it here, because the child cannot react to a failure. */
    private int open(Path file, int flags) throws IOException {
        int descriptor = OPEN.call(text(file.toString()), flags | O_CLOEXEC, OWNER_ONLY);
        if (descriptor < 0) {
            throw failure(file.toString(), errno);
        }
        opened.add(descriptor);
        return descriptor;
    }

    /** Blanks follow the line, because the child cannot pass its length on. */
    private void record(Path record) throws IOException {
        long line = arena.allocate(BUFFER_BYTES).fill((byte) ' ').address();
        child.add(OPEN, text("/proc/self/stat"), O_RDONLY);
        child.add(READ, NEXT_FILE, line, BUFFER_BYTES);
        child.add(CLOSE, NEXT_FILE);
        write(record.toString(), O_CREAT_TRUNC, line, BUFFER_BYTES);
    }

    private void confine(Launch launch) throws IOException {
        var group = launch.environment().get(AgentEnvironment.CGROUP);
        if (group != null) {
            write(group + "/cgroup.procs", 0, text("0"), 1);
        }
        var limits = arena.allocate(ValueLayout.JAVA_LONG, 2);
        if (!launch.openFiles().isEmpty() && GET_LIMIT.call(RLIMIT_NOFILE, limits.address()) == 0) {
            limits.set(ValueLayout.JAVA_LONG, 0,
                    launch.openFiles().equals("unlimited") ? -1 : Long.parseLong(launch.openFiles()));
            child.add(SET_LIMIT, RLIMIT_NOFILE, limits.address());
        }
    }

    private void write(String file, int flags, long bytes, int length) throws IOException {
        child.add(OPEN, text(file), O_WRONLY | flags, ANYONE);
        child.add(WRITE, NEXT_FILE, bytes, length);
        child.add(CLOSE, NEXT_FILE);
    }

    /** A shell takes what the kernel refuses. It runs a plain script, or says why it cannot. */
    private int execute(Launch launch, long pid) throws IOException {
        var variables = new ArrayList<String>();
        launch.environment().forEach((name, value) -> variables.add(name + "=" + value));
        long environment = texts(variables).address();
        var words = new ArrayList<>(List.of("/bin/sh", "-c", "exec \"$0\" \"$@\""));
        long ofShell = (long) words.size() * Long.BYTES;
        words.addAll(launch.command());
        var arguments = texts(words);
        child.add(CONTROL, PR_SET_PDEATHSIG, 0);
        for (var file : candidates(launch)) {
            child.add(EXECUTE, text(file), arguments.address() + ofShell, environment);
        }
        child.add(EXECUTE, arguments.get(ValueLayout.JAVA_LONG, 0), arguments.address(), environment);
        var refusal = arena.allocate(ValueLayout.JAVA_INT);
        child.add(COPY, refusal.address(), errno, Integer.BYTES);
        var _ = MASK.call(SIG_SETMASK, arena.allocate(BUFFER_BYTES, Long.BYTES).address(), 0);
        int started = child.run(pid, arena);
        if (started < 0) {
            throw failure(launch.command().getFirst(), errno);
        }
        if (refusal.get(ValueLayout.JAVA_INT, 0) != 0) {
            var _ = reap(started);
            throw failure(launch.command().getFirst(), refusal.address());
        }
        return started;
    }

    /** The files that the command can mean, in the order of its PATH. */
    private static List<String> candidates(Launch launch) {
        var name = launch.command().getFirst();
        return name.contains("/")
                ? List.of(name)
                : Stream.of(
                        launch.environment().getOrDefault("PATH", AgentEnvironment.SYSTEM_PATH).split(":"))
                        .map(folder -> folder + "/" + name).toList();
    }

    private long text(String text) throws IOException {
        if (text.indexOf(0) >= 0) {
            throw new IOException("an argument or a variable has a NUL character");
        }
        return arena.allocateFrom(text).address();
    }

    private MemorySegment texts(List<String> texts) throws IOException {
        var addresses = new long[texts.size() + 1];
        for (int i = 0; i < texts.size(); i++) {
            addresses[i] = text(texts.get(i));
        }
        return arena.allocateFrom(ValueLayout.JAVA_LONG, addresses);
    }

    /** @param number the address of the error's number */
    private IOException failure(String subject, long number) {
        var text = arena.allocate(BUFFER_BYTES, Integer.BYTES);
        var _ = COPY.call(text.address(), number, Integer.BYTES);
        var _ = ERROR_TEXT.call(text.get(ValueLayout.JAVA_INT, 0), text.address(), BUFFER_BYTES);
        return new IOException(subject + ": " + text.getString(0));
    }

    /** Blocks until the child has ended. */
    static int reap(int pid) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var result = arena.allocate(ValueLayout.JAVA_INT);
            for (int attempt = 0; attempt < MOST_INTERRUPTIONS; attempt++) {
                if (WAIT.call(pid, result.address(), 0) == pid) {
                    int status = result.get(ValueLayout.JAVA_INT, 0);
                    return (status & SIGNAL_BITS) == 0
                            ? status >> Byte.SIZE
                            : BY_SIGNAL + (status & SIGNAL_BITS);
                }
            }
        }
        throw new IOException("the exit status of process " + pid + " is lost");
    }
}
