package org.quorate.codec;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.quorate.model.text.EnumWords;
import org.quorate.state.Fencing;
import org.quorate.state.NodeStatus;
import org.quorate.state.Voter;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeLine;
import org.quorate.status.NodeLine.Contact;
import org.quorate.status.QuorumStatus;
import org.quorate.status.ResourceLine;
import org.quorate.status.Touch;
import org.quorate.status.TransitionStatus;

/** The shape in which {@code GET /v1/status} sends a {@link ClusterStatus}. */
record StatusReply(@JsonUnwrapped ClusterStatus.Source source, Quorum quorum,
        @JsonUnwrapped Deciding deciding,
        @JsonUnwrapped ClusterStatus.Remarks remarks, @JsonUnwrapped Touch touch, List<NodeLine> nodes,
        List<ResourceLine> resources, @UnlessEmpty List<Fencing> fencing) {

    static StatusReply of(ClusterStatus status) {
        var now = status.transition();
        var counts = new Counts(now.id(), now.basedOn(), now.total(), now.done(), now.failed(), now.toCome());
        return new StatusReply(status.source(), Quorum.of(status.quorum()),
                new Deciding(status.quorum().dc(), now.isSettled(), Optional.of(counts), now.pending()),
                status.remarks(), status.touch(), status.nodes(), status.resources(), status.fencings());
    }

    ClusterStatus value() {
        var counts = deciding.transition().orElse(new Counts(0, 0, 0, 0, 0, 0));
        var transition = new TransitionStatus(deciding.isSettled(), counts.id(), counts.basedOn(),
                counts.total(),
                counts.done(), counts.failed(), counts.toCome(), deciding.pending());
        return new ClusterStatus(source, quorum.value(deciding.dc()), transition, remarks, nodes, resources,
                fencing, touch);
    }

    record Deciding(Optional<String> dc, boolean isSettled, Optional<Counts> transition,
            @UnlessEmpty List<TransitionStatus.Pending> pending) {}

    record Counts(long id, long basedOn, long total, long done, long failed, long toCome) {}

    record Quorum(boolean isQuorate, Optional<Instant> lastKnown, Duration leaseRemaining,
            List<QuorumStatus.Vote> voters,
            @UnlessEmpty boolean isPair, @UnlessEmpty boolean isSettling, @UnlessEmpty List<Voter> awaited) {

        static Quorum of(QuorumStatus quorum) {
            return new Quorum(quorum.isQuorate(), quorum.lastKnown(), quorum.leaseRemaining(),
                    quorum.voters(),
                    quorum.isPair(), quorum.isSettling(), quorum.awaited());
        }

        QuorumStatus value(Optional<String> dc) {
            return new QuorumStatus(isQuorate, dc, lastKnown, leaseRemaining, voters, isPair, isSettling,
                    awaited);
        }
    }

    record Node(String node, Optional<NodeStatus.Kind> kind, @JsonUnwrapped Life life, boolean standby,
            boolean maintenance,
            @UnlessEmpty SortedMap<String, String> attributes,
            @JsonProperty("transient") @UnlessEmpty SortedMap<String, String> transients,
            @JsonUnwrapped Seen seen) {

        static Node of(NodeLine node) {
            var life = node.life();
            return new Node(node.name(), Optional.of(node.kind()),
                    new Life(node.presence(), life.flatMap(NodeLine.Life::since),
                            life.map(NodeLine.Life::incarnation),
                            life.map(NodeLine.Life::version).orElse(""),
                            life.flatMap(NodeLine.Life::isolation)),
                    node.isStandby(), node.isInMaintenance(), node.attributes(), node.transients(),
                    new Seen(node.contact() == Contact.SELF, node.isLastKnown(),
                            node.contact() == Contact.SILENT));
        }

        NodeLine value() {
            return new NodeLine(node, kind.orElse(NodeStatus.Kind.NODE), life.value(), standby, maintenance,
                    attributes, transients, seen.value());
        }
    }

    /** The presence of a node that has never joined is {@link NodeLine#NEVER}. */
    record Life(String presence, Optional<Instant> since, Optional<Long> incarnation,
            @UnlessEmpty String version,
            Optional<NodeStatus.Isolation> isolation) {

        Optional<NodeLine.Life> value() {
            return EnumWords.parse(NodeStatus.Presence.class, presence)
                    .map(known -> new NodeLine.Life(known, since, incarnation.orElse(0L), isolation,
                            version));
        }
    }

    @UnlessEmpty
    record Seen(boolean isSelf, boolean isLastKnown, boolean isSilent) {

        Contact value() {
            var ofOther = isLastKnown ? Contact.HEARD : Contact.AGREED;
            return isSelf ? Contact.SELF : isSilent ? Contact.SILENT : ofOther;
        }
    }
}
