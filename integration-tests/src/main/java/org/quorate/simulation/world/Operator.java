package org.quorate.simulation.world;

import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.membership.NodeName;
import org.quorate.model.NvSet;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdit.Section;
import org.quorate.simulation.scenario.SimulatedCib;
import org.quorate.simulation.scenario.Trouble.Act;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange.Origin;
import org.quorate.state.Outcome;
import org.quorate.state.ownership.Pairs;

/** The simulated administrator. Records which writes were acknowledged. */
public final class Operator {

    /** The attribute name prefix. Each write sets a separate attribute on the first node. */
    private static final String WRITTEN = "written-";
    private static final NodeName FIRST = new NodeName("n1");
    private static final Origin ORIGIN = new Origin("root", "n1", "simulation");
    private static final long LIMIT = 3_000_000_000L;
    /** The commands that ask for a stop. */
    private static final Set<Act> MOVING = EnumSet.of(Act.MOVE, Act.RESTART, Act.STANDBY, Act.STOP);
    /** The commands that keep a service from running until they are undone. */
    private static final Set<Act> HOLDING_BACK = EnumSet.of(Act.STANDBY, Act.STOP, Act.MAINTAIN,
            Act.UNMANAGE);
    private static final ResourceId DB = SimulatedCib.DB;

    private final World world;
    private boolean hasHeldBack;
    private long keys;
    private long numbers;
    private final SortedMap<String, Long> acknowledged = new TreeMap<>();

    Operator(World world) {
        this.world = world;
    }

    /** The writes that were acknowledged, and the index at which each was agreed. */
    public SortedMap<String, Long> acknowledged() {
        return Collections.unmodifiableSortedMap(acknowledged);
    }

    /** Whether a command was typed that may keep a service from running. */
    public boolean hasHeldBack() {
        return hasHeldBack;
    }

    public static boolean has(ClusterState state, String written) {
        return state.configuration().node(FIRST)
                .filter(node -> node.attributes().values().containsKey(written))
                .isPresent();
    }

    /** Submits the configuration, and retries until it is committed. */
    public void configure(List<ConfigurationEdit> edits) {
        if (world.log().newest().configuration().primitives().isEmpty()) {
            submit(world.machines().getFirst().name(), edit(edits));
            world.agenda().in(Duration.ofMillis(700), () -> configure(edits));
        }
    }

    void act(Act act, NodeName node) {
        var at = world.machine(node).clock().wall();
        world.trace().add("op", () -> act + " " + node);
        hasHeldBack |= HOLDING_BACK.contains(act);
        if (MOVING.contains(act)) {
            world.excuses().asked();
        }
        switch (act) {
            case WRITE -> write(node);
            case MOVE -> submit(act, node,
                    new Command.MoveResource(key(), DB, node, at.plusSeconds(30), at));
            case RESTART -> submit(act, node, new Command.RestartResource(key(), DB, at));
            case CLEANUP -> submit(act, node,
                    new Command.Forget(key(), Command.What.CLEANUP, resources(), List.of(), at));
            case REFRESH -> submit(act, node,
                    new Command.Forget(key(), Command.What.REFRESH, resources(), List.of(), at));
            case STANDBY -> submit(act, node, attribute(node, "standby", "on"));
            case ONLINE -> submit(act, node, attribute(node, "standby", "off"));
            case STOP -> submit(act, node,
                    meta("target-role", "Stopped"));
            case START -> submit(act, node,
                    meta("target-role", "Started"));
            case SLOWER -> submit(act, node, property("failure-detection", "1s"));
            case FASTER -> submit(act, node, property("failure-detection", "400ms"));
            case MAINTAIN -> submit(act, node, property("maintenance-mode", "true"));
            case END_MAINTENANCE -> submit(act, node, property("maintenance-mode", "false"));
            case UNMANAGE -> submit(act, node, meta("is-managed", "false"));
            case MANAGE -> submit(act, node, meta("is-managed", "true"));
            case LONG_GRACE -> submit(act, node, meta("grace", "3s"));
            case SHORT_GRACE -> submit(act, node, meta("grace", "700ms"));
            case NO_GRACE -> submit(act, node, meta("grace", "0"));
            case STOP_ON_LEASE_LOSS -> submit(act, node, meta("on-lease-loss", "stop"));
            case PAUSE_ON_LEASE_LOSS -> submit(act, node, meta("on-lease-loss", "pause"));
        }
    }

    private void submit(Act act, NodeName node, Command command) {
        submit(node, command, answer -> {
            if (answer instanceof Answer.Agreed(var outcome) && outcome instanceof Outcome.Accepted) {
                world.happened(act);
            }
        });
    }

    /** Confirms that the node is off. Runs on every available voter, for the incarnation known there. */
    void confirmDead(NodeName node) {
        for (var machine : world.machines()) {
            var daemon = machine.daemon();
            if (machine.name().equals(node) || daemon == null
                    || !world.log().expectedVoters().contains(machine.name())) {
                continue;
            }
            var known = daemon.state().nodes().get(node);
            if (Pairs.isPair(daemon.state())) {
                // A node that was removed is no reason to go on without the peer.
                if (Pairs.peer(daemon.state(), machine.name()).orElse(node).equals(node)) {
                    daemon.life().run(daemon.pair()::force);
                }
            } else if (known != null) {
                submit(machine.name(), new Command.ConfirmDead(key(), node, known.incarnation(), ORIGIN,
                        machine.clock().wall()));
            }
        }
    }

    /** Turns graces on, by way of the leader. */
    void turnOnGraces() {
        world.machines().stream().filter(Machine::leads)
                .forEach(machine -> submit(machine.name(), new Command.TurnOnGraces(machine.clock().wall())));
    }

    /** Ends a standby. */
    void online(NodeName by, NodeName node) {
        submit(by, attribute(node, "standby", "off"));
    }

    /** The services, and the fence devices whose stop has failed. */
    private List<ResourceId> resources() {
        var state = world.log().newest();
        return state.configuration().primitives().stream()
                .filter(primitive -> !primitive.isFenceDevice() || state.resource(primitive.id()).nodes()
                        .values().stream().anyMatch(on -> on.activity() instanceof Activity.StopFailed))
                .map(primitive -> primitive.id()).toList();
    }

    private Command attribute(NodeName node, String name, String value) {
        return edit(List.of(new ConfigurationEdit.SetNodeAttribute(node, name, value)));
    }

    private Command meta(String name, String value) {
        return edit(List.of(new ConfigurationEdit.SetMeta(DB, name, value)));
    }

    private Command property(String name, String value) {
        return edit(List.of(new ConfigurationEdit.SetValues(Section.PROPERTIES,
                NvSet.of(new TreeMap<>(Map.of(name, value))))));
    }

    private void write(NodeName node) {
        var living = world.machine(node).daemon();
        if (living == null) {
            return;
        }
        var name = WRITTEN + ++numbers;
        living.life().run(() -> living.submit(attribute(FIRST, name, "yes"), LIMIT, answer -> {
            if (answer instanceof Answer.Agreed(var outcome)
                    && outcome instanceof Outcome.Accepted(var index)) {
                acknowledged.put(name, index);
                world.happened(Act.WRITE);
            }
        }));
    }

    public void submit(NodeName node, Command command) {
        submit(node, command, _ -> {});
    }

    private void submit(NodeName node, Command command, Consumer<Answer> then) {
        var living = world.machine(node).daemon();
        if (living != null) {
            living.life().run(() -> living.submit(command, LIMIT, answer -> {
                world.trace().add("op", () -> command.getClass().getSimpleName() + " " + answer);
                then.accept(answer);
            }));
        }
    }

    private Command edit(List<ConfigurationEdit> edits) {
        return new Command.EditConfiguration(key(), world.machines().getFirst().clock().wall(), ORIGIN, "",
                -1,
                edits);
    }

    private String key() {
        return "op" + ++keys;
    }
}
