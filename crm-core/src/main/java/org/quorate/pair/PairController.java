package org.quorate.pair;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.quorate.decision.fencing.FenceSeries;
import org.quorate.decision.fencing.PowerQuestions;
import org.quorate.decision.fencing.WitnessOrder;
import org.quorate.membership.Leadership;
import org.quorate.membership.NodeName;
import org.quorate.model.options.UnfencedPair;
import org.quorate.model.text.Durations;
import org.quorate.model.text.EnumWords;
import org.quorate.pair.PairState.Stage;
import org.quorate.rules.Observers;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.state.Warrant;
import org.quorate.state.ownership.Pairs;
import org.quorate.state.ownership.Stopgaps;

/**
 * Lets one node of a pair go on alone, and any node on the operator's word (docs/design/pair.md).
 *
 * <p>The replica is closed before its log is read or the peer is shot, and stays closed until that has ended.
 * Otherwise the peer could reboot, rejoin and start a resource before the device's late answer declares it
 * off.
 */
public final class PairController {

    /** How long a daemon that has just started waits for its peer, which may be starting too. */
    private static final Duration COLD_START = Duration.ofSeconds(2);

    /** The same in an unfenced pair, where a network that is late at boot would give data two owners. */
    private static final Duration UNFENCED_START = Duration.ofSeconds(20);
    /** How long a node waits before it serves by itself if the other data node, or its own link, was away. */
    private static final Duration UNHURRIED = Duration.ofSeconds(3);
    /** How long a log may have no leader while the peer is out and is heard: it may be added by half. */
    private static final Duration LEADERLESS = Duration.ofSeconds(3);
    private static final Duration REPORT_EVERY = Duration.ofMillis(500);
    private static final Duration PROPOSE_EVERY = Duration.ofSeconds(1);
    private static final Duration LOOK_EVERY = Duration.ofMillis(100);
    /** The interval while the node is about to serve by itself. */
    private static final Duration LOOK_CLOSELY = Duration.ofMillis(10);
    /** A node that cannot record that it goes on alone would only leave its peer switched off. */
    private static final String UNWRITABLE = "this node's log cannot be written; crm status says why";

    private final NodeName self;
    private final PairInputs inputs;
    private final Instant wall;
    private final long now;
    private final Timers timers;
    private final Optional<LoneStart> loneStart;
    private final List<PairEffect> effects = new ArrayList<>();
    private Stage stage;
    private Optional<WholeLog> examined;
    private Attempts attempts;
    private long notBefore;
    private PairState.Reported report;
    private String waiting;

    private PairController(PairState state, PairInputs inputs, Instant wall, long now) {
        this.inputs = inputs;
        this.wall = wall;
        this.now = now;
        self = state.self();
        timers = state.timers().after(inputs, self, now);
        loneStart = LoneStart.of(inputs, self, wall);
        stage = state.stage();
        boolean isSilent = isSilent();
        examined = state.examined().filter(log -> log.applied().position().equals(inputs.state().position()))
                .filter(_ -> isSilent || inputs.leadership() instanceof Leadership.NoLeader);
        attempts = isSilent ? state.attempts() : Attempts.NONE;
        notBefore = state.notBefore();
        report = state.report();
        waiting = isSilent ? state.waiting() : "";
    }

    /** The new state and the effects of an event. */
    public record Step(PairState state, List<PairEffect> effects) {

        public Step {
            effects = List.copyOf(effects);
        }
    }

    /** Whether a change of the state or the lease needs a step. Larger clusters need none. */
    public static boolean isConcerned(ClusterState state) {
        return Stopgaps.dataNodes(state).size() == 2 || Pairs.isPair(state);
    }

    public static Step step(PairState state, PairEvent event, PairInputs inputs, Instant wall, long now) {
        var step = new PairController(state, inputs, wall, now);
        step.take(event);
        step.reportToNode();
        return new Step(new PairState(step.self, step.stage, step.timers, step.examined, step.attempts,
                step.notBefore, step.report, step.waiting), step.effects);
    }

    private boolean isSilent() {
        return timers.silence().compareTo(inputs.timings().lease()) >= 0;
    }

    private void take(PairEvent event) {
        switch (event) {
            case PairEvent.Looked() -> look();
            case PairEvent.FoundOff _ when loneStart.isPresent() -> {
                effects.add(
                        new PairEffect.Say(loneStart.get().peer() + " is off, so this node goes on alone"));
                effects.add(new PairEffect.Vouch());
            }
            case PairEvent.FoundOff(var askedAt) -> {
                attempts = attempts.foundOff(askedAt);
                look();
            }
            case PairEvent.ForceAsked(var user) -> force(user);
            case PairEvent.Closed closed -> closed(closed);
            case PairEvent.ShotEnded(var isOff) -> shotEnded(isOff);
            case PairEvent.Opened() -> {
                if (stage instanceof Stage.Opening(var then)) {
                    effects.addAll(then);
                    stage = new Stage.Watching();
                }
            }
        }
    }

    private void look() {
        if (stage instanceof Stage.Shooting && !isSilent()) {
            effects.add(new PairEffect.HoldFire());
        }
        if (!(stage instanceof Stage.Watching)) {
            return;
        }
        if (inputs.view().logFault().isPresent()) {
            waiting = isSilent() ? UNWRITABLE : "";
            return;
        }
        if (Pairs.peerLeftBehind(inputs.state(), self).isPresent()) {
            waiting = loneStart.filter(_ -> isSilent()).map(LoneStart::why).orElse("");
            loneStart.filter(start -> isSilent() && start.isQuestionDue(attempts, now)).ifPresent(start -> {
                attempts = attempts.failed().asked(now);
                start.questions().forEach(question -> effects.add(new PairEffect.AskPower(question, now)));
            });
        }
        if (inputs.leadership() instanceof Leadership.Leads && now >= notBefore
                && Pairs.areDue(inputs.state(), inputs.atSetUp())) {
            notBefore = now + PROPOSE_EVERY.toNanos();
            effects.add(new PairEffect.Propose(new Command.FormPair(inputs.atSetUp(), wall)));
        }
        if (Pairs.isPair(inputs.state()) && inputs.replicas().size() > 1 && (isSilent() || isLeaderless())) {
            var decision = PeerDecision.of(examined.orElseGet(() -> WholeLog.asApplied(inputs)), inputs, self,
                    wall);
            if (isDue(decision)) {
                close(Optional.empty());
            } else if (decision instanceof PeerDecision.Shoots shoots) {
                askPower(shoots);
            }
        }
    }

    private void askPower(PeerDecision.Shoots shoots) {
        if (attempts.equals(Attempts.NONE) && timers.observed(now).compareTo(shoots.ifOff()) >= 0) {
            attempts = attempts.asked(now);
            PowerQuestions.of(inputs.state(), self, shoots.peer(), wall)
                    .forEach(question -> effects.add(new PairEffect.AskPower(question, now)));
        }
    }

    private boolean isLeaderless() {
        return now - timers.ledAt() >= LEADERLESS.toNanos();
    }

    /** Also notes what the node waits for. */
    private boolean isDue(PeerDecision decision) {
        waiting = switch (decision) {
            case PeerDecision.Out() -> "";
            case PeerDecision.Shoots(var peer, _, var after, _) -> attempts.failures() > 0
                    ? "the fence device has failed to turn " + peer + " off, and is tried again"
                    : peer + " is fenced after a silence of " + Durations.text(after);
            case PeerDecision.Waits(var why) -> why;
        };
        return switch (decision) {
            case PeerDecision.Out() -> isLeaderless()
                    || timers.watched(now)
                            .compareTo(timers.hasHadLease() ? inputs.timings().lease() : COLD_START) >= 0;
            case PeerDecision.Shoots(_, _, var after, var ifOff) ->
                now >= notBefore && timers.observed(now).compareTo(attempts.isOff() ? ifOff : after) >= 0;
            case PeerDecision.Waits _ -> false;
        };
    }

    private void force(String user) {
        var forced = ForcedQuorum.of(inputs, self, wall);
        if (!(stage instanceof Stage.Watching)) {
            effects.add(new PairEffect.Answer(new ForcedQuorum(forced.warrant(), forced.others(),
                    Optional.of(
                            "this node is fencing its peer, or going on alone; look again in a minute"))));
        } else if (forced.refusal().isPresent()) {
            effects.add(new PairEffect.Answer(forced));
        } else if (loneStart.isPresent()) {
            effects.add(new PairEffect.Say("this node goes on alone, as confirmed by " + user));
            effects.add(new PairEffect.Vouch());
            effects.add(new PairEffect.Answer(forced));
        } else {
            close(Optional.of(user));
        }
    }

    private void close(Optional<String> forcedBy) {
        stage = new Stage.Closing(forcedBy);
        effects.add(new PairEffect.Close());
    }

    private void closed(PairEvent.Closed closed) {
        if (!(stage instanceof Stage.Closing(var forcedBy))) {
            return;
        }
        if (inputs.view().logFault().isPresent()) {
            var forced = ForcedQuorum.of(inputs, self, wall);
            var refusal = new ForcedQuorum(forced.warrant(), forced.others(), Optional.of(UNWRITABLE));
            reopen(forcedBy.isPresent() ? List.of(new PairEffect.Answer(refusal)) : List.of());
            return;
        }
        var log = WholeLog.of(inputs.state(), closed.later(), closed.replicas());
        examined = Optional.of(log);
        if (forcedBy.isPresent()) {
            var forced = ForcedQuorum.of(log, inputs, self, wall);
            var answer = List.<PairEffect>of(new PairEffect.Answer(forced));
            if (forced.refusal().isPresent()) {
                reopen(answer);
            } else {
                goAlone(log,
                        warranted(log, forced.warrant(), "confirmed by " + forcedBy.get(), closed.epoch()),
                        answer);
            }
            return;
        }
        var decision = PeerDecision.of(log, inputs, self, wall);
        if (decision instanceof PeerDecision.Out) {
            goAlone(log, warranted(log, Warrant.OUT, "", closed.epoch()), List.of());
        } else if (isDue(decision) && decision instanceof PeerDecision.Shoots(var peer, var ways, _, _)) {
            var shot = ways.get(attempts.failures() % ways.size());
            waiting = peer + " is being fenced with " + shot.name();
            stage = new Stage.Shooting(log, shot, closed.epoch());
            effects.add(new PairEffect.Say(
                    waiting + ", after a silence of " + timers.watched(now).toMillis() + " ms"));
            effects.add(log.isWitness(shot)
                    ? new PairEffect.Condemn(WitnessOrder.inPair(log.states(), peer).orElseThrow())
                    : new PairEffect.Shoot(shot.off()));
        } else {
            reopen(List.of());
        }
    }

    private void shotEnded(boolean isOff) {
        if (!(stage instanceof Stage.Shooting(var log, var shot, var epoch))) {
            return;
        }
        if (isOff) {
            goAlone(log, warranted(log, Warrant.FENCED, shot.name().value(), epoch),
                    shot.on().<PairEffect>map(PairEffect.PowerOn::new).stream().toList());
        } else {
            attempts = attempts.failed();
            notBefore = now + FenceSeries.pauseAfter(attempts.failures()).toNanos();
            reopen(List.of());
        }
    }

    private Command.WentAlone warranted(WholeLog log, Warrant warrant, String how, long epoch) {
        return new Command.WentAlone(self, warrant, how, epoch,
                log.last().voters().or(inputs.atSetUp(), wall).version(), inputs.atSetUp(), wall);
    }

    private void goAlone(WholeLog log, Command.WentAlone command, List<PairEffect> then) {
        stage = new Stage.Opening(then);
        examined = Optional.empty();
        waiting = "";
        if (command.warrant() != Warrant.OUT && !inputs.own().isCurrent()) {
            effects.add(new PairEffect.Vouch());
        }
        effects.add(
                new PairEffect.Say("this node goes on alone: warrant=" + EnumWords.word(command.warrant())));
        effects.add(new PairEffect.GoAlone(command,
                log.last().voters().lineage().next(command.epoch(), Map.of())));
    }

    private void reopen(List<PairEffect> then) {
        stage = new Stage.Opening(then);
        effects.add(new PairEffect.Reopen());
    }

    /** Keeps the node controller informed while there is no lease, and asks for the next look. */
    private void reportToNode() {
        var state = inputs.state();
        if (inputs.hasLease() || !Stopgaps.areWanted(state)) {
            if (Pairs.isPair(state) && (!inputs.hasLease() || !state.voters().awaited().isEmpty())) {
                effects.add(new PairEffect.LookAgain(LOOK_EVERY));
            }
            return;
        }
        var patience = patienceBeforeServing();
        boolean isCutOff = timers.watched(now).compareTo(patience) >= 0
                && (loneStart.isPresent() || inputs.view().contactAge().compareTo(patience) >= 0);
        var next = new PairEffect.Report(isCutOff, attributesToReport());
        if (!next.equals(report.what()) || (isCutOff && now - report.at() >= REPORT_EVERY.toNanos())) {
            report = new PairState.Reported(next, now);
            effects.add(next);
        }
        boolean isImminent = !isCutOff && patience.minus(timers.watched(now)).compareTo(LOOK_EVERY) < 0;
        effects.add(new PairEffect.LookAgain(isImminent ? LOOK_CLOSELY : LOOK_EVERY));
    }

    /**
     * A node whose link returns hears its observer before it has rejoined. It must not take back what it has
     * given up, so the good news waits.
     */
    private SortedMap<String, String> attributesToReport() {
        var configuration = inputs.state().configuration();
        var told = report.what().attributes();
        boolean hasGivenUp = Observers.areAsked(configuration, told)
                && !Observers.answer(configuration, told);
        return hasGivenUp && now - timers.observedFrom() < UNHURRIED.toNanos() ? told : inputs.attributes();
    }

    /** Only a node that may have had something to hand over is replaced at once. */
    private Duration patienceBeforeServing() {
        var state = inputs.state();
        var detection = inputs.timings().failureDetection();
        var presence = Stopgaps.dataNodes(state).stream().filter(node -> !node.equals(self))
                .flatMap(node -> Stream.ofNullable(state.nodes().get(node))).map(NodeStatus::presence)
                .findFirst()
                .orElse(Presence.LOST);
        if (!timers.hasHadLease()) {
            return detection
                    .plus(UnfencedPair.isConfirmed(state.configuration()) ? UNFENCED_START : COLD_START);
        }
        return switch (presence) {
            case MEMBER, LEAVING -> detection;
            case RESTARTING -> Command.NodeRestarting.WINDOW;
            case LEFT, LOST, FENCED -> detection.plus(UNHURRIED);
        };
    }
}
