package org.quorate.daemon.settings;

import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.membership.assembly.MemberRole;
import org.quorate.membership.assembly.PeerSettings;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus.Kind;
import org.quorate.state.Voter;

/** The voters and their addresses. They come from the log, or from the settings until the log has them. */
public final class VoterAddresses {

    private final NodeName self;
    private final SortedMap<NodeName, PeerSettings> atSetUp;

    public VoterAddresses(NodeName self, SortedMap<NodeName, PeerSettings> atSetUp) {
        this.self = self;
        this.atSetUp = atSetUp;
    }

    public SortedSet<NodeName> voters(ClusterState state) {
        return state.voters().areKnown() ? state.voters().names() : new TreeSet<>(atSetUp.keySet());
    }

    /** The voters from the settings, each with voter number 1. */
    public List<Voter> atSetUp() {
        return atSetUp.entrySet().stream().map(peer -> new Voter(peer.getKey(), kind(peer.getValue().role()),
                1, peer.getValue().raft().toString(),
                peer.getValue().links().stream().map(HostPort::toString).toList())).toList();
    }

    public static Kind kind(MemberRole role) {
        return switch (role) {
            case NODE -> Kind.NODE;
            case ARBITER -> Kind.ARBITER;
        };
    }

    /** The heartbeat addresses of all voters, including an awaited one, on the links that this daemon has. */
    public SortedMap<NodeName, List<HostPort>> heartbeats(ClusterState state) {
        var places = new TreeMap<NodeName, List<HostPort>>();
        if (!state.voters().areKnown()) {
            atSetUp.forEach((name, peer) -> places.put(name, peer.links()));
        }
        for (var voter : state.voters().all()) {
            places.put(voter.name(), voter.heartbeats().stream().map(HostPort::parse).toList());
        }
        var bound = Objects.requireNonNull(atSetUp.get(self)).links();
        var listed = places.getOrDefault(self, bound);
        if (listed.size() != bound.size()) {
            // The links have changed, and those after a removed one have other numbers now.
            long shared = IntStream.range(0, Math.min(listed.size(), bound.size()))
                    .takeWhile(link -> link == 0 || listed.get(link).equals(bound.get(link))).count();
            places.replaceAll((_, links) -> links.stream().limit(shared).toList());
        }
        return places;
    }
}
