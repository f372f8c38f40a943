package org.quorate.simulation.world;

import java.util.List;
import java.util.Optional;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.Standings;
import org.quorate.membership.TakeoverQuestion;
import org.quorate.membership.lease.HeartbeatCore;
import org.quorate.membership.lease.HeartbeatEvent;
import org.quorate.membership.lease.HeartbeatState;
import org.quorate.membership.lease.Message;
import org.quorate.membership.lease.Step;
import org.quorate.model.ResourceId;
import org.quorate.node.NodeEffect;
import org.quorate.node.NodeEvent;
import org.quorate.pair.PairEffect;
import org.quorate.pair.PairEvent;
import org.quorate.pair.PairInputs;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.apply.Apply;
import org.quorate.status.Lapse;
import org.quorate.witness.Leases;
import org.quorate.witness.WitnessController;
import org.quorate.witness.WitnessEvent;
import org.quorate.witness.WitnessInputs;
import org.quorate.witness.WitnessState;

/**
 * Hooks between the pure parts of the product. By default they pass everything on unchanged. A test plants a
 * bug by overriding one.
 */
public class Seams {

    public Applied apply(ClusterState before, long index, Command command) {
        return Apply.apply(before, index, command);
    }

    /** The heartbeat state of a starting daemon. */
    public HeartbeatState begin(Standings known, long now) {
        return HeartbeatState.begin(known, now);
    }

    public Step step(Site by, HeartbeatCore core, HeartbeatState state, HeartbeatEvent event, long now) {
        return core.step(state, event, now);
    }

    /** A message that a node's heartbeats send to another node. */
    public Message sent(Site by, NodeName to, Message message) {
        return message;
    }

    public Message received(Site by, NodeName from, Message message) {
        return message;
    }

    public TakeoverQuestion asked(Site by, TakeoverQuestion question) {
        return question;
    }

    public Command proposed(Site by, Command command) {
        return command;
    }

    public MembershipEvent told(Site by, MembershipEvent event) {
        return event;
    }

    /** The newest settled version of the voter list. */
    public long votersSettled(Site by, HeartbeatState state) {
        return state.votersSettled(by.boot());
    }

    /** Called when an entry is applied in normal operation, but not during the replay at start-up. */
    public void streamed(Site by, long index, Command command) {}

    public void begun(Site by) {}

    /** The applied state, as passed to the node controller. */
    public ClusterState shown(Site by, ClusterState state) {
        return state;
    }

    /** An effect that the node controller requests. */
    public NodeEffect wanted(Site by, NodeEffect effect) {
        return effect;
    }

    /** Extra commands that a DC might propose, for the exhaustive search, which has no DC. */
    public List<Command> extraProposals(ClusterState newest) {
        return List.of();
    }

    /** What the pair's controller is shown. */
    public PairInputs seen(Site by, PairInputs inputs) {
        return inputs;
    }

    public PairEvent heard(Site by, PairEvent event) {
        return event;
    }

    /** An effect that the pair's controller requests; empty to drop it. */
    public Optional<PairEffect> wanted(Site by, PairEffect effect) {
        return Optional.of(effect);
    }

    /** The last entry of its log that a node keeps when it goes on alone. */
    public long takenAlong(Site by, long lastIndex) {
        return lastIndex;
    }

    /** The lapses that a node's verdict takes into account. */
    public List<Lapse> reported(List<Lapse> lapses) {
        return lapses;
    }

    public boolean replicaStaysOpen() {
        return false;
    }

    /** Whether a fence device answers before it has turned its target off. */
    public boolean devicesAnswerEarly() {
        return false;
    }

    /** Whether a fence device's "off" counts although it has never called its target on. */
    public boolean offNeedsNoOn() {
        return false;
    }

    /** Whether a start or promotion runs although the guardian has closed its resource. */
    public boolean startsWhatIsClosed() {
        return false;
    }

    /** What a daemon makes of a resource that it finds closed. */
    public NodeEvent closed(ResourceId resource) {
        return new NodeEvent.Closed(resource);
    }

    /** Whether a restarted daemon lets the previous daemon's agents keep running. */
    public boolean newLifeSparesAgents() {
        return false;
    }

    public WitnessController.Step step(WitnessState state, WitnessEvent event, WitnessInputs inputs,
            Leases leases, long now) {
        return WitnessController.step(state, event, inputs, leases, now);
    }

    /** Whether an object store takes a write whatever its condition. */
    public boolean storeIgnoresConditions() {
        return false;
    }
}
