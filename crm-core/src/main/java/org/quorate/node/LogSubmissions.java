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
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.state.Outcome;
import org.quorate.state.work.ActionId;

/** Orders, batches and retries the commands that this node submits to the log. */
final class LogSubmissions {

    /** The delay before the first retry of an unanswered command. */
    static final Duration RETRY = Duration.ofMillis(200);

    /** The longest delay between retries. */
    static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

    /** The limit on pending submissions of results. Further results wait, and are sent as a batch. */
    static final int MOST_PENDING = 2;

    /**
     * The limit on results per batch. Even with the longest exit reasons, a batch fits the entry limit of 1
     * MiB.
     */
    static final int MOST_PER_BATCH = 100;

    private LogSubmissions() {}

    /**
     * Submits the results of one resource one at a time, so that the log has them in order. The last result
     * in the log sets the state, so a stop must not overtake the start that follows it.
     */
    static void inOrder(NodeStep step, Command.ActionResult result) {
        var own = resource(step, result);
        if (own.isPresent() && (isBusy(step) || isBehindAnother(step, own))) {
            step.queue(result);
        } else {
            step.submit(result);
        }
    }

    private static boolean isBusy(NodeStep step) {
        return Gathering.hasBacklog(step.state) || step.state.outbox().resultsOffered() >= MOST_PENDING;
    }

    private static boolean isBehindAnother(NodeStep step, Optional<ResourceId> resource) {
        return step.state.outbox().open().values().stream().flatMap(submit -> results(submit.command()))
                .anyMatch(earlier -> resource(step, earlier).equals(resource));
    }

    private static Stream<Command.ActionResult> results(Command command) {
        return switch (command) {
            case Command.ActionResult result -> Stream.of(result);
            case Command.ActionResults(var several, _) -> several.stream();
            default -> Stream.empty();
        };
    }

    private static Optional<ResourceId> resource(NodeStep step, Command.ActionResult result) {
        return step.cluster().progress().transition().action(result.action())
                .flatMap(action -> action.work().subject());
    }

    /** Submits the results that no longer wait for an earlier one, as a batch if there are several. */
    static void release(NodeStep step) {
        var outbox = step.state.outbox();
        if (outbox.held().isEmpty() || outbox.resultsOffered() >= MOST_PENDING) {
            return;
        }
        var ready = ready(step);
        if (ready.size() == 1) {
            step.state = step.state.withOutbox(outbox.released(ready.getFirst().number()));
            step.add(ready.getFirst());
        } else if (!ready.isEmpty()) {
            ready.forEach(submit -> step.state = step.state
                    .withOutbox(step.state.outbox().without(submit.number())));
            step.submit(new Command.ActionResults(
                    ready.stream().flatMap(submit -> results(submit.command())).toList(), step.now.wall()));
        }
    }

    /** A batch may have several results of one resource, because it keeps their order. */
    private static List<NodeEffect.Submit> ready(NodeStep step) {
        var outbox = step.state.outbox();
        var told = new HashSet<ResourceId>();
        outbox.open().values().stream().filter(submit -> !outbox.held().contains(submit.number()))
                .flatMap(submit -> results(submit.command()))
                .forEach(result -> resource(step, result).ifPresent(told::add));
        var ready = new ArrayList<NodeEffect.Submit>();
        for (var number : outbox.held()) {
            var submit = Objects.requireNonNull(outbox.open().get(number));
            boolean isFree = results(submit.command()).flatMap(result -> resource(step, result).stream())
                    .noneMatch(told::contains);
            if (isFree) {
                ready.add(submit);
            }
            if (ready.size() == MOST_PER_BATCH) {
                break;
            }
        }
        return ready;
    }

    /** An answer is final. A refused command has no effect later either. */
    static void answered(NodeStep step, NodeEvent.Answered answered) {
        var submitted = answered.submitted();
        if (!step.state.outbox().open().containsKey(submitted.number())) {
            return;
        }
        var outbox = step.state.outbox();
        step.state = step.state.withOutbox(isYetToBeSeen(step.cluster(), submitted.command())
                ? outbox.retried(submitted.number())
                : outbox.without(submitted.number()));
        if (answered.outcome() instanceof Outcome.Refused(var problems)) {
            step.say(
                    "refused command=" + submitted.command().getClass().getSimpleName() + " why=\"" + problems
                            + "\"");
            if (submitted.command() instanceof Command.NodeJoined) {
                Joining.refused(step);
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

    static void notAnswered(NodeStep step, NodeEvent.NotAnswered unanswered) {
        var number = unanswered.submitted().number();
        var outbox = step.state.outbox();
        step.state = step.state.withOutbox(unanswered.submitted().command() instanceof Command.NodeJoined
                ? outbox.without(number)
                : outbox.retry(number, step.now.plus(pause(outbox.triesOf(number)))));
    }

    /**
     * The pause doubles with each try. The tries are not limited, because every result must reach the log.
     */
    private static Duration pause(int tries) {
        var doubled = RETRY.multipliedBy(1L << Math.min(tries, 10));
        return doubled.compareTo(LONGEST_PAUSE) < 0 ? doubled : LONGEST_PAUSE;
    }

    static void retry(NodeStep step) {
        var outbox = step.state.outbox();
        for (var due : outbox.retryAt().entrySet()) {
            var submit = outbox.open().get(due.getKey());
            if (due.getValue() <= step.now.bootNanos() && submit != null) {
                step.state = step.state.withOutbox(step.state.outbox().retried(due.getKey()));
                step.add(submit);
            }
        }
    }

    /** Drops the commands that are in the log or can no longer have an effect. */
    static void settle(NodeStep step, Predicate<ActionId> open) {
        for (var submit : step.state.outbox().open().values()) {
            if (isDoneWith(step, submit.command(), open)) {
                step.state = step.state.withOutbox(step.state.outbox().without(submit.number()));
            }
        }
    }

    private static boolean isDoneWith(NodeStep step, Command command, Predicate<ActionId> open) {
        return switch (command) {
            case Command.ActionResult _,Command.ActionResults _ ->
                results(command).noneMatch(result -> open.test(result.action()));
            case Command.NodeLeaving _,Command.NodeRestarting _,Command.NodeLeft _ ->
                !isYetToBeSeen(step.cluster(), command);
            default -> false;
        };
    }
}
