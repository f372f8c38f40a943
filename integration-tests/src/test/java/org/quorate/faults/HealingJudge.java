package org.quorate.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The third judge: soon after the faults, every resource runs once, and every node commits. */
final class HealingJudge {

    private HealingJudge() {}

    /** The time from the end of the last fault. The cluster waits a minute for a node that is restarting. */
    static Duration limit(StormRound round) {
        return Duration.ofMinutes(round.machine().slowness() + (round.hasRestart() ? 1L : 0L))
                .multipliedBy(round.machine().recipe().isPresent() && !round.machine().isVirtual() ? 3 : 1)
                .plusMillis(300L * round.machine().resources());
    }

    /**
     * What is wrong with the resources.
     *
     * @param wanted the resources that are configured
     * @param recent the signs of the last {@link NoHarmJudge#GONE}
     */
    static List<String> objections(List<String> wanted, List<Sign> recent) {
        var runs = Running.of(recent);
        var found = new ArrayList<String>();
        for (var resource : wanted) {
            var nodes = runs.stream().filter(run -> run.resource().equals(resource)).map(Running::node)
                    .toList();
            if (nodes.size() != 1) {
                found.add(resource + " runs " + (nodes.isEmpty() ? "nowhere" : "on " + nodes));
            }
        }
        runs.stream().filter(run -> !wanted.contains(run.resource()))
                .forEach(run -> found.add(run.resource() + " is deleted, but runs on " + run.node()));
        return found;
    }
}
