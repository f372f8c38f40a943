package org.quorate.decision.fencing;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.quorate.agent.FenceAction;
import org.quorate.agent.FenceOrder;
import org.quorate.agent.FenceOutcome;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.rules.ClusterOptions;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.Evidence;
import org.quorate.state.Evidence.Finding;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.FeatureLevel;
import org.quorate.state.ownership.Owners;

/**
 * One node's part in asking the fence devices whether the members are on ({@link DeviceTrust}). A device is
 * asked about a member until it says "on", then daily, and anew after each join: a virtual machine may have
 * come back on another host.
 *
 * @param turns where each question stands that this node is to ask
 */
public record PlugChecks(Map<Question, Turn> turns) {

    public static final PlugChecks NONE = new PlugChecks(Map.of());

    private static final Duration DAILY = Duration.ofDays(1);
    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(2);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);
    /** A device may allow only one session, so its start on another node goes first. */
    private static final Duration START_GOES_FIRST = Duration.ofSeconds(10);

    public PlugChecks {
        turns = Collections.unmodifiableMap(new LinkedHashMap<>(turns));
    }

    /** What is asked. It is another question once the parameters or the member's incarnation change. */
    public record Question(ResourceId device, NodeName node, Incarnation incarnation, String wiring,
            boolean isStarted) {}

    /** The stage of a question. Times are in nanoseconds on CLOCK_BOOTTIME. */
    public sealed interface Turn {}

    /** It is asked at that time, or a day later if the log has the answer that is hoped for by then. */
    record Waiting(long until, Duration pause, boolean isAnswered) implements Turn {}

    record Asking(Duration pause) implements Turn {}

    /** The device has said "off". That is true of a machine that has just died, so listen for it. */
    record Listening(long until, Duration pause) implements Turn {}

    /** The outcome of an {@link Ask}. */
    public record Answer(Question question, FenceOutcome outcome) {}

    /** Run that order, and pass its outcome to a later step. */
    public record Ask(Question question, FenceOrder order) {}

    /**
     * What the node knows.
     *
     * @param heard how long ago it last heard each other node
     */
    public record Knowledge(ClusterState state, NodeName self, Map<NodeName, Duration> heard,
            boolean isInsecure,
            Instant wall, long now) {}

    /** The checks after a step, what to do, and when the next step is due unless something happens before. */
    public record Step(PlugChecks checks, List<Ask> asks, List<Evidence.Plug> reports, OptionalLong nextAt) {}

    /** A device that is to switch a member's power. */
    record Subject(Primitive device, NodeName node) {}

    static List<Subject> subjects(ClusterState state, Instant now) {
        var configuration = state.configuration();
        if (configuration.primitives().stream().noneMatch(Primitive::isFenceDevice)
                || !FeatureLevel.isNewest(state)
                || !ClusterOptions.of(configuration).fencing().enabled()) {
            return List.of();
        }
        var attributes = new EffectiveAttributes(configuration, now);
        var trust = new DeviceTrust(state, attributes);
        var devices = new FenceDevices(configuration, attributes, now);
        return members(state).flatMap(node -> devices.against(node).stream()
                .flatMap(method -> method.devices().stream()).distinct()
                .flatMap(id -> configuration.primitive(id).stream()).filter(trust::isSwitch)
                .map(device -> new Subject(device, node))).toList();
    }

    private static Stream<NodeName> members(ClusterState state) {
        return state.nodes().entrySet().stream()
                .filter(node -> node.getValue().presence() == NodeStatus.Presence.MEMBER
                        && node.getValue().traits().kind() == NodeStatus.Kind.NODE)
                .map(Map.Entry::getKey);
    }

    public Step step(List<Answer> answers, Knowledge known) {
        var subjects = subjects(known.state(), known.wall());
        return subjects.isEmpty()
                ? new Step(NONE, List.of(), List.of(), OptionalLong.empty())
                : new Round(turns, answers, known).over(subjects);
    }

    /** The work of one step. */
    private static final class Round {

        private final Map<Question, Turn> before;
        private final List<Answer> answers;
        private final Knowledge known;
        private final ClusterState state;
        private final FenceDevices devices;
        private final DeviceTrust trust;
        private final Map<Question, Turn> turns = new LinkedHashMap<>();
        private final List<Ask> asks = new ArrayList<>();
        private final List<Evidence.Plug> reports = new ArrayList<>();

        Round(Map<Question, Turn> before, List<Answer> answers, Knowledge known) {
            this.before = before;
            this.answers = answers;
            this.known = known;
            state = known.state();
            var attributes = new EffectiveAttributes(state.configuration(), known.wall());
            devices = new FenceDevices(state.configuration(), attributes, known.wall());
            trust = new DeviceTrust(state, attributes);
        }

        Step over(List<Subject> subjects) {
            for (var subject : subjects) {
                var id = subject.device().id();
                if (asker(subject).equals(Optional.of(known.self()))) {
                    var question = new Question(id, subject.node(), state.incarnation(subject.node()),
                            DeviceTrust.wiring(subject.device(), subject.node()), runs(id, known.self()));
                    turns.put(question, next(question));
                }
            }
            List.copyOf(turns.keySet()).forEach(this::askIfDue);
            return new Step(new PlugChecks(turns), asks, reports, turns.entrySet().stream()
                    .mapToLong(each -> dueAt(each.getKey(), each.getValue()))
                    .filter(at -> at > known.now() && at != Long.MAX_VALUE).min());
        }

        /** The member on which the device runs is known to reach it. */
        private Optional<NodeName> asker(Subject subject) {
            var id = subject.device().id();
            return members(state).filter(node -> !devices.isBanned(id, FenceOrders.facts(state, node)))
                    .min(Comparator.<NodeName, Boolean>comparing(node -> !runs(id, node))
                            .thenComparing(node -> node.equals(subject.node())));
        }

        private boolean runs(ResourceId device, NodeName node) {
            return state.resource(device).on(node).activity() instanceof Activity.Active;
        }

        private Turn next(Question question) {
            return switch (before.get(question)) {
                case null ->
                    new Waiting(known.now() + (question.isStarted() ? 0 : START_GOES_FIRST.toNanos()),
                            SHORTEST_PAUSE, false);
                case Asking(var pause) when answer(question).isPresent() ->
                    answered(question, answer(question).get(), pause);
                case Listening(var until, var pause) when known.now() >= until -> {
                    if (isHeard(question.node())) {
                        report(question, Finding.OFF_WHILE_ALIVE);
                    }
                    yield after(pause, false);
                }
                case Turn unchanged -> unchanged;
            };
        }

        private Optional<FenceOutcome> answer(Question question) {
            return answers.stream().filter(answer -> answer.question().equals(question)).map(Answer::outcome)
                    .findFirst();
        }

        private Turn answered(Question question, FenceOutcome outcome, Duration pause) {
            switch (outcome) {
                case FenceOutcome.Done _ -> report(question, Finding.ON);
                case FenceOutcome.NoStatus _ -> report(question, Finding.NO_STATUS);
                case FenceOutcome.IsOff _ -> {
                    return new Listening(known.now() + 2 * detection().toNanos(), pause);
                }
                case FenceOutcome.Failed _,FenceOutcome.TimedOut _,FenceOutcome.NotInstalled _ -> {
                    // An error changes nothing: an earlier "on" stays good.
                }
            }
            return after(pause, true);
        }

        /** Two times D have passed since the answer, so what was heard within D was sent after it. */
        private boolean isHeard(NodeName node) {
            return node.equals(known.self())
                    || known.heard().getOrDefault(node, DAILY).compareTo(detection()) < 0;
        }

        private Duration detection() {
            return Owners.timings(state.configuration()).failureDetection();
        }

        private Waiting after(Duration pause, boolean isAnswered) {
            var longer = pause.multipliedBy(2);
            return new Waiting(known.now() + pause.toNanos(),
                    longer.compareTo(LONGEST_PAUSE) < 0 ? longer : LONGEST_PAUSE, isAnswered);
        }

        private long dueAt(Question question, Turn turn) {
            return switch (turn) {
                case Waiting(var until, _, var isAnswered) -> isAnswered && trust
                        .finding(question.device(), question.node())
                        .filter(finding -> finding != Finding.OFF_WHILE_ALIVE).isPresent()
                                ? until + DAILY.toNanos()
                                : until;
                case Listening(var until, _) -> until;
                case Asking _ -> Long.MAX_VALUE;
            };
        }

        /** A device gets one question at a time, so that its monitor need not wait for many. */
        private void askIfDue(Question question) {
            if (!(turns.get(question) instanceof Waiting waiting) || known.now() < dueAt(question, waiting)
                    || turns.entrySet().stream().anyMatch(other -> other.getValue() instanceof Asking
                            && other.getKey().device().equals(question.device()))) {
                return;
            }
            var device = devices.of(FenceMethod.of(question.device()),
                    FenceOrders.facts(state, known.self()));
            if (device.getFirst().agent().equals(DeviceTrust.DUMMY)) {
                report(question, known.isInsecure() ? Finding.NO_STATUS : Finding.DUMMY);
                turns.put(question, after(waiting.pause(), true));
                return;
            }
            asks.add(new Ask(question, new FenceOrder(device, FenceAction.STATUS, question.node().value(),
                    ClusterOptions.of(state.configuration()).fencing().timeout(), Duration.ZERO)));
            turns.put(question, new Asking(waiting.pause()));
        }

        private void report(Question question, Finding finding) {
            if (!trust.finding(question.device(), question.node()).equals(Optional.of(finding))) {
                reports.add(
                        new Evidence.Plug(question.device(), question.node(), question.wiring(), finding));
            }
        }
    }
}
