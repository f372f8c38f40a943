package org.quorate.executor;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import org.quorate.membership.libc.LibcFunction;

/** Starts a session with glibc's posix_spawn(3). Java would need two helper programs for that. */
final class PosixSpawn {

    private static final LibcFunction SPAWN = LibcFunction.named("posix_spawn");
    private static final LibcFunction NEW_ACTIONS = LibcFunction.named("posix_spawn_file_actions_init");
    private static final LibcFunction FREE_ACTIONS = LibcFunction.named("posix_spawn_file_actions_destroy");
    private static final LibcFunction OPEN = LibcFunction.named("posix_spawn_file_actions_addopen");
    private static final LibcFunction ENTER = LibcFunction.named("posix_spawn_file_actions_addchdir_np");
    private static final LibcFunction CLOSE_FROM = LibcFunction
            .named("posix_spawn_file_actions_addclosefrom_np");
    private static final LibcFunction NEW_ATTRIBUTES = LibcFunction.named("posix_spawnattr_init");
    private static final LibcFunction SET_FLAGS = LibcFunction.named("posix_spawnattr_setflags");
    private static final LibcFunction WAIT = LibcFunction.named("waitpid");
    private static final LibcFunction ERROR_TEXT = LibcFunction.named("__xpg_strerror_r");

    /** More than either opaque structure, or an error's text, takes. */
    private static final int BUFFER_BYTES = 512;
    private static final int O_RDONLY = 0;
    private static final int O_WRONLY_APPEND = 0x1 | 0x400;
    /** New attributes have an empty mask, so no signal stays blocked. */
    private static final int SETSID_SETSIGMASK = 0x80 | 0x08;
    private static final int SIGCHLD = 17;
    private static final int SIG_DFL = 0;
    private static final int SIGNAL_BITS = 0x7f;
    private static final int BY_SIGNAL = 128;
    private static final int MOST_INTERRUPTIONS = 1000;

    static {
        // If the daemon's parent ignored this signal, the kernel would discard each exit status.
        var _ = LibcFunction.named("signal").call(SIGCHLD, SIG_DFL);
    }

    private PosixSpawn() {}

    /** Returns the pid, which the caller must {@link #reap}. */
    static int start(SessionLeader.Launch launch) throws IOException {
        var variables = new ArrayList<String>();
        launch.environment().forEach((name, value) -> variables.add(name + "=" + value));
        try (var arena = Arena.ofConfined()) {
            long attributes = arena.allocate(BUFFER_BYTES, Long.BYTES).address();
            long actions = arena.allocate(BUFFER_BYTES, Long.BYTES).address();
            var pid = arena.allocate(ValueLayout.JAVA_INT);
            check(NEW_ATTRIBUTES.call(attributes), arena);
            check(SET_FLAGS.call(attributes, SETSID_SETSIGMASK), arena);
            check(NEW_ACTIONS.call(actions), arena);
            try {
                check(OPEN.call(actions, 0, text("/dev/null", arena), O_RDONLY), arena);
                check(OPEN.call(actions, 1, text(launch.out().toString(), arena), O_WRONLY_APPEND), arena);
                check(OPEN.call(actions, 2, text(launch.error().toString(), arena), O_WRONLY_APPEND), arena);
                check(CLOSE_FROM.call(actions, 3), arena);
                check(ENTER.call(actions, text(launch.folder().toString(), arena)), arena);
                check(SPAWN.call(pid.address(), text(launch.command().getFirst(), arena), actions, attributes,
                        texts(launch.command(), arena), texts(variables, arena)), arena);
            } catch (IOException e) {
                throw new IOException("in " + launch.folder() + ": " + e.getMessage(), e);
            } finally {
                var _ = FREE_ACTIONS.call(actions);
            }
            return pid.get(ValueLayout.JAVA_INT, 0);
        }
    }

    private static long text(String text, Arena arena) throws IOException {
        if (text.indexOf(0) >= 0) {
            throw new IOException("an argument or a variable has a NUL character");
        }
        return arena.allocateFrom(text).address();
    }

    private static long texts(List<String> texts, Arena arena) throws IOException {
        var addresses = new long[texts.size() + 1];
        for (int i = 0; i < texts.size(); i++) {
            addresses[i] = text(texts.get(i), arena);
        }
        return arena.allocateFrom(ValueLayout.JAVA_LONG, addresses).address();
    }

    private static void check(int error, Arena arena) throws IOException {
        if (error != 0) {
            var text = arena.allocate(BUFFER_BYTES);
            var _ = ERROR_TEXT.call(error, text.address(), BUFFER_BYTES);
            throw new IOException(text.getString(0));
        }
    }

    /** Blocks its platform thread until the child has ended. */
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
