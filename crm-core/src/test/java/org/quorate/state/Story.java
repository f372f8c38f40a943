package org.quorate.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.AgentName;
import org.quorate.model.Extras;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.NodeStatus.Isolation;
import org.quorate.state.NodeStatus.Kind;
import org.quorate.state.NodeStatus.Traits;
import org.quorate.state.apply.Apply;
import org.quorate.state.ownership.FeatureLevel;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Transition;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Task;

/**
 * Builds a cluster state by applying commands in order, as the log does. It has shortcuts for common
 * commands.
 */
public final class Story {

    public static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
    public static final ConfigurationChange.Origin ORIGIN = new ConfigurationChange.Origin("root", "n1",
            "crm");
    public static final Traits TRAITS = new Traits(Kind.NODE, Isolation.GUARDIAN, FeatureLevel.NEWEST);
    public static final Traits WATCHED = new Traits(Kind.NODE, Isolation.WATCHDOG, FeatureLevel.NEWEST,
            Boot.UNKNOWN, Duration.ofSeconds(2));
    public static final List<Voter> PAIR = Stream.of("n1", "n2")
            .map(name -> new Voter(n(name), Kind.NODE, 1, name + ":1", List.of(name + ":2"))).toList();
    public static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Reason REASON = Reason.of(Reason.Kind.NOT_RUNNING);

    private ClusterState state;
    private Outcome last = new Outcome.Duplicate();
    private int keys;

    /** A new cluster of this version, which no node has joined yet. */
    public Story() {
        this(ClusterState.EMPTY.withPosition(new Position(0, 0, FeatureLevel.NEWEST)));
    }

    private Story(ClusterState first) {
        state = first;
    }

    /** Members n1, n2, ... in their first incarnation, and a primitive {@code db}. */
    public static Story ofMembers(int count) {
        return new Story().joinedBy(count, TRAITS);
    }

    /** The same in a log that has stored no level and has no graces. Its nodes report that level. */
    public static Story ofEarlier(int level, int count) {
        return new Story(ClusterState.EMPTY).joinedBy(count, traitsAt(level));
    }

    /** The same in a cluster of the last release, as a rolling upgrade finds it. */
    public static Story ofLastRelease(int count) {
        var story = ofEarlier(FeatureLevel.NEWEST - 1, count);
        story.apply(new Command.TurnOnGraces(NOON));
        return story;
    }

    public static Traits traitsAt(int level) {
        return new Traits(Kind.NODE, Isolation.GUARDIAN, level);
    }

    private Story joinedBy(int count, Traits traits) {
        for (var i = 1; i <= count; i++) {
            apply(joined("n" + i, 1, traits));
        }
        return configure(primitive("db"));
    }

    /** Two members under the rules of a pair. */
    public static Story ofPair() {
        var story = ofMembers(2);
        story.apply(new Command.FormPair(PAIR, NOON));
        return story;
    }

    /** Commits statements of the crm language. */
    public Story crm(String... lines) {
        var parsed = CrmLanguage.parse(String.join("\n", lines), AgentKnowledge.NONE);
        assertThat(parsed.problems()).isEmpty();
        assertThat(apply(edit(parsed.edits().toArray(ConfigurationEdit[]::new))))
                .isInstanceOf(Outcome.Accepted.class);
        return this;
    }

    /** Declares the node lost, and lets all its graces end. */
    public void loseForGood(String name) {
        apply(lost(name, node(name).incarnation().value()));
        apply(new Command.SilenceNoted(n(name), node(name).changedAt(), Duration.ofMinutes(10), NOON));
    }

    /** Sets a transient attribute. */
    public void set(String node, String name, String value) {
        apply(new Command.SetAttributes("set" + keys++, n(node), new TreeMap<>(Map.of(name, value)), NOON));
    }

    /** Adopts a transition of one action, and commits its result. */
    public Story ran(Work work, int exit) {
        assertThat(adopt(fresh(work))).isInstanceOf(Outcome.Accepted.class);
        ended(1, exit);
        return this;
    }

    /** The node's last entry among the possible owners. */
    public PossibleOwner owner(String id, String node) {
        return resource(id).owners().reversed().stream().filter(owner -> owner.node().equals(n(node)))
                .findFirst().orElseThrow();
    }

    public ClusterState state() {
        return state;
    }

    public Outcome last() {
        return last;
    }

    public Outcome apply(Command command) {
        var applied = Apply.apply(state, state.position().index() + 1, command);
        state = applied.state();
        last = applied.outcome();
        return last;
    }

    public Story configure(Resource... resources) {
        apply(edit(Arrays.stream(resources).<ConfigurationEdit>map(ConfigurationEdit.PutResource::new)
                .toArray(ConfigurationEdit[]::new)));
        return this;
    }

    public Command edit(ConfigurationEdit... edits) {
        return new Command.EditConfiguration("edit" + keys++, NOON, ORIGIN, "", -1, List.of(edits));
    }

    public Outcome delete(String... ids) {
        return apply(edit(
                new ConfigurationEdit.Delete(Arrays.stream(ids).map(ResourceId::new).toList())));
    }

    /**
     * Adopts the next transition. Its actions are numbered from 1, and each draft lists its prerequisites by
     * number.
     */
    public Outcome adopt(Draft... drafts) {
        return apply(next(drafts));
    }

    public Command.AdoptTransition next(Draft... drafts) {
        var id = state.progress().transition().id() + 1;
        var actions = new ArrayList<Action>();
        for (var draft : drafts) {
            var own = draft.carried() == null ? new ActionId(id, actions.size() + 1) : draft.carried();
            var after = draft.after().stream().map(at -> actions.get(at - 1).id()).sorted().toList();
            actions.add(new Action(own, draft.work(), after, REASON));
        }
        return new Command.AdoptTransition(new Transition(id, state.position().index(), NOON, actions), NOON);
    }

    /** An action of the next transition. */
    public record Draft(Work work, @Nullable ActionId carried, List<Integer> after) {}

    public static Draft fresh(Work work, int... after) {
        return new Draft(work, null, boxed(after));
    }

    public static Draft carried(Action action, int... after) {
        return new Draft(action.work(), action.id(), boxed(after));
    }

    private static List<Integer> boxed(int... numbers) {
        return Arrays.stream(numbers).boxed().toList();
    }

    /** The action of that number in the adopted transition, in the order of ids. */
    public Action action(int number) {
        return state.progress().transition().actions().get(number - 1);
    }

    public Outcome ended(int number, int exit) {
        return apply(result(action(number), exit));
    }

    public static Command.ActionResult result(Action action, int exit) {
        var node = action.work().runsOn();
        var incarnation = switch (action.work()) {
            case Work.Run run -> run.incarnation();
            case Work.Cancel cancel -> cancel.incarnation();
            case Work.Fence _ -> new Incarnation(1);
        };
        return new Command.ActionResult(action.id(), node, incarnation, record(action.id(), exit), NOON);
    }

    public static OpRecord record(ActionId action, int exit) {
        return new OpRecord(action, exit, OpRecord.Status.DONE, NOON, Duration.ofMillis(5), "", "");
    }

    /** Starts the resource on the node in a separate transition. */
    public Story started(String node, long incarnation, String resource) {
        adopt(fresh(start(node, incarnation, resource)));
        ended(1, 0);
        return this;
    }

    /** Adopts both halves of a live migration of {@code db} between first incarnations. */
    public Outcome migrate(String source, String target) {
        var told = Map.of(Work.Run.SOURCE, source, Work.Run.TARGET, target);
        BiFunction<String, Task, Work> half = (node, task) -> new Work.Run(n(node), i(1), r("db"), task,
                Duration.ZERO, Role.STARTED, TIMEOUT, told);
        return adopt(fresh(half.apply(source, Task.MIGRATE_TO)),
                fresh(half.apply(target, Task.MIGRATE_FROM), 1));
    }

    /** Makes the log forget what it knows of the resource, like {@code crm resource refresh}. */
    public Outcome refresh(String resource) {
        return apply(new Command.Forget("refresh" + keys++, Command.What.REFRESH, List.of(r(resource)),
                List.of(), NOON));
    }

    /** The status of a node that has joined. */
    public NodeStatus node(String name) {
        return Optional.ofNullable(state.nodes().get(n(name))).orElseThrow();
    }

    /** A copy of the node's status with that boot. */
    public static NodeStatus onMachine(NodeStatus node, Boot boot) {
        var traits = node.traits();
        return new NodeStatus(node.incarnation(), node.life(), node.presence(),
                new Traits(traits.kind(), traits.isolation(), traits.featureLevel(), boot), node.attributes(),
                node.since(), node.changedAt(), node.longestHold());
    }

    public ResourceStatus resource(String id) {
        return state.resource(r(id));
    }

    public Activity activity(String id, String node) {
        return resource(id).on(n(node)).activity();
    }

    /** The possible owners of a resource, as in {@code n1#1 n2#1(lost)}. */
    public String owners(String id) {
        return String.join(" ", resource(id).owners().stream().map(
                owner -> owner.node() + "#" + owner.incarnation().value() + (owner.isLost() ? "(lost)" : ""))
                .toList());
    }

    public static NodeName n(String name) {
        return new NodeName(name);
    }

    public static ResourceId r(String id) {
        return new ResourceId(id);
    }

    public static Incarnation i(long value) {
        return new Incarnation(value);
    }

    public static Command.NodeJoined joined(String node, long incarnation) {
        return joined(node, incarnation, TRAITS);
    }

    public static Command.NodeJoined joined(String node, long incarnation, Traits traits) {
        return new Command.NodeJoined(n(node), i(incarnation), "life-" + node + "-" + incarnation, traits,
                NOON);
    }

    public static Command.NodeLost lost(String node, long incarnation) {
        return new Command.NodeLost(n(node), i(incarnation), "silent", NOON);
    }

    public static Work.Run start(String node, long incarnation, String resource) {
        return run(node, incarnation, resource, Task.START, Duration.ZERO);
    }

    public static Work.Run stop(String node, long incarnation, String resource) {
        return run(node, incarnation, resource, Task.STOP, Duration.ZERO);
    }

    public static Work.Run promote(String node, long incarnation, String resource) {
        return run(node, incarnation, resource, Task.PROMOTE, Duration.ZERO);
    }

    public static Work.Run demote(String node, long incarnation, String resource) {
        return run(node, incarnation, resource, Task.DEMOTE, Duration.ZERO);
    }

    public static Work.Run probe(String node, long incarnation, String resource) {
        return run(node, incarnation, resource, Task.MONITOR, Duration.ZERO);
    }

    public static Work.Run monitor(String node, long incarnation, String resource) {
        return run(node, incarnation, resource, Task.MONITOR, Duration.ofSeconds(10));
    }

    private static Work.Run run(String node, long incarnation, String resource, Task task,
            Duration interval) {
        var role = switch (task) {
            case STOP -> Role.STOPPED;
            case PROMOTE -> Role.PROMOTED;
            case DEMOTE, NOTIFY -> Role.UNPROMOTED;
            case START, MONITOR, RELOAD, MIGRATE_TO, MIGRATE_FROM -> Role.STARTED;
        };
        return new Work.Run(n(node), i(incarnation), r(resource), task, interval, role, TIMEOUT);
    }

    public static Work.Fence fence(String target, long incarnation, String by) {
        return new Work.Fence(n(target), i(incarnation), n(by), r("fencer"), Duration.ofSeconds(60));
    }

    /** A primitive of that agent, without operations. */
    public static Resource.Primitive primitive(String id, String agent, Map<String, String> params,
            Map<String, String> meta) {
        return new Resource.Primitive(r(id), AgentName.parse(agent).orElseThrow(), List.of(NvSet.of(params)),
                List.of(NvSet.of(meta)), List.of());
    }

    public static Resource.Primitive primitive(String id, String... meta) {
        var monitor = new Operation("monitor", new TreeMap<>(Map.of("interval", "10s")), NvSet.of(Map.of()));
        return new Resource.Primitive(r(id), new AgentName("ocf", "quorate", "Dummy"), List.of(), set(meta),
                List.of(monitor));
    }

    public static Resource.Group group(String id, String... members) {
        return new Resource.Group(r(id), Arrays.stream(members).map(ResourceId::new).toList(), List.of(),
                List.of());
    }

    public static Resource.Clone clone(String id, String member, String... meta) {
        return new Resource.Clone(r(id), r(member), Resource.Clone.Form.CLONE, List.of(), set(meta),
                Extras.NONE);
    }

    public static ConfigurationEdit property(String name, String value) {
        return new ConfigurationEdit.SetValues(ConfigurationEdit.Section.PROPERTIES,
                NvSet.of(Map.of(name, value)));
    }

    private static List<NvSet> set(String... namesAndValues) {
        var values = new TreeMap<String, String>();
        for (var at = 0; at + 1 < namesAndValues.length; at += 2) {
            values.put(namesAndValues[at], namesAndValues[at + 1]);
        }
        return values.isEmpty() ? List.of() : List.of(NvSet.of(values));
    }
}
