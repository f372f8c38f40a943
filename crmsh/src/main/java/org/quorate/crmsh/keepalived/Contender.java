package org.quorate.crmsh.keepalived;

import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;
import org.quorate.model.text.Durations;

/**
 * One node's part in the election of a unit.
 *
 * @param isFirst whether it has {@code state MASTER}, which wins among equals that start together
 * @param delay how many seconds it waits before it takes the unit from a living node; empty for never
 */
record Contender(NodeName node, int priority, boolean isFirst, OptionalInt delay, List<Tracked> tracked) {

    /** The owner of the addresses ignores weights, and always takes them. */
    private static final int OWNER = 255;
    private static final int USUAL = 100;

    static Contender read(Unit unit, NodeName node, Tracking tracking, ImportProblems findings) {
        var instance = unit.instances(node).getFirst();
        int priority = priority(instance, findings);
        unit.instances(node).stream().filter(member -> priority(member, findings) != priority)
                .forEach(member -> findings.leaveOut(member.last("priority").orElse(member).keyword(),
                        "the instances of sync group '" + unit.name() + "' have several priorities on " + node
                                + "; the first, " + priority + ", counts for all"));
        return new Contender(node, priority, isMaster(instance), delay(instance, findings),
                tracking.of(unit, node, priority == OWNER));
    }

    static int priority(Statement instance, ImportProblems findings) {
        return findings.whole(instance, "priority", isMaster(instance) ? OWNER : USUAL, 1, OWNER);
    }

    private static boolean isMaster(Statement instance) {
        return instance.value("state").filter(state -> state.text().equals("MASTER")).isPresent();
    }

    private static OptionalInt delay(Statement instance, ImportProblems findings) {
        if (isMaster(instance) || priority(instance, findings) == OWNER) {
            Stream.of("nopreempt", "preempt_delay").flatMap(keyword -> instance.last(keyword).stream())
                    .forEach(line -> findings.note(line.keyword(),
                            "'" + line.keyword() + "' is left out, as keepalived"
                                    + " ignores it with state MASTER or priority 255"));
            return OptionalInt.of(0);
        }
        var delay = Durations.parse(findings.seconds(instance, "preempt_delay", "0s")).orElseThrow();
        return instance.has("nopreempt")
                ? OptionalInt.empty()
                : OptionalInt.of((int) Math.ceilDiv(delay.toMillis(), 1000));
    }

    /** The priorities that its weights can give it. A file can hold any number. */
    SortedSet<Integer> possible() {
        var possible = new TreeSet<>(Set.of(priority));
        for (var one : tracked) {
            if (one.kind() == Tracked.Kind.FILE && one.weight() != 0) {
                IntStream.range(1, OWNER).forEach(possible::add);
            }
            possible.addAll(possible.stream().map(sum -> sum + one.change()).toList());
        }
        return possible.stream().map(this::limited).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Only the owner has 255, and no node has less than 1. */
    int limited(int sum) {
        return priority == OWNER ? OWNER : Math.clamp(sum, 1, OWNER - 1);
    }

    /** Its score before any weight. The owner's is above every other node's with all its bonuses. */
    int base(List<Contender> all) {
        return priority < OWNER
                ? priority
                : all.stream().filter(other -> other.priority < OWNER)
                        .mapToInt(other -> other.priority + 1
                                + other.tracked.stream().mapToInt(one -> Math.max(0, one.change())).sum())
                        .reduce(OWNER, Math::max);
    }

    boolean canOutrank(Contender other) {
        return !equals(other) && possible().last() > other.possible().first();
    }

    boolean canTieWith(Contender other) {
        return !equals(other) && !Collections.disjoint(possible(), other.possible());
    }
}
