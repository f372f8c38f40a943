package org.quorate.crmsh.commands.cluster;

import java.util.Optional;
import java.util.function.IntFunction;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.state.NodeStatus;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeLine;

/** Predicts the effect on quorum and services when a voter stops or is removed. */
final class QuorumForecast {

    private final int voters;
    private final int present;
    private final boolean isPresent;

    private QuorumForecast(ClusterStatus status, String node) {
        var members = status.nodes().stream().filter(one -> one.is(NodeStatus.Presence.MEMBER))
                .map(NodeLine::name).toList();
        var names = status.quorum().voterNames();
        voters = names.size();
        present = (int) names.stream().filter(members::contains).count();
        isPresent = members.contains(node);
    }

    /** The warning to show before a voter's daemon stops, if any. */
    static Optional<String> afterStopOf(String node, ClusterStatus status) {
        var now = new QuorumForecast(status, node);
        return now.forecast(now.voters, left -> "of " + now.voters + " voters " + left + " will be left")
                .filter(_ -> !status.quorum().isPair());
    }

    /** The warning to show before a voter is removed, if any. */
    static Optional<String> afterRemovalOf(String node, ClusterStatus status) {
        var now = new QuorumForecast(status, node);
        if (status.quorum().awaits(node) || !status.quorum().voterNames().contains(node)) {
            return Optional.empty();
        }
        int later = now.voters - 1;
        return now
                .forecast(later, left -> "of the remaining " + later + " voters " + left + " will be online")
                .or(() -> few(later));
    }

    private static Optional<String> few(int voters) {
        return switch (voters) {
            case 1 -> Optional.of("one voter is left: there is no failover");
            case 2 ->
                Optional.of("two voters are left: when one of them fails, the other takes over its data "
                        + "only with a fence device or a witness; without one, "
                        + "add a third, such as an arbiter");
            default -> Optional.empty();
        };
    }

    private Optional<String> forecast(int later, IntFunction<String> words) {
        int left = isPresent ? present - 1 : present;
        return left == 0 || left > later / 2
                ? Optional.empty()
                : Optional.of(words.apply(left)
                        + ", which is not a quorum: services stop everywhere (no-quorum-policy, "
                        + "quorum-grace), and nothing can be changed until more voters are online");
    }

    /** Prints the warning. At the prompt it also asks for confirmation; a script continues. */
    static void tell(Session session, Optional<String> warning) {
        warning.ifPresent(text -> {
            session.screen().errorLine("warning: " + text);
            if (session.isAtPrompt() && !session.confirms("Do it anyway?")) {
                throw Refusal.because("nothing was done");
            }
        });
    }
}
