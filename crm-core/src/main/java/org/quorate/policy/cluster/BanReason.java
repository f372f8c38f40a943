package org.quorate.policy.cluster;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.state.work.Reason;

/** Finds why a primitive is banned from a node. It prefers other reasons to colocations. */
public final class BanReason {

    private static final String GROUP_MEMBERS = "#group-members";

    private BanReason() {}

    /** Empty if the primitive is not banned. */
    public static Optional<Reason> of(Primitive primitive, Weight weight) {
        return weight.score().isMinusInfinite()
                ? direct(weight).or(() -> parts(weight).findFirst()
                        .map(reason -> plain(primitive, weight.node(), reason)))
                : Optional.empty();
    }

    private static Stream<Reason> parts(Weight weight) {
        return weight.parts().stream().filter(part -> part.score().isMinusInfinite())
                .map(Weight.Part::reason);
    }

    private static Optional<Reason> direct(Weight weight) {
        return parts(weight).filter(reason -> reason.kind() != Reason.Kind.COLOCATION).findFirst();
    }

    /**
     * The colocation of group members is implicit, so there is no constraint to name. The reason names the
     * member that is banned directly.
     */
    private static Reason plain(Primitive primitive, Node node, Reason reason) {
        var with = reason.facts().get("with");
        if (with == null || !GROUP_MEMBERS.equals(reason.facts().get("constraint"))) {
            return reason;
        }
        var group = primitive.parent();
        var first = group.stream().flatMap(parent -> parent.primitives().stream())
                .filter(member -> member != primitive)
                .filter(member -> Optional.ofNullable(member.allowed().get(node))
                        .filter(weight -> weight.score().isMinusInfinite())
                        .flatMap(BanReason::direct).isPresent())
                .map(ScheduledResource::id).findFirst().orElse(with);
        return Reason.of(Reason.Kind.GROUP, "with", first, "group",
                group.map(ScheduledResource::id).orElse("?"));
    }
}
