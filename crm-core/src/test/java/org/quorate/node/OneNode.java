package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.n;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.model.Configuration;
import org.quorate.model.ResourceId;
import org.quorate.node.LocalState.Leftover;
import org.quorate.state.Command;
import org.quorate.state.FeatureLevel;
import org.quorate.state.NodeStatus;
import org.quorate.state.Outcome;
import org.quorate.state.Story;

/** The controller of n1, fed step by step with the states of a {@link Story}. */
final class OneNode {

    static final Duration LEASE = Duration.ofMillis(300);
    static final Duration BUDGET = Duration.ofMillis(200);

    final Story story;
    final List<NodeEffect> effects = new ArrayList<>();
    LocalState local;
    long now = 1_000_000_000L;

    private OneNode(Story story, Leftover leftover, long guardedUntil) {
        this.story = story;
        local = LocalState
                .initial(new LocalState.Self(n("n1"), "life-n1-1", Story.TRAITS, leftover, guardedUntil));
    }

    /** A node that has not joined yet, in a cluster where others have. */
    static OneNode outside(Story story) {
        return new OneNode(story, Leftover.NOTHING, Long.MIN_VALUE);
    }

    /** A member with a lease, in a cluster of three. */
    static OneNode member() {
        return member(Leftover.NOTHING);
    }

    static OneNode member(Leftover leftover) {
        return member(new OneNode(new Story(), leftover, Long.MIN_VALUE), Story.TRAITS);
    }

    /** A node whose previous daemon left resources with that guardian deadline. */
    static OneNode restarted(long guardedUntil) {
        return member(new OneNode(new Story(), Leftover.GUARDED_RESOURCES, guardedUntil), Story.TRAITS);
    }

    /** A member of a cluster whose nodes all have this version. */
    static OneNode upgraded() {
        return member(new OneNode(new Story(), Leftover.NOTHING, Long.MIN_VALUE), new NodeStatus.Traits(
                Story.TRAITS.kind(), Story.TRAITS.isolation(), FeatureLevel.NEWEST));
    }

    private static OneNode member(OneNode node, NodeStatus.Traits traits) {
        node.tell(new NodeEvent.Woken());
        for (var name : List.of("n1", "n2", "n3")) {
            node.story.apply(Story.joined(name, 1, traits));
        }
        node.story.configure(Story.primitive("db"));
        var join = node.submitted().getFirst();
        node.observeState();
        node.tell(new NodeEvent.Answered(join, new Outcome.Accepted(1)));
        node.renew();
        return node;
    }

    List<NodeEffect> tell(NodeEvent event) {
        var step = NodeController.step(local, event, new Now(Story.NOON.plusNanos(now), now));
        local = step.state();
        effects.clear();
        effects.addAll(step.effects());
        return effects;
    }

    /** Passes the story's current state to the controller. */
    List<NodeEffect> observeState() {
        return tell(new NodeEvent.Applied(story.state()));
    }

    List<NodeEffect> renew() {
        return tell(new NodeEvent.LeaseHeld(i(1), now + LEASE.toNanos()));
    }

    List<NodeEffect> pass(Duration time) {
        now += time.toNanos();
        return tell(new NodeEvent.Woken());
    }

    /** Reports the result of the action with that number. */
    List<NodeEffect> ended(int number, ExitCode exit) {
        return tell(
                new NodeEvent.ActionEnded(story.action(number).id(), new AgentOutcome.Exited(exit, "", ""),
                        Duration.ofMillis(5)));
    }

    /** Applies the only submitted command and passes the new state to the controller. */
    void commit() {
        var submit = submitted().getLast();
        var outcome = story.apply(submit.command());
        observeState();
        tell(new NodeEvent.Answered(submit, outcome));
    }

    /** Makes the resource run here, with its start committed and no longer in the transition. */
    OneNode running(String resource) {
        story.adopt(Story.fresh(Story.start("n1", 1, resource)));
        observeState();
        ended(1, ExitCode.OK);
        commit();
        return this;
    }

    <E> List<E> all(Class<E> kind) {
        return effects.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    List<NodeEffect.Submit> submitted() {
        return all(NodeEffect.Submit.class);
    }

    List<Command> commands() {
        return submitted().stream().map(NodeEffect.Submit::command).toList();
    }

    /** The started actions, as in {@code start db, stop web}. */
    String begun() {
        return all(NodeEffect.RunAction.class).stream()
                .map(run -> run.call().action().name().toLowerCase(java.util.Locale.ROOT) + " "
                        + run.call().resource())
                .collect(Collectors.joining(", "));
    }

    /** {@code web ip | db}: the chains in which resources are isolated. */
    String isolated() {
        return all(NodeEffect.Isolate.class).stream().flatMap(isolate -> isolate.chains().stream())
                .map(chain -> chain.stream().map(call -> call.resource()).collect(Collectors.joining(" ")))
                .sorted().collect(Collectors.joining(" | "));
    }

    List<NodeEffect> isolated(String resource) {
        return tell(new NodeEvent.Isolated(new ResourceId(resource), "stopped"));
    }

    List<NodeEffect> refused(NodeEffect.Submit submit) {
        return tell(new NodeEvent.Answered(submit, new Outcome.Refused(List.of())));
    }

    /** Which deadline the guardian was given in this step. */
    long guard() {
        var guards = all(NodeEffect.GuardUntil.class);
        assertThat(guards).hasSize(1);
        return guards.getFirst().bootNanos();
    }

    boolean isIn(LocalState.Intent intent) {
        return local.phase().equals(new LocalState.Phase.In(i(1), intent));
    }

    Configuration configuration() {
        return story.state().configuration();
    }
}
