package org.quorate.api;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentCatalog;
import org.quorate.agent.AgentMetadata;
import org.quorate.agent.Objection;
import org.quorate.agent.Vault;
import org.quorate.agent.WitnessSettings;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.control.ClusterHistory;
import org.quorate.api.control.DecisionView;
import org.quorate.api.control.Invitations;
import org.quorate.api.control.LocalView;
import org.quorate.api.control.Punctuality;
import org.quorate.daemon.journal.HistoryStore;
import org.quorate.executor.PlainVault;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Leadership;
import org.quorate.membership.MembershipView;
import org.quorate.membership.NodeName;
import org.quorate.membership.ThreadPriority;
import org.quorate.membership.Vitals;
import org.quorate.model.AgentName;
import org.quorate.model.ResourceId;
import org.quorate.model.WitnessAgents;
import org.quorate.pair.ForcedQuorum;
import org.quorate.rules.KillableAgents;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.Position;
import org.quorate.state.ResourceOnNode;
import org.quorate.state.Story;
import org.quorate.state.Voter;
import org.quorate.state.Warrant;
import org.quorate.state.apply.Apply;
import org.quorate.state.ownership.FeatureLevel;
import org.quorate.state.work.Reason;
import org.quorate.status.Touch;

/** An in-process daemon that applies commands with the real code, without a log. */
public final class FakeControl implements ClusterControl {

    public ClusterHistory history = HistoryStore.open(
            Path.of("target", "histories", UUID.randomUUID().toString()),
            InstantSource.system());

    public static final NodeName N1 = new NodeName("n1");
    public static final NodeName N2 = new NodeName("n2");

    private static final AgentName STATEFUL = AgentName.ocf("quorate", "Stateful");
    private static final AgentMetadata.Action PROMOTE = new AgentMetadata.Action("promote",
            Duration.ofSeconds(10), Duration.ZERO, 0, "");

    /** An agent that is not listed, and whose parameters can hold secrets. */
    private static final AgentName LOGIN = AgentName.ocf("quorate", "Login");

    private final List<CompletableFuture<Long>> waiting = new ArrayList<>();
    private ClusterState state = ClusterState.EMPTY;
    /** The states that this node still has to pass through, oldest first. */
    private final Queue<ClusterState> unapplied = new ArrayDeque<>();
    private long revision = 1;
    private boolean agrees = true;
    private Duration lease = Duration.ofMillis(200);
    private DecisionView decision = DecisionView.idle(Long.MAX_VALUE, new TreeMap<>());

    public FakeControl() {
        for (var node : List.of(N1, N2)) {
            apply(new Command.NodeJoined(node, new Incarnation(1), "life of " + node, new NodeStatus.Traits(
                    NodeStatus.Kind.NODE, NodeStatus.Isolation.GUARDIAN, FeatureLevel.NEWEST),
                    Instant.EPOCH));
        }
        apply(new Command.RaiseLevel(FeatureLevel.NEWEST, Instant.EPOCH));
    }

    /** Makes this a cluster of the last release, in which that further node is not upgraded yet. */
    public synchronized void beInARollingUpgrade(NodeName old) {
        var position = state.position();
        state = state.withPosition(new Position(position.index(), position.relevant(), Position.FIRST_LEVEL));
        apply(new Command.TurnOnGraces(Instant.EPOCH));
        apply(new Command.NodeJoined(old, new Incarnation(1), "life of " + old,
                Story.traitsAt(FeatureLevel.NEWEST - 1), Instant.EPOCH));
    }

    /** Simulates a loss of quorum. */
    public synchronized void loseQuorum() {
        lease = Duration.ZERO;
        disagree();
        touch();
    }

    synchronized void regainQuorum() {
        lease = Duration.ofMillis(200);
        agrees = true;
        touch();
    }

    public synchronized void disagree() {
        agrees = false;
    }

    public synchronized void decide(DecisionView made) {
        decision = made;
        touch();
    }

    /** Commits a command that this node applies only later: one for each wait for a change. */
    public synchronized void commitElsewhere(Command command) {
        unapplied.add(state);
        apply(command);
    }

    /** Sets what an agent would have reported. */
    public void runs(String resource, NodeName node, Activity activity) {
        change(now -> now.with(new ResourceId(resource), now.resource(new ResourceId(resource)).with(node,
                ResourceOnNode.UNKNOWN.withActivity(activity))));
    }

    /** Ends a resource's requests, as the cluster does when they are fulfilled. */
    public void endRequests(String resource) {
        change(now -> now.with(new ResourceId(resource),
                now.resource(new ResourceId(resource)).withRequests(List.of())));
    }

    /** Brings the cluster into any state. */
    public synchronized void change(UnaryOperator<ClusterState> how) {
        state = how.apply(state);
        touch();
    }

    private synchronized org.quorate.state.Outcome apply(Command command) {
        var applied = Apply.apply(state, state.position().index() + 1, command);
        state = applied.state();
        touch();
        return applied.outcome();
    }

    private void touch() {
        revision++;
        waiting.forEach(one -> one.complete(revision));
        waiting.clear();
    }

    public synchronized int watchers() {
        return (int) waiting.stream().filter(change -> !change.isDone()).count();
    }

    /** The reasons reported against any move. */
    public List<String> obstacles = List.of();

    @Override
    public ClusterHistory history() {
        return history;
    }

    @Override
    public synchronized LocalView view() {
        return new LocalView("demo", N1, "test", revision,
                new LocalView.Quorum(lease, new TreeSet<>(Set.of(N1, N2))),
                new Leadership.Follows(N2, 3), new MembershipView(new TreeMap<>(), new TreeMap<>(),
                        Duration.ofMillis(10), true, logWaited, logFault),
                Path.of("/var/log/quorate/quorated.log"));
    }

    @Override
    public Touch inTouch() {
        return inTouch;
    }

    Touch inTouch = Touch.NONE;
    public Optional<Instant> now = Optional.empty();

    @Override
    public Instant at() {
        return now.orElseGet(ClusterControl.super::at);
    }

    public Duration logWaited = Duration.ZERO;
    public Optional<String> logFault = Optional.empty();

    /** The priority of the heartbeats. */
    public ThreadPriority urgency = ThreadPriority.REAL_TIME;

    @Override
    public Punctuality punctuality() {
        var gaps = new TreeMap<>(Map.of(N2, Duration.ofMillis(140)));
        return new Punctuality(
                new Vitals(urgency, Duration.ofMillis(3), Duration.ofMillis(190), gaps, 1, 2),
                ThreadPriority.FAVOURED, Duration.ofMillis(5), Duration.ofMillis(370));
    }

    @Override
    public synchronized ClusterState state() {
        return unapplied.isEmpty() ? state : unapplied.element();
    }

    @Override
    public List<Voter> votersAtSetUp() {
        return atSetUp;
    }

    public List<Voter> atSetUp = List.of(voter("n1", 1), voter("n2", 2), voter("n3", 3));

    private static AgentMetadata.Parameter parameter(String name) {
        return new AgentMetadata.Parameter(name, "string", "", "", Set.of(), "", "");
    }

    private static Voter voter(String name, int last) {
        return new Voter(new NodeName(name), NodeStatus.Kind.NODE, 1, "10.0.0." + last + ":7480",
                List.of("10.0.0." + last + ":7481"));
    }

    @Override
    public synchronized DecisionView decision(ClusterState state) {
        return decision;
    }

    @Override
    public String words(Reason reason) {
        return reason.kind() + " " + reason.facts();
    }

    @Override
    public List<String> explain(ResourceId resource, Collection<NodeName> nodes) {
        return List.of(resource + " is explained" + (nodes.isEmpty() ? "" : " for " + nodes));
    }

    @Override
    public AgentCatalog agents() {
        return new AgentCatalog() {

            @Override
            public SortedSet<AgentName> agents() {
                return new TreeSet<>(Set.of(AgentName.ocf("quorate", "Dummy"), STATEFUL));
            }

            @Override
            public Lookup metadata(AgentName name) {
                if (name.equals(WitnessAgents.OWN)) {
                    return new Lookup.Found(WitnessSettings.metadata(name));
                }
                if (name.equals(LOGIN) || name.equals(KillableAgents.ON_SHARED_DATA)) {
                    return new Lookup.Found(new AgentMetadata(name, "1", "Logs in", "",
                            Stream.of("password", "community", "opts").map(FakeControl::parameter).toList(),
                            List.of()));
                }
                var actions = name.equals(STATEFUL) ? List.of(PROMOTE) : List.<AgentMetadata.Action>of();
                return agents().contains(name)
                        ? new Lookup.Found(
                                new AgentMetadata(name, "1", "Does nothing", "",
                                        name.equals(STATEFUL) ? List.of(parameter("password")) : List.of(),
                                        actions))
                        : new Lookup.Unknown(
                                "there is no agent " + name + "; did you mean 'ocf:quorate:Dummy'?");
            }
        };
    }

    @Override
    public Vault vault() {
        return new PlainVault();
    }

    public final List<String> authors = new ArrayList<>();

    /** The nodes that lag behind. */
    public Set<NodeName> late = Set.of();

    @Override
    public boolean hasApplied(NodeName node, long index) {
        return !late.contains(node);
    }

    @Override
    public synchronized CompletionStage<Answer> submit(Command command, String author, Duration limit) {
        authors.add(author);
        if (!agrees) {
            return CompletableFuture.completedFuture(new Answer.NotAgreed("no quorum"));
        }
        if (!unapplied.isEmpty()) {
            unapplied.add(state);
        }
        return CompletableFuture.completedFuture(new Answer.Said(apply(command), state.position().index()));
    }

    @Override
    public synchronized CompletionStage<Long> changed(long known, Duration limit) {
        if (unapplied.poll() != null) {
            touch();
        }
        if (known != revision) {
            return CompletableFuture.completedFuture(revision);
        }
        var change = new CompletableFuture<Long>();
        waiting.add(change);
        return change.completeOnTimeout(known, limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public CompletionStage<Departure> restart(Duration limit) {
        return CompletableFuture.completedFuture(new Departure.Left());
    }

    /** What forcing the quorum does. */
    ForcedQuorum forcing = new ForcedQuorum(Warrant.FORCED, List.of(voter("n2", 2), voter("n3", 3)),
            Optional.empty());
    /** Who has forced it. */
    final List<String> forcedBy = new ArrayList<>();

    @Override
    public ForcedQuorum forcedQuorum() {
        return forcing;
    }

    @Override
    public CompletionStage<ForcedQuorum> forceQuorum(String user) {
        forcedBy.add(user);
        return CompletableFuture.completedFuture(forcing);
    }

    @Override
    public List<String> moveObstacles(Command.MoveResource move) {
        return obstacles;
    }

    @Override
    public CompletionStage<Departure> leave(String why, Duration limit) {
        return CompletableFuture.completedFuture(new Departure.Leaving(List.of(why)));
    }

    @Override
    public CompletionStage<Optional<List<Objection>>> inquire(String life, List<AgentCall> calls) {
        return CompletableFuture.completedFuture(objections);
    }

    /** What a node says to an inquiry; empty if it does not answer. */
    public Optional<List<Objection>> objections = Optional.of(List.of());

    @Override
    public Invitations invitations() {
        return (life, _, _) -> new Invitations.Invitation("10.0.0.1", "secret.pin", Instant.EPOCH.plus(life));
    }

    private final FakeKeys keys = new FakeKeys();

    @Override
    public FakeKeys keys() {
        return keys;
    }

    @Override
    public CompletableFuture<byte[]> give(NodeName node, byte[] command) {
        return CompletableFuture.failedFuture(new IllegalStateException("there is no connection"));
    }

    public boolean hasJustRestarted;

    @Override
    public boolean hasJustRestarted() {
        return hasJustRestarted;
    }
}
