package org.quorate.executor.linux;

import java.io.File;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.membership.libc.LibcFunction;

/** Finds the local servers that another process is connected to, with pidfd_getfd(2) (Linux 5.6). */
public final class UnixPeers {

    private static final long SYS_PIDFD_OPEN = 434;
    private static final long SYS_PIDFD_GETFD = 438;
    private static final int AF_UNIX = 1;
    private static final int SOL_SOCKET = 1;
    private static final int SO_ACCEPTCONN = 30;
    private static final int SO_PEERCRED = System.getProperty("os.arch", "").startsWith("ppc") ? 21 : 17;
    /** Room for a sockaddr_un and a zero after it. */
    private static final int ANSWER_BYTES = 128;
    /** A process with more open files than this is no mere client. */
    private static final int MOST_FILES = 64;

    private static final LibcFunction SYSCALL = LibcFunction.named("syscall");
    private static final LibcFunction GET_OPTION = LibcFunction.named("getsockopt");
    private static final LibcFunction GET_PEER = LibcFunction.named("getpeername");

    private UnixPeers() {}

    /**
     * The other end of a connection.
     *
     * @param pid the process that began to listen; 0 if it is not visible here
     * @param path empty for a socket without a file
     */
    public record Server(long pid, String path) {}

    /** None for a process that listens itself, and none if the kernel does not tell. */
    public static List<Server> ofClient(long pid) {
        var files = new File("/proc/" + pid + "/fd").listFiles();
        if (files == null || files.length > MOST_FILES) {
            return List.of();
        }
        int process = SYSCALL.call(SYS_PIDFD_OPEN, pid, 0L);
        var sockets = Stream.of(files).filter(UnixPeers::isSocket)
                .map(file -> SYSCALL.call(SYS_PIDFD_GETFD, process, Long.parseLong(file.getName()), 0L))
                .filter(copy -> copy >= 0).toList();
        try (var arena = Arena.ofConfined()) {
            var servers = new ArrayList<Server>();
            for (int socket : sockets) {
                if (option(arena, socket, SO_ACCEPTCONN) != 0) {
                    return List.of();
                }
                var address = arena.allocate(ANSWER_BYTES, 8);
                if (GET_PEER.call(socket, address.address(), length(arena).address()) == 0
                        && address.get(ValueLayout.JAVA_SHORT, 0) == AF_UNIX) {
                    servers.add(new Server(option(arena, socket, SO_PEERCRED), address.getString(2)));
                }
            }
            return List.copyOf(servers);
        } finally {
            sockets.forEach(Posix::close);
            Posix.close(process);
        }
    }

    private static boolean isSocket(File descriptor) {
        try {
            return Files.readSymbolicLink(descriptor.toPath()).toString().startsWith("socket:");
        } catch (IOException e) {
            return false;
        }
    }

    /** The first int of the option's value; 0 if there is none. */
    private static int option(Arena arena, int socket, int name) {
        var value = arena.allocate(ANSWER_BYTES, 8);
        return GET_OPTION.call(socket, SOL_SOCKET, name, value.address(), length(arena).address()) == 0
                ? value.get(ValueLayout.JAVA_INT, 0)
                : 0;
    }

    private static MemorySegment length(Arena arena) {
        return arena.allocateFrom(ValueLayout.JAVA_INT, ANSWER_BYTES - 1);
    }
}
