package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.n;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.decision.StopgapPlan;
import org.quorate.membership.Incarnation;
import org.quorate.model.Configuration;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.Inheritance;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.Outcome;
import org.quorate.state.Story;

/** The controller of n1, fed step by step with the states of a {@link Story}. */
final class OneNode {

    static final Duration LEASE = Duration.ofMillis(300);
    static final Duration BUDGET = Duration.ofMillis(200);

    /** From a renewal to the guardian's deadline. The rest of the budget is for the killing. */
    static final long GUARDED = LEASE.toNanos() + BUDGET.toNanos() * 9 / 10;
    static final long START = 1_000_000_000L;
    private static final Duration PERIOD = Duration.ofMillis(100);

    final Story story;
    private GuardOrders orders = GuardOrders.NONE;
    final List<NodeEffect> effects = new ArrayList<>();
    LocalState local;
    long now = START;
    Duration wallStep = Duration.ZERO;

    private OneNode(Story story, String life, NodeStatus.Traits traits, Inheritance inheritance) {
        this.story = story;
        local = LocalState.initial(
                new LocalState.Self(n("n1"), life, traits, inheritance, LocalState.Pausing.POSSIBLE));
    }

    /** A node that has not joined yet, in a cluster where others have. */
    static OneNode outside(Story story) {
        return new OneNode(story, "life-n1-1", Story.TRAITS, Inheritance.NOTHING);
    }

    /** A member with a lease, in a cluster of three. */
    static OneNode member() {
        return member(outside(new Story()), Story.TRAITS);
    }

    /** A member with a lease, beside one other node. */
    static OneNode ofTwo() {
        var node = new OneNode(Story.ofMembers(2), "life-n1-1", Story.TRAITS, Inheritance.NOTHING);
        return node.restarted(Inheritance.NOTHING);
    }

    /** The same under the rules of a pair. */
    static OneNode ofPair() {
        return new OneNode(Story.ofPair(), "life-n1-1", Story.TRAITS, Inheritance.NOTHING)
                .restarted(Inheritance.NOTHING);
    }

    /** The next daemon of this node, which begins now and has seen nothing yet. */
    OneNode next(Inheritance inheritance) {
        var next = new OneNode(story, "life-n1-next", local.self().traits(), inheritance);
        next.now = now;
        return next;
    }

    /** One of two nodes, which has begun to start an at-least-one {@code vip} by itself. */
    static OneNode startingWithoutAMajority() {
        var node = ofTwo();
        node.story.configure(Story.primitive("vip", "exclusivity", "at-least-one"));
        node.story.adopt(Story.fresh(Story.probe("n1", 2, "vip")), Story.fresh(Story.probe("n2", 1, "vip")));
        node.story.apply(Story.result(node.story.action(1), 7));
        node.story.apply(Story.result(node.story.action(2), 7));
        node.story.delete("db");
        node.observeState();
        node.pass(LEASE);
        node.tell(new NodeEvent.Unheard(true, new TreeMap<>()));
        node.tell(new NodeEvent.Decided(
                StopgapPlan.of(node.all(NodeEffect.Decide.class).getFirst().question(), Story.NOON)));
        assertThat(node.begun()).as("%s", node.effects).isEqualTo("start vip");
        return node;
    }

    /** A member on a machine with those means. Its incarnation is the second. */
    static OneNode on(NodeStatus.Traits traits, LocalState.Pausing pausing) {
        var node = outside(Story.ofMembers(3));
        node.local = LocalState
                .initial(new LocalState.Self(n("n1"), "life-n1-2", traits, Inheritance.NOTHING, pausing));
        node.rejoin();
        return node;
    }

    /** Adopts a transition, and shows it to the controller. */
    OneNode given(Story.Draft... drafts) {
        assertThat(story.adopt(drafts)).isInstanceOf(Outcome.Accepted.class);
        observeState();
        return this;
    }

    /** The next daemon of this node, as a member with a lease. */
    OneNode restarted(Inheritance inheritance) {
        var next = new OneNode(story, "life-n1-2", local.self().traits(), inheritance);
        next.rejoin();
        return next;
    }

    /** The next daemon, which finds the holds of this one with that deadline. */
    OneNode restarted(long deadline) {
        return restarted(new Inheritance(new GuardOrders(deadline, orders.holds()), Set.of()));
    }

    /** Shows the state to a node that is not a member in it, commits its join, and gives it a lease. */
    void rejoin() {
        observeState();
        if (submitted().isEmpty()) {
            pass(LEASE.plus(BUDGET));
        }
        commit();
        renew();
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

    /** Several events are one batch. */
    List<NodeEffect> tell(NodeEvent... events) {
        var step = NodeController.step(local, List.of(events),
                new Now(Story.NOON.plusNanos(now).plus(wallStep), now));
        local = step.state();
        effects.clear();
        effects.addAll(step.effects());
        all(NodeEffect.Instruct.class).forEach(instruct -> orders = instruct.orders());
        return effects;
    }

    /** Passes the story's current state to the controller. */
    List<NodeEffect> observeState() {
        return tell(new NodeEvent.Applied(story.state()));
    }

    List<NodeEffect> renew() {
        return tell(new NodeEvent.LeaseHeld(local.mine().equals(Incarnation.NONE) ? i(1) : local.mine(),
                now + LEASE.toNanos()));
    }

    /** Passes time with a renewal in each period. Returns the commands that were submitted. */
    List<Command> live(Duration time) {
        var commands = new ArrayList<Command>();
        for (long period = 0; period < time.dividedBy(PERIOD); period++) {
            now += PERIOD.toNanos();
            renew();
            commands.addAll(commands());
        }
        return commands;
    }

    List<NodeEffect> pass(Duration time) {
        now += time.toNanos();
        return tell(new NodeEvent.Woken());
    }

    /** The executor finds that the resources would end as their terms promise. */
    OneNode examined() {
        tell(new NodeEvent.Examined(all(NodeEffect.Examine.class).getFirst().basedOn(), Set.of()));
        return this;
    }

    /** Has every resource stopped, and not paused, when the lease ends. */
    OneNode stopping() {
        story.crm("rsc_defaults on-lease-loss=stop");
        observeState();
        return this;
    }

    /** Reports the result of the action with that number. */
    List<NodeEffect> ended(int number, ExitCode exit) {
        return tell(
                new NodeEvent.ActionEnded(story.action(number).id(), new AgentOutcome.Exited(exit, "", ""),
                        Duration.ofMillis(5)));
    }

    /** Applies the only submitted command and passes the new state to the controller. */
    void commit() {
        commit(submitted().getLast());
    }

    void commit(NodeEffect.Submit submit) {
        var outcome = story.apply(submit.command());
        observeState();
        tell(new NodeEvent.Answered(submit, outcome));
    }

    /** Makes the resource run here, with its start committed and no longer in the transition. */
    OneNode running(String resource) {
        story.adopt(Story.fresh(Story.start("n1", local.mine().value(), resource)));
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

    /** The last orders that the guardian was given. */
    GuardOrders orders() {
        return orders;
    }

    /** When the guardian acts on the resource. */
    long guard(String resource) {
        var hold = orders.holds().get(new ResourceId(resource));
        return hold == null ? Hold.NEVER : hold.guardianAt(orders.base());
    }

    Hold.Stage stage(String resource) {
        return local.holds().of(new ResourceId(resource)).orElseThrow().stage();
    }

    boolean isIn(LocalState.Intent intent) {
        return local.phase().equals(new LocalState.Phase.In(i(1), intent));
    }

    Configuration configuration() {
        return story.state().configuration();
    }
}
