package org.quorate.simulation.exhaustive;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;
import org.quorate.model.AgentName;
import org.quorate.model.Constraint;
import org.quorate.model.Extras;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Score;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.simulation.exhaustive.Host.DaemonState;
import org.quorate.simulation.exhaustive.Host.Health;
import org.quorate.simulation.exhaustive.Host.Post;
import org.quorate.simulation.exhaustive.Instance.Owned;
import org.quorate.simulation.exhaustive.SearchState.Spent;
import org.quorate.simulation.scenario.GraceSetup;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange.Origin;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.FeatureLevel;
import org.quorate.state.ownership.Graces;

/** Builds the initial state at time zero: all nodes are members with leases, and one runs the resource. */
final class InitialState {

    /** The limit of rounds for the cluster to settle. */
    private static final int MOST_ROUNDS = 60;

    private final Instance instance;
    private final HostStepCache hosts;
    private final LogTree journal;
    private final NextSteps moves;
    private final Agreed empty;

    InitialState(Instance instance, HostStepCache hosts, LogTree journal, NextSteps moves, Agreed empty) {
        this.instance = instance;
        this.hosts = hosts;
        this.journal = journal;
        this.moves = moves;
        this.empty = empty;
    }

    SearchState whole() {
        var down = new ArrayList<Host>();
        instance.machines()
                .forEach((name,
                        kind) -> down.add(hosts.intern(new Host(new Host.Identity(name, Health.DOWN, 0),
                                MachineState.BARE, empty, DaemonState.none(name, kind, empty.standings()),
                                Post.EMPTY))));
        var whole = settled(new SearchState(0, empty, down.stream()
                .map(p -> hosts.react(p, 0, new LocalEvent.Restart(empty)).after()).toList(),
                Spent.NOTHING, Replica.All.NONE));
        whole = agreed(whole, new Command.RaiseLevel(FeatureLevel.NEWEST, NextSteps.AT));
        if (instance.isPair()) {
            whole = agreed(whole, new Command.FormPair(instance.voters(), NextSteps.AT));
        }
        var configured = journal.append(whole.newest(), configuration()).entry().orElseThrow();
        whole = settled(whole.with(configured));
        if (whole.active() != 1) {
            throw new IllegalStateException("the resource is active " + whole.active() + " times");
        }
        return whole;
    }

    /** See {@link Instance.Opening#GIVEN_AWAY}. */
    SearchState givenAway(SearchState atRest) {
        var owner = atRest.host(first(atRest, Host::isActive));
        var whole = atRest.with(hosts.react(owner, 0, new LocalEvent.Restart(atRest.newest())).after());
        whole = caughtUp(
                whole.with(journal.append(whole.newest(), new Agreed.Token(owner.name, owner.life + 1))),
                owner.name);
        var former = Objects.requireNonNull(whole.newest().state().nodes().get(owner.name)).incarnation();
        whole = agreed(whole, new Command.NodeLost(owner.name, former, "", NextSteps.AT));
        whole = agreed(whole, moves.decided(whole.newest()).orElseThrow());
        whole = caughtUp(next(whole, owner.name, moves::offers), owner.name);
        return agreed(whole, moves.decided(whole.newest()).orElseThrow());
    }

    /** See {@link Instance.Opening#COPIED}. */
    SearchState copied(SearchState atRest) {
        var owner = atRest.host(first(atRest, Host::isActive));
        var whole = atRest.with(hosts.react(owner, 0, new LocalEvent.Copied()).after());
        whole = caughtUp(
                whole.with(journal.append(whole.newest(), new Agreed.Token(owner.name, owner.life + 1))),
                owner.name);
        whole = caughtUp(next(whole, owner.name, moves::offers), owner.name);
        return agreed(whole, moves.decided(whole.newest()).orElseThrow());
    }

    /** See {@link Instance.Opening#MOVING}. */
    SearchState moving(SearchState atRest) {
        var from = first(atRest, Host::isActive);
        var to = first(atRest, host -> !host.isActive() && instance.kind(host.name) == NodeStatus.Kind.NODE);
        var whole = agreed(atRest, NextSteps.move(to, 0));
        whole = agreed(whole, moves.decided(whole.newest()).orElseThrow());
        whole = caughtUp(whole, from);
        whole = next(whole, from, moves::agents);
        return caughtUp(next(whole, from, moves::offers));
    }

    /** See {@link Instance.Opening#RESTARTING}. */
    SearchState restarting(SearchState atRest) {
        var owner = first(atRest, Host::isActive);
        var asked = hosts.react(atRest.host(owner), 0, new LocalEvent.RestartAsked()).after();
        return caughtUp(next(atRest.with(asked), owner, moves::offers));
    }

    /** See {@link Instance.Opening#CLOSED}. */
    SearchState closed(SearchState atRest) {
        var whole = moves.later(moves.later(atRest));
        var machine = whole.host(first(atRest, Host::isActive)).machine;
        if (!machine.isClosed() || machine.service() != MachineState.Service.PAUSED) {
            throw new IllegalStateException("the guardian has not paused the resource: " + machine);
        }
        return whole;
    }

    /** See {@link Instance.Opening#PAUSED_AND_BACK}. */
    SearchState pausedAndBack(SearchState atRest) {
        var owner = first(atRest, Host::isActive);
        var loss = new Command.NodeLost(owner, atRest.newest().state().incarnation(owner), "", NextSteps.AT);
        return caughtUp(next(caughtUp(agreed(closed(atRest), loss)), owner, moves::offers));
    }

    private SearchState caughtUp(SearchState from) {
        var whole = from;
        for (var host : from.hosts()) {
            whole = caughtUp(whole, host.name);
        }
        return whole;
    }

    private static NodeName first(SearchState whole, Predicate<Host> which) {
        return whole.hosts().stream().filter(which).findFirst().orElseThrow().name;
    }

    private interface Steps {

        void find(SearchState whole, Host host, List<NextSteps.Next> found);
    }

    /** Takes the first of these steps that is possible for the host. */
    private static SearchState next(SearchState whole, NodeName name, Steps steps) {
        var found = new ArrayList<NextSteps.Next>();
        steps.find(whole, whole.host(name), found);
        return found.getFirst().whole();
    }

    private SearchState caughtUp(SearchState whole, NodeName name) {
        return whole.with(
                hosts.react(whole.host(name), whole.time(), new LocalEvent.CatchUp(whole.newest())).after());
    }

    private SearchState agreed(SearchState whole, Command command) {
        return whole.with(journal.append(whole.newest(), command).entry().orElseThrow());
    }

    private SearchState settled(SearchState from) {
        var whole = from;
        for (int round = 0; round < MOST_ROUNDS; round++) {
            var next = round(whole);
            if (next.equals(whole)) {
                return whole;
            }
            whole = next;
        }
        throw new IllegalStateException("not settled after " + MOST_ROUNDS + " rounds");
    }

    /** Takes each kind of fault-free step once. */
    private SearchState round(SearchState from) {
        var whole = from;
        for (int i = 0; i < whole.hosts().size(); i++) {
            var offered = new ArrayList<NextSteps.Next>();
            moves.offers(whole, whole.hosts().get(i), offered);
            if (!offered.isEmpty()) {
                whole = offered.getFirst().whole();
            }
            whole = whole.with(hosts.react(whole.hosts().get(i), 0,
                    new LocalEvent.CatchUp(whole.newest())).after());
            var ending = new ArrayList<NextSteps.Next>();
            moves.agents(whole, whole.hosts().get(i), ending);
            if (!ending.isEmpty()) {
                whole = ending.getFirst().whole();
            }
            for (int v = 0; v < whole.hosts().size(); v++) {
                var exchanged = new ArrayList<NextSteps.Next>();
                moves.exchange(whole, whole.hosts().get(i), whole.hosts().get(v), exchanged);
                if (!exchanged.isEmpty()) {
                    whole = exchanged.getFirst().whole();
                }
            }
        }
        var decided = moves.decided(whole.newest());
        return decided.isEmpty()
                ? whole
                : whole.with(journal.append(whole.newest(), decided.get()).entry().orElseThrow());
    }

    private Command configuration() {
        boolean hasRoles = instance.owned() != Owned.STARTED;
        // Recurring monitors change no owner, and would only multiply the states.
        var operations = Stream.concat(
                Stream.of("start", "stop", "monitor", "promote", "demote").limit(hasRoles ? 5 : 3)
                        .map(InitialState::operation),
                Stream.of(turnedOff("1s", "Started"), turnedOff("2s", "Promoted")).limit(hasRoles ? 2 : 1))
                .toList();
        var db = new ResourceId("db");
        var edits = new ArrayList<ConfigurationEdit>();
        edits.add(new ConfigurationEdit.PutResource(new Resource.Primitive(db,
                AgentName.parse("ocf:pacemaker:Dummy").orElseThrow(), List.of(), List.of(),
                operations)));
        if (hasRoles) {
            edits.addAll(promotable(db));
        }
        if (instance.isPair()) {
            edits.add(new ConfigurationEdit.PutResource(new Resource.Primitive(NextSteps.DEVICE,
                    AgentName.parse("stonith:fence_switch").orElseThrow(),
                    List.of(NvSet.of(Map.of("pcmk_host_list", "n1 n2"))), List.of(), List.of())));
        }
        edits.add(instance.grace()
                .map(grace -> new ConfigurationEdit.SetMeta(db, "grace", grace.toMillis() + "ms"))
                .orElse(new ConfigurationEdit.SetMeta(db, "on-lease-loss", "stop")));
        edits.add(GraceSetup.defaultGrace(instance.grace().map(_ -> Graces.DEFAULT.toMillis()).orElse(0L)));
        return new Command.EditConfiguration("db", NextSteps.AT, new Origin("root", "n1", "search"), "", -1,
                edits);
    }

    /** Prefers earlier nodes for promotion. Agents set no scores. */
    private List<ConfigurationEdit> promotable(ResourceId db) {
        var clone = new ResourceId("db-clone");
        var edits = new ArrayList<ConfigurationEdit>();
        edits.add(new ConfigurationEdit.PutResource(new Resource.Clone(clone, db, Resource.Clone.Form.CLONE,
                List.of(), List.of(NvSet.of(Map.of("promotable", "true"))), Extras.NONE)));
        int score = 100;
        for (var node : instance.machines().keySet()) {
            if (instance.kind(node) == NodeStatus.Kind.NODE) {
                edits.add(new ConfigurationEdit.PutConstraint(new Constraint.Location(
                        new ResourceId("on-" + node), clone,
                        new Constraint.Preference.OfNode(node, new Score(score)),
                        Extras.NONE.with("role", "Promoted"))));
                score /= 2;
            }
        }
        if (instance.owned() == Owned.PROMOTED_DEVICE) {
            edits.add(new ConfigurationEdit.SetMeta(db, "isolation", "fence"));
        }
        return edits;
    }

    private static Operation turnedOff(String interval, String role) {
        return operation("monitor").with("interval", interval).with("role", role).with("enabled", "false");
    }

    private static Operation operation(String name) {
        return new Operation(name, new TreeMap<>(Map.of("interval", "0", "timeout", "1s")),
                NvSet.of(Map.of()));
    }
}
