package org.quorate.daemon.enrolment;

import java.util.List;
import java.util.Optional;
import org.quorate.codec.JsonAt;
import org.quorate.membership.NodeName;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.Voter;
import org.quorate.state.VoterChange;
import org.quorate.state.Voters;
import org.quorate.state.ownership.Pairs;

/**
 * A machine that wants to join, and what its coming changes.
 *
 * @param formerly the voter that it has been, if it changes its name or address
 */
record Applicant(VoterChange.Add place, Optional<NodeName> formerly) {

    /** The node attribute that holds the old name until the configuration has the new one. */
    private static final String RENAMED_FROM = "quorate-renamed-from";

    static Applicant of(JsonAt request) {
        return new Applicant(
                new VoterChange.Add(request.field("node").as(NodeName::new),
                        request.field("kind").word(NodeStatus.Kind.class), request.text("log"),
                        request.list("heartbeats", JsonAt::text)),
                request.maybe("formerly").map(name -> name.as(NodeName::new)));
    }

    NodeName name() {
        return place.voter();
    }

    /** The voter whose place it takes: its former self, or one that is awaited under its name. */
    Optional<Voter> predecessor(Voters voters) {
        return voters.all().stream().filter(voter -> formerly.equals(Optional.of(voter.name()))).findFirst()
                .or(() -> voters.awaited(name()));
    }

    VoterChange change(Voters voters) {
        return predecessor(voters)
                .<VoterChange>map(voter -> new VoterChange.Replace(voter.name(), name(), place.log(),
                        place.heartbeats()))
                .orElse(place);
    }

    /** Whether another change of the voters, or the end of its pair, must come first. */
    boolean mustWait(ClusterState state, Voters voters) {
        var before = predecessor(voters);
        if (before.filter(voters.awaited()::contains).isPresent()) {
            return false;
        }
        return !voters.haveSettled() || !voters.awaited().isEmpty()
                || (before.isPresent() && Pairs.isPair(state));
    }

    /** Keeps a renamed node idle: the bans and fence devices of its old name do not apply to it yet. */
    List<ConfigurationEdit> holding() {
        return formerly.filter(old -> !old.equals(name()) && place.kind() == NodeStatus.Kind.NODE)
                .map(old -> List.<ConfigurationEdit>of(
                        new ConfigurationEdit.SetNodeAttribute(name(), "standby", "on"),
                        new ConfigurationEdit.SetNodeAttribute(name(), RENAMED_FROM, old.value())))
                .orElse(List.of());
    }
}
