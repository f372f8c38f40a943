package org.quorate.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.ActionId;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.FeatureLevel;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.state.Outcome;

/** Orders, batches and retries the commands that this node submits to the log. */
final class Offers {

    /** The delay before the first retry of an unanswered command. */
    static final Duration RETRY = Duration.ofMillis(200);

    /** The longest delay between retries. */
    static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

    /** The limit on pending submissions of results. Further results wait, and are sent as a batch. */
    static final int MOST_APART = 2;

    /**
     * The limit on results per batch. Even with the longest exit reasons, a batch fits the entry limit of 1
     * MiB.
     */
    static final int MOST_TOGETHER = 100;

    private Offers() {}

    /**
     * Submits the results of one resource one at a time, so that the log has them in order. The last result
     * in the log sets the state, so a stop must not overtake the start that follows it.
     */
    static void inOrder(NodeStep turn, Command.ActionResult result) {
        var own = resource(turn, result);
        if (own.isPresent() && (isBusy(turn) || isBehindAnother(turn, own))) {
            turn.hold(result);
        } else {
            turn.submit(result);
        }
    }

    private static boolean isBusy(NodeStep turn) {
        return turn.state.outbox().resultsOffered() >= MOST_APART && mayTellTogether(turn);
    }

    private static boolean isBehindAnother(NodeStep turn, Optional<ResourceId> resource) {
        return turn.state.outbox().open().values().stream().flatMap(submit -> results(submit.command()))
                .anyMatch(earlier -> resource(turn, earlier).equals(resource));
    }

    private static boolean mayTellTogether(NodeStep turn) {
        return FeatureLevel.of(turn.cluster()) >= FeatureLevel.RESULTS_TOGETHER;
    }

    private static Stream<Command.ActionResult> results(Command command) {
        return switch (command) {
            case Command.ActionResult result -> Stream.of(result);
            case Command.ActionResults(var several, _) -> several.stream();
            default -> Stream.empty();
        };
    }

    private static Optional<ResourceId> resource(NodeStep turn, Command.ActionResult result) {
        return turn.cluster().progress().transition().action(result.action())
                .flatMap(action -> action.work().subject());
    }

    /** Submits the results that no longer wait for an earlier one, as a batch if there are several. */
    static void release(NodeStep turn) {
        var outbox = turn.state.outbox();
        if (outbox.held().isEmpty()) {
            return;
        }
        boolean together = mayTellTogether(turn);
        if (together && outbox.resultsOffered() >= MOST_APART) {
            return;
        }
        var ready = ready(turn, together);
        if (!together || ready.size() == 1) {
            for (var submit : ready) {
                turn.state = turn.state.withOutbox(turn.state.outbox().released(submit.number()));
                turn.add(submit);
            }
        } else if (!ready.isEmpty()) {
            ready.forEach(submit -> turn.state = turn.state
                    .withOutbox(turn.state.outbox().without(submit.number())));
            turn.submit(new Command.ActionResults(
                    ready.stream().flatMap(submit -> results(submit.command())).toList(), turn.now.wall()));
        }
    }

    /** A batch may have several results of one resource, because it keeps their order. */
    private static List<NodeEffect.Submit> ready(NodeStep turn, boolean together) {
        var outbox = turn.state.outbox();
        var told = new HashSet<ResourceId>();
        outbox.open().values().stream().filter(submit -> !outbox.held().contains(submit.number()))
                .flatMap(submit -> results(submit.command()))
                .forEach(result -> resource(turn, result).ifPresent(told::add));
        var ready = new ArrayList<NodeEffect.Submit>();
        for (var number : outbox.held()) {
            var submit = Objects.requireNonNull(outbox.open().get(number));
            boolean isFree = results(submit.command()).flatMap(result -> resource(turn, result).stream())
                    .allMatch(resource -> together ? !told.contains(resource) : told.add(resource));
            if (isFree) {
                ready.add(submit);
            }
            if (together && ready.size() == MOST_TOGETHER) {
                break;
            }
        }
        return ready;
    }

    /** An answer is final. A refused command has no effect later either. */
    static void answered(NodeStep turn, NodeEvent.Answered answered) {
        var submitted = answered.submitted();
        if (!turn.state.outbox().open().containsKey(submitted.number())) {
            return;
        }
        var outbox = turn.state.outbox();
        turn.state = turn.state.withOutbox(isYetToBeSeen(turn.cluster(), submitted.command())
                ? outbox.retried(submitted.number())
                : outbox.without(submitted.number()));
        if (answered.outcome() instanceof Outcome.Refused(var problems)) {
            turn.say(
                    "refused command=" + submitted.command().getClass().getSimpleName() + " why=\"" + problems
                            + "\"");
            if (submitted.command() instanceof Command.NodeJoined) {
                Joining.refused(turn);
            }
        }
    }

    /**
     * Whether the command changes this node's presence, and the local state does not show that yet. Such a
     * command is never refused, so the state will follow its answer. It must not be submitted again
     * meanwhile.
     */
    private static boolean isYetToBeSeen(ClusterState cluster, Command command) {
        return switch (command) {
            case Command.NodeLeaving(var node, var mine, _) -> isStill(cluster, node, mine, Presence.MEMBER);
            case Command.NodeRestarting(var node, var mine, _, _) ->
                isStill(cluster, node, mine, Presence.MEMBER);
            case Command.NodeLeft(var node, var mine, _) -> isStill(cluster, node, mine, Presence.LEAVING);
            default -> false;
        };
    }

    private static boolean isStill(ClusterState cluster, NodeName node, Incarnation mine, Presence presence) {
        var known = cluster.nodes().get(node);
        return known != null && known.incarnation().equals(mine) && known.presence() == presence;
    }

    static void notAnswered(NodeStep turn, NodeEvent.NotAnswered unanswered) {
        var number = unanswered.submitted().number();
        var outbox = turn.state.outbox();
        turn.state = turn.state.withOutbox(unanswered.submitted().command() instanceof Command.NodeJoined
                ? outbox.without(number)
                : outbox.retry(number, turn.now.plus(pause(outbox.triesOf(number)))));
    }

    /**
     * The pause doubles with each try. The tries are not limited, because every result must reach the log.
     */
    private static Duration pause(int tries) {
        var doubled = RETRY.multipliedBy(1L << Math.min(tries, 10));
        return doubled.compareTo(LONGEST_PAUSE) < 0 ? doubled : LONGEST_PAUSE;
    }

    static void retry(NodeStep turn) {
        var outbox = turn.state.outbox();
        for (var due : outbox.retryAt().entrySet()) {
            var submit = outbox.open().get(due.getKey());
            if (due.getValue() <= turn.now.bootNanos() && submit != null) {
                turn.state = turn.state.withOutbox(turn.state.outbox().retried(due.getKey()));
                turn.add(submit);
            }
        }
    }

    /** Drops the commands that are in the log or can no longer have an effect. */
    static void settle(NodeStep turn, Predicate<ActionId> open) {
        for (var submit : turn.state.outbox().open().values()) {
            if (isDoneWith(turn, submit.command(), open)) {
                turn.state = turn.state.withOutbox(turn.state.outbox().without(submit.number()));
            }
        }
    }

    private static boolean isDoneWith(NodeStep turn, Command command, Predicate<ActionId> open) {
        return switch (command) {
            case Command.ActionResult _,Command.ActionResults _ ->
                results(command).noneMatch(result -> open.test(result.action()));
            case Command.NodeLeaving _,Command.NodeRestarting _,Command.NodeLeft _ ->
                !isYetToBeSeen(turn.cluster(), command);
            default -> false;
        };
    }
}
