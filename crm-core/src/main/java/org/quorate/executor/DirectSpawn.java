package org.quorate.executor;

import static org.quorate.executor.Posix.CLOSE;
import static org.quorate.executor.Posix.OPEN;
import static org.quorate.executor.Posix.O_CLOEXEC;
import static org.quorate.executor.Posix.O_RDONLY;
import static org.quorate.executor.Posix.SIGKILL;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.executor.SessionLeader.Launch;
import org.quorate.membership.libc.LibcFunction;

/** Starts a session with no other program before it (docs/design/executor.md). */
final class DirectSpawn {

    private static final LibcFunction CONTROL = LibcFunction.named("prctl");
    private static final LibcFunction SIGNAL = LibcFunction.named("signal");
    private static final LibcFunction NEW_SESSION = LibcFunction.named("setsid");
    private static final LibcFunction READ = LibcFunction.named("read");
    private static final LibcFunction WRITE = LibcFunction.named("write");
    private static final LibcFunction CLOSE_FROM = LibcFunction.named("closefrom");
    private static final LibcFunction DUPLICATE = LibcFunction.named("dup2");
    private static final LibcFunction ENTER = LibcFunction.named("fchdir");
    private static final LibcFunction UMASK = LibcFunction.named("umask");
    private static final LibcFunction GET_LIMIT = LibcFunction.named("getrlimit");
    private static final LibcFunction SET_LIMIT = LibcFunction.named("setrlimit");
    private static final LibcFunction EXECUTE = LibcFunction.named("execve");

    /** Longer than a stat line up to its start time. */
    private static final String BLANK_LINE = " ".repeat(512);
    private static final Path NO_INPUT = Path.of("/dev/null");
    private static final String SHELL = "/bin/sh";
    /** What a usual start takes on x86-64. */
    private static final int MEMORY_BYTES = 60 * 1024;
    private static final int O_WRONLY = 0x1;
    private static final int O_CREAT_TRUNC = 0x40 | 0x200;
    private static final int O_CREAT_EXCL_APPEND = 0x40 | 0x80 | 0x400;
    private static final int OWNER_ONLY = 0b110_000_000;
    private static final int ANYONE = 0b110_110_110;
    private static final int AGENTS_UMASK = 0b000_010_110;
    /** What each open of the child returns, once only its three standard streams are left. */
    private static final int NEXT_FILE = 3;
    private static final int PR_SET_PDEATHSIG = 1;
    private static final int RLIMIT_NOFILE = 7;
    private static final List<Integer> HUP_INT_TERM = List.of(1, 2, 15);
    private static final int SIGCHLD = 17;
    private static final int SIG_DFL = 0;

    static {
        // If the daemon's parent ignored this signal, the kernel would discard each exit status.
        var _ = SIGNAL.call(SIGCHLD, SIG_DFL);
    }

    private final NativeScratch memory;
    private final CallChain child = new CallChain();
    private final List<Integer> opened = new ArrayList<>();

    private DirectSpawn(NativeScratch memory) {
        this.memory = memory;
    }

    /** Returns before the child has executed the command. It dies if this thread ends until then. */
    static SessionLeader start(Launch launch) throws IOException {
        var spawn = new DirectSpawn(new NativeScratch(MEMORY_BYTES));
        try {
            spawn.detach(launch);
            spawn.record(launch.record());
            spawn.confine(launch);
            spawn.execute(launch);
            return new ClonedChild(launch.command().getFirst(), spawn.child, spawn.memory);
        } catch (IOException e) {
            spawn.memory.close();
            throw e;
        } finally {
            spawn.opened.forEach(Posix::close);
        }
    }

    private void detach(Launch launch) throws IOException {
        // Until it executes it has no marks, and the guardian could miss it. So it ends with the daemon.
        child.add(CONTROL, PR_SET_PDEATHSIG, SIGKILL);
        // The JVM's handlers would shut the daemon down.
        HUP_INT_TERM.forEach(signal -> child.add(SIGNAL, signal, SIG_DFL));
        child.add(NEW_SESSION);
        child.add(ENTER, open(launch.folder(), O_RDONLY));
        child.add(DUPLICATE, open(NO_INPUT, O_RDONLY), 0);
        child.add(DUPLICATE, open(launch.out(), O_WRONLY | O_CREAT_EXCL_APPEND), 1);
        child.add(DUPLICATE, open(launch.error(), O_WRONLY | O_CREAT_EXCL_APPEND), 2);
        child.add(CLOSE_FROM, NEXT_FILE);
        child.add(UMASK, AGENTS_UMASK);
    }

    /** Opens it here, because the child cannot react to a failure. */
    private int open(Path file, int flags) throws IOException {
        int descriptor = OPEN.call(memory.text(file.toString()), flags | O_CLOEXEC, OWNER_ONLY);
        if (descriptor < 0) {
            throw Posix.failure(file.toString());
        }
        opened.add(descriptor);
        return descriptor;
    }

    /** Blanks follow the line, because the child cannot pass its length on. */
    private void record(Path record) throws IOException {
        long line = memory.text(BLANK_LINE);
        child.add(OPEN, memory.text("/proc/self/stat"), O_RDONLY);
        child.add(READ, NEXT_FILE, line, BLANK_LINE.length());
        child.add(CLOSE, NEXT_FILE);
        write(record.toString(), O_CREAT_TRUNC, line, BLANK_LINE.length());
    }

    private void confine(Launch launch) throws IOException {
        var group = launch.environment().get(AgentEnvironment.CGROUP);
        if (group != null) {
            write(group + "/cgroup.procs", 0, memory.text("0"), 1);
        }
        var limits = memory.take(2 * Long.BYTES);
        if (!launch.openFiles().isEmpty() && GET_LIMIT.call(RLIMIT_NOFILE, limits.address()) == 0) {
            limits.buffer().putLong(0,
                    launch.openFiles().equals("unlimited") ? -1 : Long.parseLong(launch.openFiles()));
            child.add(SET_LIMIT, RLIMIT_NOFILE, limits.address());
        }
    }

    private void write(String file, int flags, long bytes, int length) throws IOException {
        child.add(OPEN, memory.text(file), O_WRONLY | flags, ANYONE);
        child.add(WRITE, NEXT_FILE, bytes, length);
        child.add(CLOSE, NEXT_FILE);
    }

    /** A shell takes what the kernel refuses. It runs a plain script, or says why it cannot. */
    private void execute(Launch launch) throws IOException {
        var variables = new ArrayList<String>();
        launch.environment().forEach((name, value) -> variables.add(name + "=" + value));
        long environment = memory.texts(variables);
        var words = new ArrayList<>(List.of(SHELL, "-c", "exec \"$0\" \"$@\""));
        long ofShell = (long) words.size() * Long.BYTES;
        words.addAll(launch.command());
        long arguments = memory.texts(words);
        child.add(CONTROL, PR_SET_PDEATHSIG, 0);
        for (var file : candidates(launch)) {
            child.add(EXECUTE, memory.text(file), arguments + ofShell, environment);
        }
        child.add(EXECUTE, memory.text(SHELL), arguments, environment);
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
}
