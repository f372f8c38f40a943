package org.quorate.pair;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.membership.NodeName;
import org.quorate.state.Voter;
import org.quorate.state.Warrant;

/**
 * What {@code crm cluster force-quorum} would do on this node.
 *
 * @param others the voters that must be off
 * @param refusal why it is not done now
 */
public record ForcedQuorum(Warrant warrant, List<Voter> others, Optional<String> refusal) {

    /** In units of D. A voter that was heard within this time is running. */
    private static final int HEARD_WITHIN = 4;

    public ForcedQuorum {
        others = List.copyOf(others);
    }

    public static ForcedQuorum of(PairInputs inputs, NodeName self, Instant now) {
        return of(WholeLog.asApplied(inputs), inputs, self, now);
    }

    static ForcedQuorum of(WholeLog log, PairInputs inputs, NodeName self, Instant now) {
        var voters = log.last().voters().or(inputs.atSetUp(), Instant.EPOCH).all();
        var confirmed = log.peer(self)
                .filter(peer -> log.isOut(self, peer) || PeerDecision.mayShoot(log, inputs, self));
        // A newcomer to a pair need not be off.
        var others = voters.stream()
                .filter(voter -> confirmed.map(voter.name()::equals).orElse(!voter.name().equals(self)))
                .toList();
        return new ForcedQuorum(confirmed.isPresent() ? Warrant.CONFIRMED : Warrant.FORCED, others,
                refusal(log, inputs, others, voters.size() > others.size(),
                        LoneStart.of(inputs, self, now).isPresent()));
    }

    private static Optional<String> refusal(WholeLog log, PairInputs inputs, List<Voter> others,
            boolean isVoter,
            boolean isLoneStart) {
        var within = inputs.timings().failureDetection().multipliedBy(HEARD_WITHIN);
        var heard = others.stream().map(Voter::name)
                .filter(name -> inputs.view().heard().getOrDefault(name, within).compareTo(within) < 0)
                .map(NodeName::value).collect(Collectors.joining(", "));
        if (!isLoneStart && (inputs.hasLease() || inputs.view().contactAge().compareTo(within) < 0)) {
            return Optional
                    .of("this node hears a majority of the voters, or did a moment ago; there is nothing "
                            + "to force (crm status)");
        }
        if (!heard.isEmpty()) {
            return Optional
                    .of("this node still hears " + heard + ", and all other voters must be off; stop them "
                            + "(crm cluster stop), power them off, and try again");
        }
        return isVoter && !log.last().nodes().isEmpty()
                ? Optional.empty()
                : Optional.of("this node has no copy of the cluster's state; type this on a node that was a "
                        + "member");
    }

    /** Who must stay off and what may be lost, one sentence each. */
    public List<String> consequences() {
        var names = others.stream().map(voter -> voter.name().value()).collect(Collectors.joining(", "));
        var off = names
                + " must be powered off, not paused or cut off: this node takes over all that ran there, "
                + "and two nodes would write to the same data.";
        return warrant == Warrant.CONFIRMED
                ? List.of(off, "No change of the cluster is lost. " + names + " returns by itself when it is "
                        + "started. Data that only its disks have is not here.")
                : List.of(off,
                        "Changes that the cluster made without this node are lost, and so is data that "
                                + "only the others' disks have. If several nodes are left, choose the one "
                                + "that was a member last.",
                        "No daemon may start on " + names
                                + " before 'quorated rejoin' has run there: it could "
                                + "go on with its old state, and start the same resources.");
    }
}
