package org.quorate.daemon.loop;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.quorate.agent.FenceOutcome;
import org.quorate.codec.CommandCodec;
import org.quorate.daemon.alerts.Alerts;
import org.quorate.daemon.process.Crash;
import org.quorate.daemon.replica.ReplicatedState;
import org.quorate.daemon.settings.VoterAddresses;
import org.quorate.membership.LocalReplica;
import org.quorate.membership.assembly.MembershipAssembly;
import org.quorate.membership.priority.RealTime;
import org.quorate.membership.priority.Threads;
import org.quorate.membership.setup.Advice;
import org.quorate.node.NodeEvent;
import org.quorate.pair.ForcedQuorum;
import org.quorate.pair.LoneStart;
import org.quorate.pair.PairController;
import org.quorate.pair.PairEffect;
import org.quorate.pair.PairEvent;
import org.quorate.pair.PairInputs;
import org.quorate.pair.PairState;
import org.quorate.state.Command;
import org.quorate.state.ownership.Pairs;
import org.quorate.state.ownership.Stopgaps;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread of the {@link PairController}, and its effects. Those that block run on threads of their own.
 */
public final class PairKeeper implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PairKeeper.class);
    private static final Duration SUBMIT_LIMIT = Duration.ofSeconds(1);
    /** How long a node that has left waits until its peer knows that. The peer would fence it otherwise. */
    private static final Duration FAREWELL = Duration.ofSeconds(2);
    private static final Duration FAREWELL_POLL = Duration.ofMillis(10);

    private final QuorumLossRecord.Self self;
    private final Parts parts;
    private final BooleanSupplier isLeaving;
    private final MembershipAssembly membership;
    private final EventThread<PairEvent> thread;
    private final AtomicBoolean lookWaits = new AtomicBoolean();
    private final Queue<CompletableFuture<ForcedQuorum>> forcing = new ConcurrentLinkedQueue<>();
    private volatile PairState state;
    private Runnable holdFire = () -> {};

    /** The parts of the daemon that it uses. */
    public record Parts(ReplicatedState replicated, MembershipAssembly membership, VoterAddresses places,
            AttributeKeeper attributes, Effects effects, JoinRecord joins, Inbox node, Alerts alerts) {}

    public PairKeeper(QuorumLossRecord.Self self, Parts parts, BooleanSupplier isLeaving) {
        this.self = self;
        this.parts = parts;
        this.isLeaving = isLeaving;
        membership = parts.membership();
        state = PairState.initial(self.node(), membership.clock().nanos());
        thread = new EventThread<>("quorate-pair", membership.clock(), new EventThread.Work<>(
                RealTime::favourThisThread, events -> events.forEach(this::step), new PairEvent.Looked()));
    }

    public void start() {
        thread.start();
    }

    /** Signals a change of the state, the lease or the leader. Thread-safe; returns at once. */
    public void update() {
        if (PairController.isConcerned(parts.replicated().current())
                && lookWaits.compareAndSet(false, true)) {
            thread.offer(new PairEvent.Looked());
        }
    }

    /** What forcing the quorum would do now. Thread-safe. */
    public ForcedQuorum preview() {
        return ForcedQuorum.of(inputs(), self.node(), Instant.now());
    }

    /** Whether the node must not join yet, because of a {@link LoneStart}. Thread-safe. */
    public boolean awaitsPeer() {
        return LoneStart.of(inputs(), self.node(), Instant.now()).isPresent();
    }

    /** Completes when the log is open again, or the request is refused. Thread-safe. */
    public CompletionStage<ForcedQuorum> force(String user) {
        var answer = new CompletableFuture<ForcedQuorum>();
        forcing.add(answer);
        thread.offer(new PairEvent.ForceAsked(user));
        return answer;
    }

    /** What the operator should know of this node's peer. Thread-safe. */
    public List<String> notes() {
        var notes = new ArrayList<String>();
        membership.replica().rivals()
                .forEach(rival -> notes.add(Advice.rival(rival) + ". " + Advice.ONE_OF_TWO));
        var voters = parts.replicated().current().voters();
        boolean hasLease = membership.lease().isHeld(membership.clock().nanos());
        boolean needsForce = !hasLease && Pairs.peer(parts.replicated().current(), self.node()).isPresent();
        membership.stalePeers().forEach((node, why) -> {
            if (voters.allow(node) || voters.awaited(node).isPresent()) {
                notes.add("node " + node + " says: " + why
                        + (needsForce ? ". " + Advice.forceFirst(node) : ""));
            }
        });
        var waiting = state.waiting();
        if (!waiting.isEmpty() && !hasLease && !Stopgaps.isUnfenced(parts.replicated().current())) {
            notes.add("this node cannot make a quorum by itself yet: " + waiting);
        }
        return notes;
    }

    private PairInputs inputs() {
        var current = parts.replicated().current();
        var own = current.nodes().get(self.node());
        if (own != null && own.life().equals(self.life())) {
            parts.joins().note(current.voters());
        }
        boolean isCurrent = parts.joins().isCurrent(current.voters())
                || !membership.replica().kin().isEmpty();
        return new PairInputs(current, parts.places().atSetUp(), membership.view(),
                membership.lease().isHeld(membership.clock().nanos()), membership.log().leadership(),
                membership.replica().replicas(), parts.attributes().wanted(),
                new PairInputs.Own(parts.joins().hasJoined(), isLeaving.getAsBoolean(), isCurrent));
    }

    private void step(PairEvent event) {
        lookWaits.set(false);
        var step = PairController.step(state, event, inputs(), Instant.now(), membership.clock().nanos());
        if (!step.state().waiting().isEmpty() && !step.state().waiting().equals(state.waiting())) {
            say("the peer does not answer; " + step.state().waiting());
        }
        state = step.state();
        thread.cancelTimer();
        step.effects().forEach(this::perform);
    }

    private void perform(PairEffect effect) {
        var replica = membership.replica();
        switch (effect) {
            case PairEffect.Close() -> aside(() -> replica.suspend().map(PairKeeper::closed));
            case PairEffect.Reopen() -> opening(replica::resume);
            case PairEffect.GoAlone(var command, var lineage) ->
                opening(() -> replica.resumeAlone(lineage, CommandCodec.encode(command)));
            case PairEffect.Shoot(var order) -> holdFire = parts.effects().fence(order,
                    outcome -> shotEnded(order.target(), outcome));
            case PairEffect.Condemn(var order) -> holdFire = parts.effects().fence(order,
                    outcome -> shotEnded(order.target().value(), outcome));
            case PairEffect.AskPower(var question, var askedAt) ->
                parts.effects().askPower(question, () -> thread.offer(new PairEvent.FoundOff(askedAt)));
            case PairEffect.HoldFire() -> holdFire.run();
            case PairEffect.PowerOn(var order) -> parts.effects().fence(order, _ -> {});
            case PairEffect.Propose(var command) ->
                membership.log().submit(CommandCodec.encode(command), SUBMIT_LIMIT).thenRun(this::update);
            case PairEffect.Report(var isCutOff, var attributes) ->
                parts.node().accept(new NodeEvent.Unheard(isCutOff, attributes));
            case PairEffect.Vouch() -> parts.joins().vouch();
            case PairEffect.Answer(var outcome) -> {
                for (var asker = forcing.poll(); asker != null; asker = forcing.poll()) {
                    asker.complete(outcome);
                }
            }
            case PairEffect.LookAgain(var after) ->
                thread.wakeAt(membership.clock().nanos() + after.toNanos());
            case PairEffect.Say(var line) -> say(line);
        }
    }

    private void say(String line) {
        if (Pairs.isPeerAwayAsPlanned(parts.replicated().current(), self.node())) {
            LOG.info("{}", line);
        } else {
            LOG.warn("{}", line);
        }
    }

    /** A shot that was called off, because the peer is back, is no failure. */
    private void shotEnded(String peer, FenceOutcome outcome) {
        boolean isRepeated = state.attempts().failures() > 0;
        thread.offer(new PairEvent.ShotEnded(outcome instanceof FenceOutcome.Done));
        if (!(outcome instanceof FenceOutcome.Done)
                && !membership.lease().isHeld(membership.clock().nanos())) {
            parts.alerts().fencingFailed(parts.replicated().current(), peer, isRepeated);
        }
    }

    private static PairEvent closed(LocalReplica.Closed closed) {
        var later = new TreeMap<Long, Command>();
        closed.commands().forEach((index, command) -> later.put(index, CommandCodec.decode(command)));
        return new PairEvent.Closed(later, closed.replicas(), new SecureRandom().nextLong() | 1);
    }

    private void opening(Runnable work) {
        aside(() -> {
            work.run();
            return Optional.of(new PairEvent.Opened());
        });
    }

    private void aside(Supplier<Optional<PairEvent>> work) {
        Threads.start(Thread.ofPlatform().name("replica").daemon().uncaughtExceptionHandler(Crash::end),
                () -> work.get().ifPresent(thread::offer));
    }

    @Override
    public void close() {
        thread.close();
        var current = parts.replicated().current();
        var own = current.nodes().get(self.node());
        long until = System.nanoTime() + FAREWELL.toNanos();
        Pairs.peer(current, self.node()).filter(peer -> Pairs.isIn(current, peer)).ifPresent(peer -> {
            while (own != null && !membership.hasApplied(peer, own.changedAt())
                    && System.nanoTime() - until < 0) {
                LockSupport.parkNanos(FAREWELL_POLL.toNanos());
            }
        });
    }
}
