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

/** Commands on their way to the log: in which order they are offered, how often, and until when. */
final class Offers {

    /** A command that was not answered is offered again after this. */
    static final Duration RETRY = Duration.ofMillis(200);

    /** And at the latest after this. */
    static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

    /** So many results are on their way apart from each other; what comes meanwhile is told together. */
    static final int MOST_APART = 2;

    /** Results in one entry; with the longest reasons they stay below the longest entry, 1 MiB. */
    static final int MOST_TOGETHER = 100;

    private Offers() {}

    /**
     * Of each resource one result after the other is told, so that the log has them in the order in which
     * they came: of a stop and the start after it, the one that the log has last is taken for what is.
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

    /** Tells what no longer waits for an earlier result: one by one, or together where many have come. */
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

    /** Of one resource several may go together, for they keep their order. */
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

    /** An answer is final: what was refused has no effect later either. */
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
     * A change of this node's own presence whose effect its own state does not show. Nothing refuses one, so
     * once it has been answered the state will; until then it is not to be asked for again.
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

    /** Doubles with each try. How often is not limited: what is true has to reach the log some time. */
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

    /** Forgets what the log has taken note of, or what can have no effect any more. */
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
