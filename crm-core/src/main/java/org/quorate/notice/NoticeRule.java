package org.quorate.notice;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.decision.Inquiries;
import org.quorate.decision.Scheduler;
import org.quorate.decision.fencing.FenceOrders;
import org.quorate.decision.rehearsal.StandbyCost;
import org.quorate.membership.NodeName;
import org.quorate.model.text.Durations;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.Freezes;
import org.quorate.state.ownership.Graces;
import org.quorate.state.ownership.Maintenance;
import org.quorate.state.ownership.Owners;
import org.quorate.state.ownership.TermsChanges;
import org.quorate.state.ownership.Witnesses;
import org.quorate.transition.Readiness;

/**
 * The next step of a member, from its notices and the agreed state alone (docs/operate/clouds.md).
 *
 * @param notices all that are announced for its machine
 */
public record NoticeRule(ClusterState state, NodeName self, List<Notice> notices, Instant now) {

    /** Azure's documented limit. The length in a notice is only an estimate. */
    private static final Duration USUAL_FREEZE = Duration.ofSeconds(30);
    /** The time that a node gets to rejoin after a freeze. */
    private static final Duration REJOINING = Duration.ofSeconds(10);
    /** Azure's usual warning. A failing host can be announced seven days ahead. */
    private static final Duration NEAR = Duration.ofMinutes(15);
    private static final String STANDBY = "standby";

    /** The command that lengthens or shortens the graces; empty if they are right. */
    public Optional<Command> graceChange() {
        return Freezes.arePossible(state) && !Freezes.grace(state, self).equals(wantedGrace())
                ? Optional.of(new Command.FreezeAnnounced(self, state.incarnation(self), wantedGrace(), now))
                : Optional.empty();
    }

    private Duration wantedGrace() {
        return notices.stream().filter(this::mayFreeze)
                .map(notice -> Durations.longer(notice.length(), USUAL_FREEZE).plus(REJOINING))
                .map(Graces::withinLimits).reduce(Duration.ZERO, Durations::longer);
    }

    /** A drained node has nothing that the grace could save. */
    private boolean mayFreeze(Notice notice) {
        return switch (notice.kind()) {
            case FREEZE -> true;
            case REBOOT -> isNear(notice) && !isDrained();
            case REMOVAL -> false;
        };
    }

    private boolean isNear(Notice notice) {
        return notice.hasBegun() || !now.plus(NEAR).isBefore(notice.notBefore());
    }

    /** The transient attributes to set for the next stage of a drain. An empty value removes one. */
    public SortedMap<String, String> drainChange() {
        var present = Drain.of(own());
        var next = nextStage(present);
        var changes = new TreeMap<String, String>();
        if (next != present) {
            changes.put(Drain.ATTRIBUTE, next.word());
            if (next == Drain.BEGUN || present == Drain.BEGUN) {
                changes.put(STANDBY, next == Drain.BEGUN ? "on" : "");
            }
        }
        return changes;
    }

    private Drain nextStage(Drain present) {
        if (endings().findAny().isEmpty()) {
            return Drain.NONE;
        }
        return switch (present) {
            case NONE -> Drain.ANNOUNCED;
            case ANNOUNCED ->
                !isInStandby() && hasItsTurn() && !Maintenance.shields(state, self, now) && isAtRest()
                        && !costsAService() ? Drain.BEGUN : present;
            case BEGUN -> !isInStandby() || (isAtRest() && costsAService()) ? Drain.GIVEN_UP : present;
            case GIVEN_UP -> present;
        };
    }

    /** What may run only here ends with the reboot anyway. It is not stopped long before that, though. */
    private boolean costsAService() {
        boolean isImminent = endings()
                .anyMatch(notice -> notice.mayBeApproved() || notice.hasBegun());
        var places = new Inquiries(state, state.configuration(), now);
        return StandbyCost.of(state, self, now).stream()
                .anyMatch(service -> !isImminent || !places.confines(service, self));
    }

    /** The events that may begin now. Ask only when there is no change to make. */
    public List<Notice> ready() {
        return notices.stream().filter(notice -> notice.mayBeApproved() && hasItsTurn() && isAtRest()
                && !Maintenance.shields(state, self, now)
                && (notice.kind() == Notice.Kind.FREEZE ? hasItsGrace() : isDrained())).toList();
    }

    /** The node's guardian, and its watchdog under a witness, must have the longer times too. */
    private boolean hasItsGrace() {
        return Freezes.grace(state, self).equals(wantedGrace())
                && TermsChanges.unconfirmed(state, self).isEmpty()
                && Witnesses.standing(state, self).terms().stream()
                        .allMatch(terms -> terms.patience().compareTo(wantedGrace()) > 0);
    }

    private boolean isDrained() {
        return isInStandby() && !Owners.has(state, self)
                && state.resources().values().stream()
                        .noneMatch(resource -> resource.on(self).activity().mayRun());
    }

    /** Whether all other voters are there, and none has a notice of its own. */
    private boolean hasItsTurn() {
        return state.voters().awaited().isEmpty() && state.nodes().entrySet().stream()
                .filter(node -> !node.getKey().equals(self) && state.voters().allow(node.getKey()))
                .allMatch(node -> node.getValue().presence() == NodeStatus.Presence.MEMBER
                        && Drain.of(node.getValue()) == Drain.NONE
                        && Freezes.grace(state, node.getKey()).isZero());
    }

    private boolean isAtRest() {
        return Readiness.isComplete(state.progress()) && !Scheduler.schedule(state, now).isNeeded(state);
    }

    private boolean isInStandby() {
        return FenceOrders.facts(state, self).isOn(STANDBY);
    }

    /** The events to drain for. One that the node cannot hurry would keep it in standby until its time. */
    private Stream<Notice> endings() {
        return notices.stream().filter(
                notice -> notice.kind() != Notice.Kind.FREEZE && (notice.mayBeApproved() || isNear(notice)));
    }

    private NodeStatus own() {
        return Objects.requireNonNull(state.nodes().get(self));
    }
}
