package org.quorate.simulation;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.pair.PairEffect;
import org.quorate.pair.PairEvent;
import org.quorate.pair.PairInputs;
import org.quorate.simulation.scenario.SimulatedCib;
import org.quorate.simulation.world.Seams;
import org.quorate.simulation.world.Site;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange.Origin;
import org.quorate.state.Guard;
import org.quorate.state.NodeStatus;
import org.quorate.state.Terms;
import org.quorate.state.Warrant;
import org.quorate.state.apply.Apply;

/** Planted bugs in the rules of a pair (docs/design/pair.md). Each comment describes the bug. */
final class PlantedInPairs {

    private PlantedInPairs() {}

    private static PairInputs with(PairInputs inputs, ClusterState state, boolean hasJoined) {
        return new PairInputs(state, inputs.atSetUp(), inputs.view(), inputs.hasLease(), inputs.leadership(),
                inputs.replicas(), inputs.attributes(),
                new PairInputs.Own(hasJoined, inputs.own().isLeaving(), inputs.own().isCurrent()));
    }

    /** The replica stays open during a shot. The peer reboots and rejoins before the device answers. */
    static final class ShotWithAnOpenReplica extends Seams {

        @Override
        public boolean replicaStaysOpen() {
            return true;
        }

        @Override
        public Optional<PairEffect> wanted(Site by, PairEffect effect) {
            return Optional.of(effect).filter(wanted -> !(wanted instanceof PairEffect.HoldFire));
        }
    }

    /** The survivor drops the entries that it has not applied. */
    static final class OnlyAppliedEntriesAreKept extends Seams {

        @Override
        public long takenAlong(Site by, long lastIndex) {
            return Math.min(lastIndex, by.state().position().index() + 1);
        }
    }

    /** A node that has rebooted may shoot, and force the quorum without a warning. */
    static final class AnyNodeMayShoot extends Seams {

        @Override
        public PairInputs seen(Site by, PairInputs inputs) {
            return with(inputs, inputs.state(), true);
        }
    }

    /** A node shoots although it is in standby, or has an unmanaged resource. */
    static final class NoInhibition extends Seams {

        @Override
        public PairInputs seen(Site by, PairInputs inputs) {
            var state = inputs.state();
            var edit = new Command.EditConfiguration("planted", Instant.EPOCH, new Origin("", "", ""), "", -1,
                    List.of(new ConfigurationEdit.SetNodeAttribute(by.name(), "standby", "off"),
                            new ConfigurationEdit.SetMeta(SimulatedCib.DB, "is-managed", "true")));
            return with(inputs,
                    state.withCib(Apply.apply(state, state.position().index() + 1, edit).state().cib()),
                    inputs.own().hasJoined());
        }
    }

    /** A peer that has left is out, even if this node had left before. */
    static final class BothLeavesCount extends Seams {

        @Override
        public PairEvent heard(Site by, PairEvent event) {
            return new UnappliedEntriesAreIgnored().heard(by, event);
        }

        @Override
        public PairInputs seen(Site by, PairInputs inputs) {
            var own = inputs.state().nodes().get(by.name());
            return own == null || own.presence() != NodeStatus.Presence.LEFT
                    ? inputs
                    : with(inputs, inputs.state().with(by.name(),
                            own.withPresence(NodeStatus.Presence.LEAVING, own.since(), own.changedAt())),
                            inputs.own().hasJoined());
        }
    }

    /** The verdict ignores the entries that are not applied yet, such as the peer's join. */
    static final class UnappliedEntriesAreIgnored extends Seams {

        @Override
        public PairEvent heard(Site by, PairEvent event) {
            return event instanceof PairEvent.Closed closed
                    ? new PairEvent.Closed(new TreeMap<>(), closed.replicas(), closed.epoch())
                    : event;
        }
    }

    /** A node goes on alone although its log has a third replica, which is a majority with the peer. */
    static final class ThirdReplicaIsIgnored extends Seams {

        private static final Set<NodeName> PAIR = Set.of(new NodeName("n1"), new NodeName("n2"));

        @Override
        public PairInputs seen(Site by, PairInputs inputs) {
            return new PairInputs(inputs.state(), inputs.atSetUp(), inputs.view(), inputs.hasLease(),
                    inputs.leadership(),
                    inputs.replicas().size() > 2 ? PAIR : inputs.replicas(), inputs.attributes(),
                    inputs.own());
        }

        @Override
        public PairEvent heard(Site by, PairEvent event) {
            return event instanceof PairEvent.Closed closed
                    ? new PairEvent.Closed(closed.later(), PAIR, closed.epoch())
                    : event;
        }
    }

    /** A peer that is out loses what it has left running. */
    static final class OutCountsAsOff extends Seams {

        @Override
        public Optional<PairEffect> wanted(Site by, PairEffect effect) {
            return Optional.of(effect instanceof PairEffect.GoAlone(var went, var lineage)
                    && went.warrant() == Warrant.OUT
                            ? new PairEffect.GoAlone(
                                    new Command.WentAlone(went.node(), Warrant.FENCED, "nothing",
                                            went.epoch(), went.baseVersion(), went.atSetUp(), went.at()),
                                    lineage)
                            : effect);
        }
    }

    /** The device's answer counts before the power is off. */
    static final class OffIsNotConfirmed extends Seams {

        @Override
        public boolean devicesAnswerEarly() {
            return true;
        }
    }

    /** Owners pause when their lease ends, as in a larger cluster. */
    static final class OwnersObeyTheLease extends Seams {

        @Override
        public ClusterState shown(Site by, ClusterState state) {
            return PlantedInTerms.changed(state, owner -> PlantedInTerms.obeying(owner,
                    terms -> new Terms(Guard.PAUSE, terms.grace(), terms.stopTime(), terms.takeoverWait())));
        }
    }

    /** A survivor does not go on alone again while its peer is added by half. */
    static final class AloneOnlyOnce extends Seams {

        @Override
        public Optional<PairEffect> wanted(Site by, PairEffect effect) {
            return Optional.of(effect).filter(wanted -> !(wanted instanceof PairEffect.Close)
                    || by.state().voters().awaited().isEmpty());
        }
    }
}
