package org.quorate.status;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.quorate.model.Role;

/**
 * A primitive, group or clone in the status.
 *
 * @param container its group or clone; empty if it has none
 * @param pending what is being done to it, such as {@code starting on n1}; or empty
 */
public record ResourceLine(String id, Shape shape, String container, List<Place> running, Troubles troubles,
        String pending, List<Asked> requests) {

    /** What is configured under the id. */
    public sealed interface Shape {}

    public record Primitive(String agent, String targetRole, boolean isManaged, boolean isInMaintenance)
            implements
                Shape {}

    public record Group(List<String> members) implements Shape {}

    public record Clone(String member, boolean isPromotable) implements Shape {}

    /** A primitive that may still run, and is no longer configured. */
    public record Orphan() implements Shape {}

    /** Where a primitive runs, or may run after a failure. */
    public record Place(String node, Role role, Health health, Optional<Instant> since,
            boolean isLastKnown) {}

    /** The state of one instance. */
    public enum Health {
        SOUND, FAILING, STOP_FAILED
    }

    /** An operator's request. A restart names no node, and only a move has an end. */
    public record Asked(Kind kind, String node, Optional<Instant> until) {

        /** What is asked for. */
        public enum Kind {
            MOVE, STAY, LOCK, RESTART
        }
    }

    public boolean isPrimitive() {
        return shape instanceof Primitive || shape instanceof Orphan;
    }

    public Optional<String> agent() {
        return shape instanceof Primitive primitive ? Optional.of(primitive.agent()) : Optional.empty();
    }

    public boolean isStopWanted() {
        return shape instanceof Primitive primitive
                && Role.parse(primitive.targetRole()).orElse(Role.STARTED) == Role.STOPPED;
    }

    public boolean isUnmanaged() {
        return shape instanceof Primitive primitive && !primitive.isManaged();
    }

    public boolean isInMaintenance() {
        return shape instanceof Primitive primitive && primitive.isInMaintenance();
    }

    public List<String> nodes() {
        return running.stream().map(Place::node).toList();
    }

    public boolean isFailing() {
        return running.stream().anyMatch(place -> place.health() != Health.SOUND);
    }

    /** Whether a primitive runs without failing, or rests as it should. */
    public boolean isSound() {
        return running.isEmpty() ? isStopWanted() : !isFailing();
    }
}
