package org.quorate.simulation.world;

import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.dc.VoterDuty;
import org.quorate.membership.HostPort;
import org.quorate.membership.Leadership;
import org.quorate.membership.LogPeer;
import org.quorate.membership.NodeName;
import org.quorate.membership.lease.HeartbeatState;

/** Completes a change of voters while its daemon leads the log, as the real daemon does. */
final class SimulatedVoterKeeper {

    private static final long LOOK_EVERY = 100_000_000L;
    private static final long LIMIT = 3_000_000_000L;

    private final SimulatedDaemon daemon;
    private boolean working;

    SimulatedVoterKeeper(SimulatedDaemon daemon) {
        this.daemon = daemon;
    }

    /** Starts working if a voter change is incomplete. */
    void look() {
        if (!working && isNeeded()) {
            working = true;
            daemon.life().in(LOOK_EVERY, this::step);
        }
    }

    private boolean isNeeded() {
        var voters = daemon.state().voters();
        return voters.areKnown() && daemon.log().leadership() instanceof Leadership.Leads
                && VoterDuty.isOpen(voters, peers(daemon.log().peers()));
    }

    private void step() {
        working = false;
        if (!isNeeded()) {
            return;
        }
        var heartbeats = daemon.heartbeats().state();
        var seen = new VoterDuty.Seen(daemon.machine().world().seams().votersSettled(daemon, heartbeats),
                heartbeats.votersAnswering(daemon.boot()), heard(heartbeats));
        var duty = VoterDuty.next(daemon.state().voters(), peers(daemon.log().peers()), seen, daemon.wall());
        switch (duty) {
            case VoterDuty.Nothing _,VoterDuty.Waits _ -> look();
            case VoterDuty.Propose(var command) -> {
                working = true;
                daemon.submit(command, LIMIT, _ -> {
                    working = false;
                    look();
                });
            }
            case VoterDuty.ChangePeers(var from, var to) -> {
                daemon.machine().world().trace().add(daemon.machine(),
                        () -> "replicas " + from + " -> " + to);
                daemon.log().replication().changePeers(numbers(from), numbers(to));
                look();
            }
        }
    }

    /** No simulated node has a rival, because no operator lies. */
    private SortedSet<NodeName> heard(HeartbeatState heartbeats) {
        var heard = new TreeMap<>(heartbeats.view(daemon.boot()).heard());
        heard.values().removeIf(age -> age.compareTo(daemon.standings().timings().failureDetection()) > 0);
        return heard.navigableKeySet();
    }

    /** The log address of a simulated voter. */
    static String place(NodeName name) {
        return name + ":7000";
    }

    private static SortedSet<LogPeer> peers(SortedMap<NodeName, Integer> numbers) {
        var peers = new TreeSet<LogPeer>();
        numbers.forEach((name, number) -> peers
                .add(new LogPeer(name, number, HostPort.parse(place(name)))));
        return peers;
    }

    private static SortedMap<NodeName, Integer> numbers(SortedSet<LogPeer> peers) {
        var numbers = new TreeMap<NodeName, Integer>();
        peers.forEach(peer -> numbers.put(peer.node(), peer.number()));
        return numbers;
    }
}
