package org.quorate.simulation.world;

import java.util.Set;
import java.util.SortedMap;
import org.quorate.membership.NodeName;
import org.quorate.state.Command;

/** An entry of the simulated log. */
public record Entry(long term, Content content) {

    /** The payload of an entry. */
    public sealed interface Content {}

    /** The first entry of a leader's term. */
    record Opening(NodeName leader) implements Content {}

    /** The proof that a voter has caught up in this life. */
    record Token(Call call) implements Content {}

    /**
     * The replicas and their numbers. It takes effect as soon as it is written.
     *
     * @param former the replicas before it, which a newcomer learns only from this entry
     */
    record Peers(SortedMap<NodeName, Integer> peers, Set<NodeName> former) implements Content {}

    public record Ordered(Call call, Command command) implements Content {}

    /** Identifies one submission across forwarding and retries. */
    record Call(NodeName by, int life, long number) {}
}
