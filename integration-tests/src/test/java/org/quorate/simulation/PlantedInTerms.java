package org.quorate.simulation;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.quorate.agent.ExitCode;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.model.MetaAttributes;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Durations;
import org.quorate.node.NodeEffect;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.HoldTerms;
import org.quorate.simulation.scenario.SimulatedCib;
import org.quorate.simulation.world.Seams;
import org.quorate.simulation.world.Site;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Guard;
import org.quorate.state.NodeStatus;
import org.quorate.state.OpRecord;
import org.quorate.state.OwnerTerms;
import org.quorate.state.PossibleOwner;
import org.quorate.state.Silence;
import org.quorate.state.Terms;
import org.quorate.state.Wait;
import org.quorate.state.work.ActionId;

/** Planted bugs in the rules for terms and pauses (docs/design/leases.md). Each comment describes the bug. */
final class PlantedInTerms {

    private PlantedInTerms() {}

    static ClusterState changed(ClusterState state, UnaryOperator<PossibleOwner> change) {
        var resources = new TreeMap<>(state.resources());
        resources.replaceAll((_, status) -> status.withOwners(status.owners().stream().map(change).toList()));
        return state.withResources(resources);
    }

    static Applied changed(Applied applied, UnaryOperator<PossibleOwner> change) {
        return new Applied(changed(applied.state(), change), applied.outcome(), applied.weight());
    }

    static PossibleOwner on(PossibleOwner owner, OwnerTerms terms, PossibleOwner.Standing standing) {
        return new PossibleOwner(owner.node(), owner.incarnation(), standing, owner.grant(),
                owner.promotion(),
                owner.instance(), terms);
    }

    /** Changes the terms that an owner obeys, and leaves the others' side as it is. */
    static PossibleOwner obeying(PossibleOwner owner, UnaryOperator<Terms> change) {
        var old = owner.terms();
        var agreement = switch (old.agreement()) {
            case OwnerTerms.Agreement.Offered(var terms, var at) ->
                new OwnerTerms.Agreement.Offered(change.apply(terms), at);
            case OwnerTerms.Agreement.Confirmed(var terms) ->
                new OwnerTerms.Agreement.Confirmed(change.apply(terms));
            default -> old.agreement();
        };
        return on(owner, new OwnerTerms(old.takeoverWait(), old.grace(), old.wasUnbound(), agreement),
                owner.standing());
    }

    static GuardOrders changed(GuardOrders orders, UnaryOperator<Hold> change) {
        var holds = new TreeMap<>(orders.holds());
        holds.replaceAll((_, hold) -> change.apply(hold));
        return new GuardOrders(orders.base(), holds);
    }

    static Hold with(Hold hold, Hold.Offsets offsets) {
        return new Hold(new HoldTerms(hold.guard(), hold.holding(), offsets), hold.stage(), hold.holder());
    }

    /** A lost owner takes a longer grace from the configuration. The claimer has read the shorter one. */
    static final class ObeysTheConfiguration extends Seams {

        @Override
        public MembershipEvent told(Site by, MembershipEvent event) {
            return event instanceof MembershipEvent.DeclaredLost
                    ? new MembershipEvent.Notice("the configuration counts")
                    : event;
        }

        @Override
        public ClusterState shown(Site by, ClusterState state) {
            var known = state.nodes().get(by.name());
            var grace = MetaAttributes.unconditional(state.configuration(), SimulatedCib.DB, "grace")
                    .flatMap(Durations::parse).orElse(Duration.ZERO);
            if (known == null || known.presence() != NodeStatus.Presence.LOST) {
                return state;
            }
            return changed(state.with(by.name(),
                    known.withPresence(NodeStatus.Presence.MEMBER, known.since(), known.changedAt())),
                    owner -> owner.node().equals(by.name())
                            ? obeying(on(owner, owner.terms(), PossibleOwner.Standing.MEMBER),
                                    old -> new Terms(old.guard(), grace, old.stopTime(), old.takeoverWait()))
                            : owner);
        }
    }

    /** The entry that shortens a grace also shortens the takeover, although the owner may not have it. */
    static final class TermsShrinkAtOnce extends Seams {

        @Override
        public Applied apply(ClusterState before, long index, Command command) {
            return changed(super.apply(before, index, command), owner -> owner.terms().newest()
                    .filter(_ -> command instanceof Command.EditConfiguration && !owner.isLost())
                    .map(terms -> on(owner, OwnerTerms.agreed(terms, false), PossibleOwner.Standing.MEMBER))
                    .orElse(owner));
        }
    }

    /** An owner confirms shorter terms a second before its guardian has them. */
    static final class ConfirmedBeforeTheGuardian extends Seams {

        private static final long LATE = 1_000_000_000L;

        private final Map<NodeName, Long> unchangedAt = new HashMap<>();

        @Override
        public NodeEffect wanted(Site by, NodeEffect effect) {
            var old = by.orders().holds().get(SimulatedCib.DB);
            if (!(effect instanceof NodeEffect.Instruct(var orders)) || old == null) {
                return effect;
            }
            if (orders.holds().values().stream()
                    .allMatch(hold -> hold.offsets().guardian() >= old.offsets().guardian())) {
                unchangedAt.put(by.name(), by.boot());
                return effect;
            }
            return by.boot() > unchangedAt.getOrDefault(by.name(), 0L) + LATE
                    ? effect
                    : new NodeEffect.Instruct(changed(orders, hold -> with(hold, old.offsets())));
        }
    }

    /** A confirmation also counts for terms that changed after the state that it names. */
    static final class OutdatedConfirmationCounts extends Seams {

        @Override
        public Applied apply(ClusterState before, long index, Command command) {
            return super.apply(before, index, command instanceof Command.TermsTaken taken
                    ? new Command.TermsTaken(taken.node(), taken.incarnation(), index, taken.unguarded(),
                            taken.at())
                    : command);
        }
    }

    /** A confirmation keeps the longest wait. After one maintenance nothing is taken over any more. */
    static final class TermsNeverShrink extends Seams {

        @Override
        public Applied apply(ClusterState before, long index, Command command) {
            var applied = super.apply(before, index, command);
            var longest = before.resource(SimulatedCib.DB).owners().stream().map(PossibleOwner::takeoverWait)
                    .reduce(Wait::orLonger);
            return command instanceof Command.TermsTaken && longest.isPresent()
                    ? changed(applied,
                            owner -> on(owner, owner.terms().withWait(longest.get()), owner.standing()))
                    : applied;
        }
    }

    /**
     * A restarted daemon extends the deadlines of resources that the log has not given back. They keep
     * running, while the takeover waits only for the old incarnation.
     */
    static final class ReattachedWithoutTheLog extends Seams {

        private static final long GUARDING = Timings.DEFAULT.guarding().toNanos();

        @Override
        public MembershipEvent told(Site by, MembershipEvent event) {
            if (event instanceof MembershipEvent.LeaseHeld(var _, var until, var _)) {
                by.instruct(renewed(by.orders(), until + GUARDING));
            }
            return event;
        }

        @Override
        public NodeEffect wanted(Site by, NodeEffect effect) {
            return switch (effect) {
                case NodeEffect.Instruct(var orders) ->
                    new NodeEffect.Instruct(renewed(orders, by.boot() + GUARDING));
                case NodeEffect.Pause(var resource) when isHeldOver(by, resource) ->
                    new NodeEffect.Say("runs on");
                case NodeEffect.Isolate isolate when isolate.resources().stream()
                        .anyMatch(id -> isHeldOver(by, id)) ->
                    new NodeEffect.Say("runs on");
                default -> effect;
            };
        }

        private static boolean isHeldOver(Site by, ResourceId resource) {
            var hold = by.orders().holds().get(resource);
            return by.lifeNumber() > 1 && hold != null && hold.isHeldOver();
        }

        private static GuardOrders renewed(GuardOrders orders, long anchor) {
            var holds = new TreeMap<>(orders.holds());
            holds.replaceAll((_, hold) -> hold.isHeldOver()
                    ? capped(hold, Math.max(hold.cap(), anchor))
                    : hold);
            return new GuardOrders(orders.base(), holds);
        }
    }

    /** A lost node asks for what it holds with its join, before it has the new lease. */
    static final class AskedForWithoutALease extends Seams {

        @Override
        public Applied apply(ClusterState before, long index, Command command) {
            var applied = super.apply(before, index, command);
            return command instanceof Command.NodeJoined joined
                    ? changed(applied, owner -> owner.node().equals(joined.node())
                            ? new PossibleOwner(owner.node(), joined.incarnation(),
                                    PossibleOwner.Standing.MEMBER,
                                    new PossibleOwner.Grant(owner.grantedBy(), index), owner.promotion(),
                                    owner.instance(), owner.terms())
                            : owner)
                    : applied;
        }
    }

    /** The log gives a resource back if nobody owns it now, although another node has run it meanwhile. */
    static final class GivenBackIfFree extends Seams {

        @Override
        public Applied apply(ClusterState before, long index, Command command) {
            var applied = super.apply(before, index, command);
            var status = applied.state().resource(SimulatedCib.DB);
            var lost = applied.state().nodes().entrySet().stream()
                    .filter(node -> node.getValue().presence() == NodeStatus.Presence.LOST).findFirst();
            if (lost.isEmpty() || !status.owners().isEmpty()) {
                return applied;
            }
            var known = lost.get().getValue();
            var terms = new Terms(Guard.PAUSE, Duration.ZERO, Duration.ZERO,
                    Wait.of(Timings.DEFAULT.takeoverWait()));
            var owner = new PossibleOwner(lost.get().getKey(), known.incarnation(),
                    new PossibleOwner.Standing.Lost(known.changedAt(), Silence.justBegun()),
                    new PossibleOwner.Grant(new ActionId(1, 1), 1), Optional.empty(),
                    new PossibleOwner.Instance.Present(PossibleOwner.Protection.GUARDIAN),
                    OwnerTerms.agreed(terms, false));
            return new Applied(applied.state().with(SimulatedCib.DB, status.withOwners(List.of(owner))),
                    applied.outcome(), applied.weight());
        }
    }

    /** A paused resource is probed. The agent misses its address, and reports it stopped. */
    static final class PausedIsProbed extends Seams {

        @Override
        public Applied apply(ClusterState before, long index, Command command) {
            return super.apply(before, index, switch (command) {
                case Command.ActionResult result -> probed(result);
                case Command.ActionResults(var results, var at) ->
                    new Command.ActionResults(results.stream().map(PausedIsProbed::probed).toList(), at);
                default -> command;
            });
        }

        private static Command.ActionResult probed(Command.ActionResult told) {
            var result = told.result();
            return result.status() != OpRecord.Status.PAUSED
                    ? told
                    : new Command.ActionResult(told.action(), told.node(), told.incarnation(),
                            new OpRecord(result.action(), ExitCode.NOT_RUNNING.number(), OpRecord.Status.DONE,
                                    result.at(), result.took(), "", result.digest()),
                            told.at());
        }
    }

    private static Hold capped(Hold hold, long cap) {
        return new Hold(hold.terms(), hold.stage(),
                hold.followsLease() ? new Hold.Holder.Reported(cap) : new Hold.Holder.HeldOver(cap));
    }
}
