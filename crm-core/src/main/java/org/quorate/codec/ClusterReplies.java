package org.quorate.codec;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.quorate.codec.ChangeReplies.Committed;
import org.quorate.membership.NodeName;
import org.quorate.model.Problem;
import org.quorate.state.Access.Right;
import org.quorate.state.Voter;

/** The replies of the calls about daemons, voters, keys, the witness and access. */
public interface ClusterReplies {

    /** How far a stop or restart of the daemon has come. */
    enum DepartureEnd {
        LEFT, LEAVING, STAYS
    }

    /** Of a stop or restart of the daemon. */
    record Departed(DepartureEnd ended, List<String> says) {}

    /** Of a command that another node's shell has run. It is empty if that daemon has ended first. */
    record RemoteOutput(Optional<Integer> exit, Optional<String> out, Optional<String> error) {

        public static final RemoteOutput NONE = new RemoteOutput(Optional.empty(), Optional.empty(),
                Optional.empty());

        public static RemoteOutput of(int exit, String out, String error) {
            return new RemoteOutput(Optional.of(exit), Optional.of(out), Optional.of(error));
        }
    }

    /** The problems of the members' machines. */
    record MachineWarnings(List<Problem> warnings) {}

    /** Of a change of the links: how many there are now. */
    record LinksChanged(int links, boolean needsRestart) {}

    /** Of a change of the voters. */
    record VotersChanged(@JsonUnwrapped Committed committed, boolean needsToken,
            @UnlessEmpty List<Voter> awaited) {}

    /** What to paste on a machine that is to join. */
    record JoinLine(String host, String token, Instant until, @UnlessEmpty boolean isArbiter) {}

    /** Of a change of the keys. */
    record KeysRotated(int generation, int sealed, List<NodeName> restricted, List<String> open) {}

    /** What forcing the quorum would do, or how the other voters return after it. */
    record QuorumForced(boolean isForced, List<String> says) {}

    /** The witness. A cluster without one sends only the last field. */
    record WitnessShown(Optional<String> resource, Optional<String> place,
            @UnlessEmpty List<WitnessedNode> nodes, boolean isQuorate) {}

    /** A node before the witness. The times are those of its terms, if it has any. */
    record WitnessedNode(String node, boolean isOnline, boolean submitted, @UnlessEmpty String trouble,
            @InMillis Optional<Duration> fencedAfter, @InMillis Optional<Duration> outlasts) {}

    /** Of the removal of the witness, with the nodes that have not withdrawn yet. */
    record WitnessRemoved(boolean isUnnecessary, List<NodeName> submitted) {}

    /** Whether the ACLs have an effect. */
    enum AclState {
        ENFORCED, UNCONFIRMED, OFF
    }

    /** Of {@code GET /v1/access}. */
    record AccessList(AclState acl, List<ListedToken> tokens, Optional<String> certificate) {}

    /** A token, without its secret. */
    record ListedToken(String name, Right right, String by, Instant at, Optional<Instant> until) {}

    /** A new token, which is shown only here. */
    record TokenGranted(@JsonUnwrapped Committed committed, String token) {}

    /** Of the confirmation of the ACLs. */
    record AclsEnforced(@JsonUnwrapped Committed committed, List<Problem> warnings) {}
}
