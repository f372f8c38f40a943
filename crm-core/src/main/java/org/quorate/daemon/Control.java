package org.quorate.daemon;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentCatalog;
import org.quorate.agent.Objection;
import org.quorate.agent.Vault;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.control.ClusterHistory;
import org.quorate.api.control.DecisionView;
import org.quorate.api.control.DecisionViews;
import org.quorate.api.control.LocalView;
import org.quorate.api.control.NoQuorumView;
import org.quorate.api.control.Punctuality;
import org.quorate.codec.CommandCodec;
import org.quorate.codec.OutcomeCodec;
import org.quorate.daemon.enrolment.EnrolmentDesk;
import org.quorate.daemon.keys.ClusterVault;
import org.quorate.daemon.keys.KeptJoinKeys;
import org.quorate.daemon.keys.KeyKeeper;
import org.quorate.daemon.loop.Inbox;
import org.quorate.daemon.loop.PairKeeper;
import org.quorate.daemon.loop.QuorumLossRecord;
import org.quorate.daemon.process.RestartMark;
import org.quorate.daemon.replica.ReplicatedState;
import org.quorate.daemon.replica.Revisions;
import org.quorate.daemon.settings.DaemonSettings;
import org.quorate.daemon.settings.VoterAddresses;
import org.quorate.dc.Deputy;
import org.quorate.decision.Explain;
import org.quorate.executor.AlertRunner;
import org.quorate.executor.isolation.Guardian;
import org.quorate.executor.isolation.Pauses;
import org.quorate.history.EntryNotes;
import org.quorate.membership.NodeName;
import org.quorate.membership.Submission;
import org.quorate.membership.assembly.MembershipAssembly;
import org.quorate.model.Release;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Printable;
import org.quorate.node.NodeEvent;
import org.quorate.node.ShutdownBlockers;
import org.quorate.pair.ForcedQuorum;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.ResourceOnNode;
import org.quorate.state.Voter;
import org.quorate.state.work.Reason;
import org.quorate.status.GuardianTiming;
import org.quorate.status.Touch;

/** Implements {@link ClusterControl} for this daemon. */
final class Control implements ClusterControl {

    /** A restarted daemon reads its log and joins in this time, even on a busy machine. */
    private static final Duration REJOIN = Duration.ofSeconds(8);

    private final long rejoinsUntilNanos;
    private final DaemonSettings settings;
    private final ReplicatedState replicated;
    private final MembershipAssembly membership;
    private final AgentCatalog agents;
    private final Vault vault;
    private final InquiryDesk inquiries;
    private final Pauses pauses;
    private final AlertRunner alerts;
    private final Inbox inbox;
    private final CompletionStage<String> ended;
    private final VoterAddresses places;
    private final ClusterHistory history;
    private final Supplier<Punctuality> punctuality;
    private final Revisions revisions = new Revisions();
    private final EnrolmentDesk invitations;
    private final KeyKeeper keys;
    private final TouchKeeper touchKeeper;
    private final DecisionCache decisions = new DecisionCache(System::nanoTime);
    private final Alone alone;
    private final AtomicReference<QuorumLossRecord> quorumLoss = new AtomicReference<>(QuorumLossRecord.NONE);

    /** The parts of the daemon that the control uses. */
    record Parts(ReplicatedState replicated, MembershipAssembly membership, Agents agents, Inbox inbox,
            CompletionStage<String> ended, VoterAddresses places, Supplier<Punctuality> punctuality,
            Alone alone) {}

    /** This node while it has no quorum, and the resources that it serves by itself meanwhile. */
    record Alone(QuorumLossRecord.Self self, PairKeeper pair,
            Supplier<SortedMap<ResourceId, ResourceOnNode>> served) {}

    /** This node's agents, the vault for their secrets, the way to ask other nodes' agents, and pausing. */
    record Agents(AgentCatalog installed, ClusterVault vault, InquiryDesk inquiries, Pauses pauses,
            AlertRunner alerts) {}

    Control(DaemonSettings settings, Parts parts, ClusterHistory history) {
        this.history = history;
        this.settings = settings;
        rejoinsUntilNanos = System.nanoTime()
                + (new RestartMark(settings.folders().run()).isSet() ? REJOIN.toNanos() : 0);
        replicated = parts.replicated();
        membership = parts.membership();
        agents = parts.agents().installed();
        vault = parts.agents().vault();
        inquiries = parts.agents().inquiries();
        pauses = parts.agents().pauses();
        alerts = parts.agents().alerts();
        inbox = parts.inbox();
        ended = parts.ended();
        places = parts.places();
        punctuality = parts.punctuality();
        alone = parts.alone();
        keys = new KeyKeeper(this, parts.membership(), parts.agents().vault());
        touchKeeper = new TouchKeeper(this, membership::reach);
        invitations = new EnrolmentDesk(settings, this,
                new KeptJoinKeys(keys, parts.membership().exchange()));
        parts.membership().exchange().hostWith(invitations::host);
    }

    /** Signals that the status has changed. */
    void touch() {
        revisions.advance();
    }

    /** Records whether this node holds its lease. */
    void quorate(boolean isQuorate) {
        var now = Instant.now();
        quorumLoss.updateAndGet(before -> isQuorate ? before.held() : before.lost(now));
        touch();
    }

    /** Notes what this node has released, paused or resumed by itself. */
    void follow(NodeEvent event) {
        switch (event) {
            case NodeEvent.Isolated(var resource, var how) -> letGo(resource, how);
            case NodeEvent.Paused(var resource, var isCertain) when isCertain ->
                letGo(resource, "paused; it resumes if no other node has taken it");
            case NodeEvent.Resumed(var resource, _) ->
                quorumLoss.updateAndGet(before -> before.resumed(resource));
            default -> {
                // The log learns of all else.
            }
        }
    }

    private void letGo(ResourceId resource, String how) {
        var mine = state().incarnation(settings.node());
        quorumLoss.updateAndGet(before -> before.letGo(mine, resource, how));
        touch();
    }

    TouchKeeper touchKeeper() {
        return touchKeeper;
    }

    @Override
    public Touch inTouch() {
        return touchKeeper.now();
    }

    @Override
    public List<String> unsafe() {
        return SecurityWarnings.of(settings);
    }

    @Override
    public NoQuorumView alone() {
        return quorumLoss.get().of(state(), alone.self()).serving(settings.node(), alone.served().get());
    }

    @Override
    public ForcedQuorum forcedQuorum() {
        return alone.pair().preview();
    }

    @Override
    public CompletionStage<ForcedQuorum> forceQuorum(String user) {
        return alone.pair().force(user);
    }

    @Override
    public LocalView view() {
        var lease = membership.lease().untilBoottimeNanos();
        var left = lease == org.quorate.membership.Lease.NONE
                ? 0
                : Math.max(0, lease - membership.clock().nanos());
        var quorum = new LocalView.Quorum(Duration.ofNanos(left), places.voters(state()))
                .onceJoined(membership.leaseHolder(), state().incarnation(settings.node()));
        return new LocalView(settings.cluster(), settings.node(), Release.VERSION, revisions.current(),
                quorum,
                Deputy.office(membership.log().leadership(), settings.node(), keys.restricted(), state()),
                membership.view(), settings.folders().log());
    }

    @Override
    public boolean hasJustRestarted() {
        return System.nanoTime() - rejoinsUntilNanos < 0;
    }

    @Override
    public List<String> notes() {
        var notes = new ArrayList<>(ClusterControl.super.notes());
        pauses.obstacle().flatMap(why -> PauseNote.of(state(), settings.node(), why)).ifPresent(notes::add);
        notes.addAll(alone.pair().notes());
        int links = places.atSetUp().getFirst().heartbeats().size();
        if (state().voters().all().stream().anyMatch(voter -> voter.heartbeats().size() != links)) {
            notes.add("this daemon does not use the changed links yet; type: crm cluster restart");
        }
        alerts.failing().forEach(id -> notes.add("alert " + id + " has failed on this node in the last "
                + "hour; the reason is in " + settings.folders().log()));
        return notes;
    }

    @Override
    public Optional<GuardianTiming> guardianTiming() {
        return Guardian.timing(settings.folders().run());
    }

    @Override
    public Punctuality punctuality() {
        return punctuality.get();
    }

    @Override
    public ClusterState state() {
        return replicated.current();
    }

    @Override
    public List<Voter> votersAtSetUp() {
        return places.atSetUp();
    }

    @Override
    public DecisionView decision(ClusterState state) {
        return decisions.of(dated(state));
    }

    @Override
    public ClusterState dated(ClusterState state) {
        return replicated.ages().dated(state).state();
    }

    @Override
    public String words(Reason reason) {
        return Printable.line(Explain.text(reason));
    }

    @Override
    public List<String> explain(ResourceId resource, Collection<NodeName> nodes) {
        return DecisionViews.explain(dated(state()), Instant.now(), resource, nodes);
    }

    @Override
    public ClusterHistory history() {
        return history;
    }

    @Override
    public List<String> moveObstacles(Command.MoveResource move) {
        return Explain.moveObstacles(dated(state()), Instant.now(), move);
    }

    @Override
    public AgentCatalog agents() {
        return agents;
    }

    @Override
    public CompletionStage<Optional<List<Objection>>> inquire(String life, List<AgentCall> calls) {
        return inquiries.ask(life, calls);
    }

    @Override
    public CompletableFuture<byte[]> give(NodeName node, byte[] command) {
        return membership.give(node, command);
    }

    @Override
    public Set<NodeName> replicas() {
        return membership.replica().replicas();
    }

    @Override
    public Vault vault() {
        return vault;
    }

    @Override
    public boolean hasApplied(NodeName node, long index) {
        return node.equals(settings.node()) || membership.hasApplied(node, index);
    }

    @Override
    public CompletionStage<Answer> submit(Command command, String author, Duration limit) {
        var refusal = replicated.refusal(command);
        if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(
                    new Answer.Said(new Outcome.Refused(List.of(refusal.get())), state().position().index()));
        }
        var entry = CommandCodec.encode(command, EntryNotes.NONE.by(author));
        return membership.log().submit(entry, limit).handle((submission, error) -> {
            if (error != null) {
                return new Answer.Unsure(String.valueOf(error.getMessage()));
            }
            return switch (submission) {
                case Submission.Agreed(var at, var reply) -> new Answer.Said(OutcomeCodec.decode(reply), at);
                case Submission.Refused(var why) -> new Answer.NotAgreed(why);
                case Submission.Unknown(var why) -> new Answer.Unsure(why);
            };
        });
    }

    @Override
    public CompletionStage<Long> changed(long known, Duration limit) {
        return revisions.changed(known, limit);
    }

    @Override
    public KeyKeeper keys() {
        return keys;
    }

    @Override
    public EnrolmentDesk invitations() {
        return invitations;
    }

    @Override
    public CompletionStage<Departure> leave(String why, Duration limit) {
        return departing(new NodeEvent.LeaveAsked(),
                () -> ShutdownBlockers.of(replicated.current(), settings.node()),
                limit);
    }

    @Override
    public CompletionStage<Departure> restart(Duration limit) {
        return departing(new NodeEvent.RestartAsked(),
                () -> List.of("operations of resources are still under way"), limit);
    }

    private CompletionStage<Departure> departing(NodeEvent wish, Supplier<List<String>> inTheWay,
            Duration limit) {
        inbox.accept(wish);
        return ended.<Departure>thenApply(_ -> new Departure.Left()).toCompletableFuture().copy()
                .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(_ -> new Departure.Leaving(inTheWay.get()));
    }
}
