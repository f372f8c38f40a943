package org.quorate.daemon;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.quorate.daemon.enrolment.PortProbe;
import org.quorate.daemon.settings.DaemonSettings;
import org.quorate.executor.isolation.WatchdogDrivers;
import org.quorate.membership.HostPort;
import org.quorate.state.ClusterState;
import org.quorate.state.Voter;

/** What is wrong with this machine, each with its remedy: for {@code crm cluster health}. Thread-safe. */
final class MachineChecks {

    /** The history and two of the largest snapshots. */
    private static final long LEAST_FREE_MIB = 200;
    /** A notice that still holds comes again every 30 s. */
    private static final Duration NOTICE_HOLDS = Duration.ofSeconds(45);

    private final DaemonSettings settings;
    /** The newest notice of each kind. Its figures change, so they are left out of the key. */
    private final Map<String, Map.Entry<Instant, String>> notices = new ConcurrentSkipListMap<>();

    MachineChecks(DaemonSettings settings) {
        this.settings = settings;
    }

    /**
     * Keeps what the heartbeats report, such as clocks that are apart or a wrong key.
     *
     * @param now {@linkplain StampAges#steady steady time}, as for {@link #findings}
     */
    void notice(String text, Instant now) {
        notices.values().removeIf(notice -> isOver(notice.getKey(), now));
        notices.put(text.replaceAll("\\b\\d+ ms", ""), Map.entry(now, text));
    }

    private static boolean isOver(Instant noticed, Instant now) {
        return now.isAfter(noticed.plus(NOTICE_HOLDS));
    }

    /** Blocks for as long as name servers and connections take. */
    List<String> findings(ClusterState state, List<Voter> voters, Instant now) {
        var found = new ArrayList<String>();
        notices.values().stream().filter(notice -> !isOver(notice.getKey(), now))
                .forEach(notice -> found.add(notice.getValue()));

        disk().ifPresent(found::add);
        WatchdogDrivers.OF_THIS_MACHINE.finding(settings.folders().run()).ifPresent(found::add);
        MemoryCheck.finding(Path.of("/proc")).ifPresent(found::add);
        for (var voter : voters) {
            var status = state.nodes().get(voter.name());
            if (!voter.name().equals(settings.node())) {
                reach(voter, status != null && status.isMember()).ifPresent(found::add);
            }
        }
        return found;
    }

    private Optional<String> disk() {
        var data = settings.folders().data();
        long free = data.toFile().getUsableSpace() >> 20;
        return Optional.of(data + " has " + free + " MiB free, and the log stops on a full disk; free "
                + LEAST_FREE_MIB + " MiB").filter(_ -> free < LEAST_FREE_MIB);
    }

    private static Optional<String> reach(Voter voter, boolean isMember) {
        var unknown = Stream.concat(Stream.of(voter.log()), voter.heartbeats().stream()).map(HostPort::parse)
                .filter(place -> new InetSocketAddress(place.host(), place.port()).isUnresolved())
                .findFirst();
        if (unknown.isPresent()) {
            return unknown.map(place -> "the name " + place.host() + " of " + voter.name()
                    + " does not resolve; add it to /etc/hosts");
        }
        return Optional.of("it does not reach " + voter.name() + " at " + voter.log() + " (TCP); open that "
                + "port")
                .filter(_ -> isMember && !PortProbe.accepts(HostPort.parse(voter.log())));
    }
}
