package org.quorate.simulation.exhaustive;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.quorate.decision.Scheduler;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.simulation.exhaustive.Instance.Limits;
import org.quorate.simulation.exhaustive.LocalEvent.Ending;
import org.quorate.simulation.exhaustive.SearchState.Spent;
import org.quorate.simulation.world.CommandText;
import org.quorate.simulation.world.Seams;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus.Kind;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.Graces;
import org.quorate.state.work.Work;

/** Generates the possible next steps. An undelivered message is lost; a host that takes no step is paused. */
final class NextSteps {

    static final Instant AT = Instant.parse("2026-01-01T12:00:00Z");
    static final ResourceId DB = new ResourceId("db");
    static final ResourceId DEVICE = new ResourceId("switch");

    /** A step's description and the resulting state. */
    record Next(Supplier<String> what, SearchState whole) {}

    private final Instance instance;
    private final Limits limits;
    private final Seams seams;
    private final HostStepCache hosts;
    private final Exchanges exchanges;
    private final LogTree journal;
    private final Agreed base;
    private final Map<Agreed, Optional<Command>> decisions = new HashMap<>();

    /** @param base the log that every daemon finds on its disk at a restart */
    NextSteps(Instance instance, Seams seams, HostStepCache hosts, LogTree journal, Agreed base) {
        this.instance = instance;
        this.limits = instance.limits();
        this.seams = seams;
        this.hosts = hosts;
        this.exchanges = new Exchanges(hosts);
        this.journal = journal;
        this.base = base;
    }

    /** All possible steps, always in the same order. */
    List<Next> of(SearchState whole) {
        var found = new ArrayList<Next>();
        if (whole.time() < limits.times()) {
            found.add(new Next(() -> "time passes", later(whole)));
        }
        for (var host : whole.hosts()) {
            if (host.isUp()) {
                if (mayUseALease(host, whole.time())) {
                    look(whole, host, found);
                    whole.hosts().forEach(voter -> exchange(whole, host, voter, found));
                }
                catchUps(whole, host, found);
                offers(whole, host, found);
            }
            agents(whole, host, found);
            restart(whole, host, found);
        }
        decisions(whole, found);
        return found;
    }

    /**
     * A host needs no lease while it runs nothing and has nothing to start. A host with an unpromoted
     * instance needs one by the time of its promotion.
     */
    private boolean mayUseALease(Host host, int time) {
        return host.isActive() || host.machine.service() == MachineState.Service.PAUSED
                || isConcerned(host.applied, host.name)
                || (host.machine.service() == MachineState.Service.SHARED
                        && host.daemon.local().lease().untilBootNanos() <= instance.boot(host.name, time));
    }

    /** Whether the node may own the resource, or is ordered to start or promote it. */
    private static boolean isConcerned(Agreed applied, NodeName node) {
        var state = applied.state();
        return state.resource(DB).owners().stream().anyMatch(owner -> owner.node().equals(node))
                || state.progress().transition().actions().stream()
                        .anyMatch(action -> action.work() instanceof Work.Run run
                                && (run.isProbe() || Claims.isMadeBy(state, run))
                                && run.node().equals(node));
    }

    SearchState later(SearchState whole) {
        return whole.later(whole.hosts().stream()
                .map(p -> hosts.react(p, whole.time() + 1, new LocalEvent.TimePassed()).after())
                .toList());
    }

    private void look(SearchState whole, Host host, List<Next> found) {
        var after = hosts.react(host, whole.time(), new LocalEvent.Look()).after();
        if (after != host) {
            found.add(new Next(() -> host.name + " looks", whole.with(after)));
        }
    }

    /** Adds the exchanges between a host and a voter. The host checks its timers first. */
    void exchange(SearchState whole, Host host, Host voter, List<Next> found) {
        if (voter == host) {
            return;
        }
        for (var exchange : exchanges.of(host, voter, whole.time())) {
            var after = whole.with(exchange.voter()).with(exchange.asker());
            switch (exchange.arrival()) {
                case AT_ONCE -> found.add(new Next(exchange.what(), after));
                case LATE -> {
                    if (whole.spent().late() < limits.late()) {
                        found.add(new Next(exchange.what(),
                                after.with(whole.spent().oneMore(Spent.Kind.LATE))));
                    }
                }
            }
        }
    }

    private void catchUps(SearchState whole, Host host, List<Next> found) {
        for (var entry = whole.newest(); entry != null
                && entry.index() > host.applied.index(); entry = entry.before()) {
            var to = entry;
            if (!to.equals(whole.newest()) && !isTurningPoint(to)) {
                continue;
            }
            var after = hosts.react(host, whole.time(), new LocalEvent.CatchUp(to));
            found.add(new Next(() -> host.name + " applies all up to " + to, whole.with(after.after())));
        }
    }

    /** Whether stopping the catch-up at this entry can make a difference. */
    private static boolean isTurningPoint(Agreed entry) {
        return !(entry.content() instanceof Agreed.Ordered(var command))
                || !(command instanceof Command.ActionResult || command instanceof Command.ActionResults);
    }

    /**
     * Adds the steps that submit a host's commands. A voter that does not count yet does not ask to join, as
     * in the daemon's {@code JoinGate}.
     */
    void offers(SearchState whole, Host host, List<Next> found) {
        if (isFull(whole)) {
            return;
        }
        var token = new Agreed.Token(host.name, host.life);
        boolean counts = instance.isPair()
                ? host.applied.state().voters().allow(host.name)
                : host.daemon.heartbeats().counts();
        if (!counts && !instance.isPair() && !holds(whole.newest(), token)) {
            var entry = journal.append(whole.newest(), token);
            found.add(new Next(() -> entry + ": " + host.name + " lives, life " + host.life,
                    whole.with(entry)));
        }
        for (int i = 0; i < host.post.offers().size(); i++) {
            var command = host.post.offers().get(i).command();
            if (command instanceof Command.NodeJoined && !counts) {
                continue;
            }
            var appended = journal.append(whole.newest(), command);
            var told = hosts
                    .react(host, whole.time(), new LocalEvent.Answered(i, appended.outcome())).after();
            found.add(new Next(() -> CommandText.of(command) + " -> " + appended.outcome(),
                    whole.with(told).with(appended.entry().orElse(whole.newest()))));
        }
    }

    private boolean holds(Agreed newest, Agreed.Token token) {
        for (var entry = newest; entry != null; entry = entry.before()) {
            if (entry.content().equals(token)) {
                return true;
            }
        }
        return false;
    }

    boolean isFull(SearchState whole) {
        return whole.newest().index() - base.index() >= limits.entries();
    }

    /** Ends running agents, whether or not their daemon is alive. */
    void agents(SearchState whole, Host host, List<Next> found) {
        for (var agent : host.machine.agents()) {
            var well = hosts.react(host, whole.time(), new LocalEvent.AgentEnds(agent, Ending.WELL)).after();
            found.add(new Next(() -> agent + " of " + host.name + " succeeds", whole.with(well)));
            if (whole.spent().failures() < limits.failures()) {
                var badly = hosts.react(host, whole.time(), new LocalEvent.AgentEnds(agent, Ending.BADLY))
                        .after();
                found.add(new Next(() -> agent + " of " + host.name + " says that it failed",
                        whole.with(badly).with(whole.spent().oneMore(Spent.Kind.FAILURE))));
            }
        }
    }

    private void restart(SearchState whole, Host host, List<Next> found) {
        var spent = whole.spent();
        if (host.isUp() && host.isActive() && spent.planned() < limits.planned()) {
            var asked = hosts.react(host, whole.time(), new LocalEvent.RestartAsked()).after();
            found.add(new Next(() -> host.name + " is asked to restart its daemon",
                    whole.with(asked).with(spent.oneMore(Spent.Kind.PLANNED))));
        }
        if (host.isUp() && spent.restarts() >= limits.restarts()) {
            return;
        }
        var after = hosts.react(host, whole.time(), new LocalEvent.Restart(base)).after();
        found.add(new Next(() -> "the daemon of " + host.name + " is restarted",
                whole.with(after).with(host.isUp() ? spent.oneMore(Spent.Kind.RESTART) : spent)));
    }

    void decisions(SearchState whole, List<Next> found) {
        if (isFull(whole)) {
            return;
        }
        var newest = whole.newest();
        var spent = whole.spent();
        decided(newest).ifPresent(adopt -> agreed(whole, adopt, spent, found));
        seams.extraProposals(newest.state()).forEach(command -> agreed(whole, command, spent, found));
        endsOfGraces(whole, found);
        if (spent.losses() < limits.losses()) {
            var more = spent.oneMore(Spent.Kind.LOSS);
            newest.state().nodes().forEach((node, status) -> {
                if (status.isMember() && isConcerned(newest, node)) {
                    agreed(whole, new Command.NodeLost(node, status.incarnation(), "", AT), more, found);
                }
            });
        }
        if (spent.moves() < limits.moves()) {
            var more = spent.oneMore(Spent.Kind.MOVE);
            instance.machines().forEach((node, kind) -> {
                if (kind == Kind.NODE) {
                    agreed(whole, move(node, spent.moves()), more, found);
                }
            });
        }
    }

    /** Like a loss, the end of a grace may be noted at any time. No timer of a node is trusted for it. */
    private void endsOfGraces(SearchState whole, List<Next> found) {
        var state = whole.newest().state();
        state.nodes().forEach((node, status) -> {
            if (Graces.protects(state, node)) {
                agreed(whole, new Command.SilenceNoted(node, status.changedAt(),
                        instance.grace().orElseThrow(), AT), whole.spent(), found);
            }
        });
    }

    static Command move(NodeName to, int number) {
        return new Command.MoveResource("move" + number, DB, to, AT.plusSeconds(60), AT);
    }

    void agreed(SearchState whole, Command command, Spent spent, List<Next> found) {
        journal.append(whole.newest(), command).entry().ifPresent(entry -> found.add(
                new Next(() -> entry + ": " + CommandText.of(command), whole.with(entry).with(spent))));
    }

    /** The proposal of a DC that has applied the whole log. */
    Optional<Command> decided(Agreed newest) {
        return decisions.computeIfAbsent(newest, entry -> decide(entry.state()));
    }

    private static Optional<Command> decide(ClusterState state) {
        var decision = Scheduler.schedule(state, AT);
        return decision.isNeeded(state)
                ? Optional.of(new Command.AdoptTransition(decision.transition(), AT))
                : Optional.empty();
    }
}
