package org.quorate.simulation.witness;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.WitnessAgents;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.simulation.scenario.GraceSetup;
import org.quorate.simulation.world.Seams;
import org.quorate.simulation.world.SimulatedWatchdog;
import org.quorate.state.Boot;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange.Origin;
import org.quorate.state.NodeStatus;
import org.quorate.state.Voter;
import org.quorate.state.ownership.FeatureLevel;
import org.quorate.witness.WitnessInputs;

/** A log that both nodes have stored, up to one entry. Equal logs are the same object. */
final class WitnessLog {

    static final List<NodeName> NODES = List.of(new NodeName("n1"), new NodeName("n2"));
    static final Instant AT = Instant.EPOCH;
    /** With it a lease outlasts a clean read by one tick. */
    private static final long GRACE_MS = 9000;

    private final Seams seams;
    private final List<ClusterState> states;
    private final List<WitnessInputs> allInputs;
    private final Map<Command, WitnessLog> next = new HashMap<>();

    private WitnessLog(Seams seams, List<ClusterState> states) {
        this.seams = seams;
        this.states = states;
        allInputs = NODES.stream()
                .map(node -> WitnessInputs.of(states.getLast(),
                        new WitnessInputs.Self(node, node.value(), "boot", SimulatedWatchdog.RESET_TAKES),
                        AT))
                .toList();
    }

    /** All nodes have joined, and the witness is configured. */
    static WitnessLog of(WitnessCase searched, Seams seams) {
        var log = new WitnessLog(seams, List.of(ClusterState.EMPTY));
        for (var node : NODES) {
            log = log.joined(node);
        }
        log = log.then(new Command.RaiseLevel(FeatureLevel.NEWEST, AT));
        log = searched.hasArbiter()
                ? log.joined(new NodeName("a1"))
                : log.then(new Command.FormPair(NODES.stream().map(
                        node -> new Voter(node, NodeStatus.Kind.NODE, 1, node + ":1", List.of(node + ":2")))
                        .toList(), AT));
        var witness = new Primitive(searched.kind().device(), WitnessAgents.OWN, List.of(), List.of(),
                List.of());
        return log.then(new Command.EditConfiguration("set-up", AT, new Origin("", "", ""), "", -1,
                List.of(new ConfigurationEdit.PutResource(witness), GraceSetup.defaultGrace(GRACE_MS))));
    }

    ClusterState state() {
        return states.getLast();
    }

    WitnessInputs inputs(int node) {
        return allInputs.get(node);
    }

    /** The states from the one that a node has applied. */
    List<ClusterState> since(WitnessLog applied) {
        return states.subList(applied.states.size() - 1, states.size());
    }

    WitnessLog then(Command command) {
        return next
                .computeIfAbsent(command,
                        _ -> new WitnessLog(
                                seams, Stream
                                        .concat(states.stream(),
                                                Stream.of(
                                                        seams.apply(state(), states.size(), command).state()))
                                        .toList()));
    }

    WitnessLog joined(NodeName node) {
        var traits = new NodeStatus.Traits(
                NODES.contains(node) ? NodeStatus.Kind.NODE : NodeStatus.Kind.ARBITER,
                NodeStatus.Isolation.GUARDIAN, FeatureLevel.NEWEST, new Boot(node.value(), "boot"),
                SimulatedWatchdog.RESET_TAKES);
        return then(new Command.NodeJoined(node, new Incarnation(state().incarnation(node).value() + 1),
                node.value(), traits, AT));
    }

    WitnessLog with(NodeName node, String attribute) {
        return then(new Command.SetAttributes(attribute, node, new TreeMap<>(Map.of(attribute, "true")), AT));
    }
}
