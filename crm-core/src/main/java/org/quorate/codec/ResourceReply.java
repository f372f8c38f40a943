package org.quorate.codec;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.model.Role;
import org.quorate.state.OpRecord;
import org.quorate.status.ResourceLine;
import org.quorate.status.ResourceLine.Asked;
import org.quorate.status.ResourceLine.Health;
import org.quorate.status.Troubles;

/** The shape in which a status sends a {@link ResourceLine}. The field that has the id tells the kind. */
@UnlessEmpty
record ResourceReply(@JsonUnwrapped AsPrimitive asPrimitive, @JsonUnwrapped AsContainer asContainer,
        String in,
        List<ResourceLine.Place> running, @JsonUnwrapped Troubles troubles, String pending,
        List<Asked> requests) {

    @UnlessEmpty
    record AsPrimitive(String primitive, String agent, Optional<String> targetRole, Optional<Boolean> managed,
            Optional<Boolean> maintenance, boolean isOrphan) {}

    @UnlessEmpty
    record AsContainer(String group, Optional<List<String>> members, @JsonProperty("clone") String cloned,
            String member,
            Optional<Boolean> promotable) {}

    static ResourceReply of(ResourceLine line) {
        var id = line.id();
        var asPrimitive = line
                .shape() instanceof ResourceLine.Primitive(var agent, var role, var managed, var resting)
                        ? new AsPrimitive(id, agent, Optional.of(role), Optional.of(managed),
                                Optional.of(resting), false)
                        : new AsPrimitive(line.isPrimitive() ? id : "", "", Optional.empty(),
                                Optional.empty(), Optional.empty(), line.isPrimitive());
        var asContainer = switch (line.shape()) {
            case ResourceLine.Group(var members) ->
                new AsContainer(id, Optional.of(members), "", "", Optional.empty());
            case ResourceLine.Clone(var member, var isPromotable) ->
                new AsContainer("", Optional.empty(), id, member, Optional.of(isPromotable));
            case ResourceLine.Primitive _,ResourceLine.Orphan _ ->
                new AsContainer("", Optional.empty(), "", "", Optional.empty());
        };
        return new ResourceReply(asPrimitive, asContainer, line.container(), line.running(), line.troubles(),
                line.pending(), line.requests());
    }

    ResourceLine value() {
        if (!asContainer.group().isEmpty()) {
            return line(asContainer.group(), new ResourceLine.Group(asContainer.members().orElse(List.of())));
        }
        if (!asContainer.cloned().isEmpty()) {
            return line(asContainer.cloned(),
                    new ResourceLine.Clone(asContainer.member(), asContainer.promotable().orElse(false)));
        }
        return line(asPrimitive.primitive(), asPrimitive.isOrphan()
                ? new ResourceLine.Orphan()
                : new ResourceLine.Primitive(asPrimitive.agent(), asPrimitive.targetRole().orElse("Started"),
                        asPrimitive.managed().orElse(true), asPrimitive.maintenance().orElse(false)));
    }

    private ResourceLine line(String id, ResourceLine.Shape shape) {
        return new ResourceLine(id, shape, in, running, troubles, pending, requests);
    }

    @UnlessEmpty
    record Place(String node, Role role, boolean isFailing, boolean stopFailed, Optional<Instant> since,
            boolean isLastKnown) {

        static Place of(ResourceLine.Place place) {
            return new Place(place.node(), place.role(), place.health() == Health.FAILING,
                    place.health() == Health.STOP_FAILED, place.since(), place.isLastKnown());
        }

        ResourceLine.Place value() {
            var health = isFailing ? Health.FAILING : Health.SOUND;
            return new ResourceLine.Place(node, role, stopFailed ? Health.STOP_FAILED : health, since,
                    isLastKnown);
        }
    }

    record Failure(String node, String operation, Optional<Integer> exit, Optional<OpRecord.Status> status,
            Optional<String> why, Optional<Instant> at, long count, boolean blocks) {

        static Failure of(Troubles.Failure failure) {
            var last = failure.last();
            return new Failure(failure.node(), failure.operation(), last.map(Troubles.Last::exit),
                    last.map(Troubles.Last::status),
                    last.map(Troubles.Last::why), last.map(Troubles.Last::at), failure.count(),
                    failure.blocks());
        }

        Troubles.Failure value() {
            var last = status.map(ending -> new Troubles.Last(exit.orElse(0), ending, why.orElse(""),
                    at.orElse(Instant.EPOCH)));
            return new Troubles.Failure(node, operation, last, count, blocks);
        }
    }

    /** One of the first four fields is there, and tells the kind. */
    @UnlessEmpty
    record Request(String move, String stay, String lock, boolean restart, Optional<Instant> until) {

        static Request of(Asked asked) {
            Function<Asked.Kind, String> nodeIf = kind -> asked.kind() == kind ? asked.node() : "";
            return new Request(nodeIf.apply(Asked.Kind.MOVE), nodeIf.apply(Asked.Kind.STAY),
                    nodeIf.apply(Asked.Kind.LOCK),
                    asked.kind() == Asked.Kind.RESTART, asked.until());
        }

        Asked value() {
            var atNode = !move.isEmpty()
                    ? Asked.Kind.MOVE
                    : !stay.isEmpty() ? Asked.Kind.STAY : Asked.Kind.LOCK;
            return new Asked(restart ? Asked.Kind.RESTART : atNode, move + stay + lock, until);
        }
    }
}
