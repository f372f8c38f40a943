package org.quorate.simulation.exhaustive;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.simulation.exhaustive.Instance.Limits;
import org.quorate.simulation.exhaustive.Instance.Opening;
import org.quorate.simulation.exhaustive.Instance.Owned;
import org.quorate.simulation.witness.WitnessCase;
import org.quorate.simulation.witness.WitnessSearch;
import org.quorate.simulation.world.Seams;

/** Searches the instances of one size, each completely or up to its state limit. */
public final class Exhaustive {

    private static final int LARGEST = 3;

    /**
     * An instance to search.
     *
     * @param most the state limit; each state takes about 150 bytes
     */
    public record Task(Instance instance, long most) {

        @Override
        public String toString() {
            return instance.name() + " " + instance.limits();
        }
    }

    private Exhaustive() {}

    /** Exits with 0 if no state has two owners or has lost an entry, 1 if one has, and 2 on a usage error. */
    public static void main(String... arguments) {
        var size = arguments.length == 0 ? "1" : arguments[0];
        if (arguments.length > 1 || !size.matches("[1-" + LARGEST + "]")) {
            System.out.println("usage: --exhaustive [1-" + LARGEST + "]");
            System.exit(2);
        }
        boolean violated = false;
        for (var task : ofSize(Integer.parseInt(size))) {
            var result = Exploration.of(task.instance(), new Seams(), task.most());
            System.out.println(result);
            result.story().forEach(line -> System.out.println("  " + line));
            violated |= result.isViolated();
        }
        for (var searched : WitnessCase.ofSize(Integer.parseInt(size))) {
            var result = WitnessSearch.of(searched, new Seams());
            System.out.println(result);
            result.story().forEach(line -> System.out.println("  " + line));
            violated |= !result.story().isEmpty();
        }
        System.exit(violated ? 1 : 0);
    }

    /** Larger sizes include the smaller ones. Every build searches size 1. */
    public static List<Task> ofSize(int size) {
        var tasks = new ArrayList<>(started(size));
        tasks.addAll(promoted(size));
        long most = size == 1 ? 120_000 : 8_000_000;
        tasks.addAll(tasks.stream().map(task -> new Task(task.instance().withGrace(Duration.ZERO),
                size == 1 ? most : task.most())).toList());
        tasks.addAll(patient(most));
        Stream.of(Instance.pair(1, 0, 0, 9 + size), Instance.pair(2, 0, 0, 4 + size),
                Instance.pair(3, 0, 0, 2 + size), Instance.pair(1, 1, 1, 3 + size))
                .forEach(pair -> tasks.add(new Task(pair, most)));
        return List.copyOf(tasks);
    }

    /** The searches in which a resource has time to come back, or is paused. */
    private static List<Task> patient(long most) {
        var grace = Duration.ofSeconds(5);
        return Stream.of(Instance.twoAndArbiterCoarsely(new Limits(2, 1, 0, 0, 0, 3)).withGrace(grace),
                Instance.promoted(Owned.PROMOTED, Opening.AT_REST, new Limits(2, 1, 0, 0, 0, 3))
                        .withGrace(grace),
                Instance.copied(new Limits(2, 0, 0, 0, 0, 5)),
                Instance.paused(Opening.CLOSED, new Limits(2, 1, 1, 0, 0, 5)),
                Instance.paused(Opening.PAUSED_AND_BACK, new Limits(4, 1, 0, 0, 0, 6)))
                .map(instance -> new Task(instance, most)).toList();
    }

    /** The searches that check that a primitive is started on at most one node. */
    private static List<Task> started(int size) {
        var tasks = new ArrayList<Task>();
        long most = size == LARGEST ? 60_000_000 : 8_000_000;
        tasks.add(new Task(Instance.threeVotersCoarsely(new Limits(2, 1, 1, 0, 0, 2)), most));
        tasks.add(new Task(Instance.twoAndArbiterCoarsely(new Limits(2, 1, 1, 0, 0, 2)), most));
        tasks.add(new Task(Instance.driftingToTheEdge(new Limits(2, 1, 0, 0, 0, 2)), most));
        if (size == 1) {
            tasks.add(new Task(Instance.givenAway(new Limits(2, 0, 0, 0, 0, 6)), 400_000));
            return tasks;
        }
        tasks.add(new Task(Instance.givenAway(new Limits(2, 0, 0, 0, 0, 7)), most));
        tasks.add(new Task(Instance.threeVoters(new Limits(3, 1, 0, 0, 0, 2)), most));
        tasks.add(new Task(Instance.twoAndArbiter(new Limits(3, 1, 0, 0, 0, 2)), most));
        tasks.add(new Task(Instance.drifting(new Limits(3, 1, 0, 0, 0, 2)), most));
        tasks.add(new Task(Instance.threeVotersCoarsely(new Limits(2, 1, 0, 1, 0, 2)), most));
        tasks.add(new Task(Instance.threeVotersCoarsely(new Limits(2, 2, 0, 0, 0, 4)), most));
        if (size == LARGEST) {
            tasks.add(new Task(Instance.threeVoters(new Limits(3, 1, 1, 0, 0, 3)), most));
            tasks.add(new Task(Instance.threeVoters(new Limits(3, 2, 0, 0, 0, 4)), most));
            tasks.add(new Task(Instance.twoAndArbiter(new Limits(3, 2, 1, 0, 0, 6)), most));
            tasks.add(new Task(Instance.threeVotersCoarsely(new Limits(2, 1, 1, 1, 1, 4)), most));
        }
        return tasks;
    }

    /** The searches that check that a clone is promoted on at most one node. */
    private static List<Task> promoted(int size) {
        var tasks = new ArrayList<Task>();
        long most = size == 1 ? 250_000 : size == LARGEST ? 16_000_000 : 2_000_000;
        tasks.add(promoted(Owned.PROMOTED, Opening.AT_REST, new Limits(2, 1, 0, 0, 0, 2), most));
        tasks.add(promoted(Owned.PROMOTED, Opening.AT_REST, new Limits(0, 1, 0, 0, 2, 10), most));
        tasks.add(promoted(Owned.PROMOTED, Opening.MOVING, new Limits(2, 1, 0, 0, 0, 5), most));
        tasks.add(promoted(Owned.PROMOTED, Opening.MOVING, new Limits(0, 1, 1, 0, 0, 7, 1, 0), most));
        tasks.add(promoted(Owned.PROMOTED, Opening.GIVEN_AWAY, new Limits(2, 0, 0, 0, 0, 6),
                size == 1 ? 150_000 : most));
        tasks.add(promoted(Owned.PROMOTED, Opening.RESTARTING, new Limits(2, 1, 0, 0, 0, 3), most));
        tasks.add(promoted(Owned.PROMOTED_DEVICE, Opening.AT_REST, new Limits(2, 1, 1, 0, 0, 2), most));
        if (size > 1) {
            tasks.add(promoted(Owned.PROMOTED, Opening.AT_REST, new Limits(2, 1, 0, 1, 0, 3), most));
            tasks.add(promoted(Owned.PROMOTED, Opening.AT_REST, new Limits(2, 1, 0, 0, 0, 3, 0, 1), most));
            tasks.add(promoted(Owned.PROMOTED, Opening.RESTARTING, new Limits(2, 1, 0, 0, 0, 7), most));
            tasks.add(promoted(Owned.PROMOTED, Opening.AT_REST, new Limits(2, 1, 1, 0, 1, 6, 1, 0), most));
            tasks.add(promoted(Owned.PROMOTED, Opening.MOVING, new Limits(2, 1, 1, 0, 1, 9, 1, 0), most));
            tasks.add(promoted(Owned.PROMOTED_DEVICE, Opening.MOVING, new Limits(2, 1, 1, 0, 0, 8), most));
        }
        return tasks;
    }

    private static Task promoted(Owned owned, Opening opening, Limits limits, long most) {
        return new Task(Instance.promoted(owned, opening, limits), most);
    }
}
