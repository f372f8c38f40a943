package org.quorate.executor.isolation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.executor.linux.ProcessTable.Stat;
import org.quorate.executor.linux.UnixPeers;

/** Recognizes a service whose real work another program runs, or would start again after a kill. */
final class OtherSupervisors {

    private static final Set<String> ENGINE_CLIENTS = Set.of("docker", "docker-compose", "podman",
            "podman-compose", "nerdctl", "ctr", "crictl", "kubectl", "lxc", "incus", "machinectl");
    /** A script that only asks, as with {@code docker ps}, has started nothing. */
    private static final Set<String> STARTING_WORDS = Set.of("run", "start", "up", "exec", "attach", "shell");
    private static final Set<String> STARTERS = Set.of("systemd-run", "conmon", "lxc-start");
    private static final Pattern ENGINE_SOCKET = Pattern.compile(".*/(docker|podman|containerd|crio)\\.sock");
    /** As the kernel names them, in 15 characters at most. */
    private static final Set<String> SUPERVISORS = Set.of("runsv", "s6-supervise", "supervise", "supervisord",
            "supervise-daemo", "containerd-shim", "conmon");
    /** With -N, ssh only forwards ports, and that ends with it. */
    private static final Pattern NO_COMMAND = Pattern.compile("-[46AaCfGgKkMnqsTtVvXxYy]*N.*");
    /** The limit of a service's processes that are examined. A client has few. */
    private static final int MOST = 64;

    private OtherSupervisors() {}

    /** One of the held processes that has another program run the service. */
    static Optional<Stat> clientAmong(List<Stat> held, List<Stat> leaders) {
        var own = held.stream().map(Stat::pid).collect(Collectors.toSet());
        return Stream.concat(leaders.stream().filter(OtherSupervisors::runsARemoteCommand),
                held.stream().limit(MOST).filter(one -> isKnownClient(one) || isServed(one, own)))
                .findFirst();
    }

    private static boolean runsARemoteCommand(Stat process) {
        return ProcessTable.name(process.pid()).equals("ssh")
                && ProcessTable.arguments(process.pid()).stream().noneMatch(NO_COMMAND.asMatchPredicate());
    }

    private static boolean isKnownClient(Stat process) {
        var name = ProcessTable.name(process.pid());
        return STARTERS.contains(name) || (ENGINE_CLIENTS.contains(name)
                && ProcessTable.arguments(process.pid()).stream().anyMatch(STARTING_WORDS::contains));
    }

    /** Systemd listens for many servers, and is the ancestor of everything, so its children prove nothing. */
    private static boolean isServed(Stat client, Set<Long> own) {
        return UnixPeers.ofClient(client.pid()).stream().filter(server -> !own.contains(server.pid()))
                .anyMatch(server -> ENGINE_SOCKET.matcher(server.path()).matches()
                        || (server.pid() > 1 && !ProcessTable.name(server.pid()).equals("systemd")
                                && hasStartedAProgram(server.pid(), client, own)));
    }

    /** A database forks for each client too, but runs no other program. */
    private static boolean hasStartedAProgram(long server, Stat client, Set<Long> own) {
        var younger = ProcessTable.children(server).flatMap(child -> ProcessTable.stat(child).stream())
                .filter(child -> child.startTicks() >= client.startTicks()).map(Stat::pid).toList();
        return server != ProcessHandle.current().pid() && ProcessTable.families(younger).orElse(Set.of())
                .stream().anyMatch(pid -> !own.contains(pid) && ProcessTable.hasRunAProgram(pid));
    }

    /** The name of the leader's parent, if that is a supervisor. */
    static Optional<String> above(Stat leader) {
        return Optional.of(ProcessTable.name(leader.parent())).filter(SUPERVISORS::contains);
    }
}
