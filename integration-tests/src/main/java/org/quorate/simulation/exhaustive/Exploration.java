package org.quorate.simulation.exhaustive;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import org.quorate.simulation.exhaustive.Instance.Limits;
import org.quorate.simulation.world.Seams;

/** Searches all states of an instance breadth-first, until it finds two owners or a lost entry. */
public final class Exploration {

    private static final Limits NONE = new Limits(0, 0, 0, 0, 0, 1000);

    private record Open(int number, SearchState whole) {}

    private final Instance instance;
    private final HostStepCache hosts;
    private final Function<SearchState, List<NextSteps.Next>> moves;
    private final SearchState beginning;
    private final Visited visited = new Visited();
    private long steps;

    private Exploration(Instance instance, Seams seams) {
        this.instance = instance;
        this.hosts = new HostStepCache(instance, seams);
        var journal = new LogTree(seams, Collections.unmodifiableSortedSet(
                new TreeSet<>(instance.machines().keySet())));
        var empty = journal.empty();
        var calm = new NextSteps(instance.with(NONE), seams, hosts, journal, empty);
        var begun = new InitialState(instance, hosts, journal, calm, empty);
        var atRest = begun.whole();
        var opened = switch (instance.opening()) {
            case AT_REST -> atRest;
            case GIVEN_AWAY -> begun.givenAway(atRest);
            case COPIED -> begun.copied(atRest);
            case MOVING -> begun.moving(atRest);
            case RESTARTING -> begun.restarting(atRest);
            case CLOSED -> begun.closed(atRest);
            case PAUSED_AND_BACK -> begun.pausedAndBack(atRest);
        };
        var common = new NextSteps(instance, seams, hosts, journal, atRest.newest());
        if (instance.isPair()) {
            var pair = new PairSteps(instance, seams, hosts, journal, common);
            beginning = pair.beginning(opened);
            moves = pair::of;
        } else {
            beginning = opened;
            moves = common::of;
        }
    }

    /**
     * The result of a search.
     *
     * @param story the steps that lead to a breach, and then what it is; empty if none was found
     * @param states the distinct states visited
     * @param steps the steps taken between states
     * @param complete whether all states within the limits were visited
     */
    public record Result(Instance instance, List<String> story, long states, long steps, long nanos,
            Completeness complete) {

        public Result {
            story = List.copyOf(story);
        }

        public boolean isViolated() {
            return !story.isEmpty();
        }

        @Override
        public String toString() {
            return String.format("%s, %s: %,d states, %,d steps, %,d states a second, %s%s", instance.name(),
                    instance.limits(), states, steps, states * 1_000_000_000L / Math.max(1, nanos),
                    complete == Completeness.ALL ? "all of it" : "a part",
                    isViolated() ? "; " + story.getLast() + " after " + (story.size() - 1) + " steps" : "");
        }
    }

    /** Whether a search visited all states within its limits. */
    public enum Completeness {
        ALL, PART
    }

    /**
     * Searches an instance.
     *
     * @param most the state limit
     */
    public static Result of(Instance instance, Seams seams, long most) {
        return new Exploration(instance, seams).run(most);
    }

    private Result run(long most) {
        long begun = System.nanoTime();
        var open = new ArrayDeque<Open>();
        open.add(new Open(visited.add(beginning, -1, 0), beginning));
        for (var next = open.poll(); next != null; next = open.poll()) {
            var found = expand(next, open);
            if (found.isPresent() || visited.size() >= most) {
                return new Result(instance, found.orElse(List.of()), visited.size(), steps,
                        System.nanoTime() - begun, Completeness.PART);
            }
        }
        return new Result(instance, List.of(), visited.size(), steps, System.nanoTime() - begun,
                Completeness.ALL);
    }

    private Optional<List<String>> expand(Open from, ArrayDeque<Open> open) {
        int ordinal = 0;
        for (var next : moves.apply(from.whole())) {
            steps++;
            var breach = next.whole().breachSince(from.whole());
            if (breach.isPresent()) {
                var lines = story(from.number());
                lines.addAll(List.of(next.what().get(), breach.get()));
                return Optional.of(lines);
            }
            int number = visited.add(next.whole(), from.number(), ordinal++);
            if (number >= 0) {
                open.add(new Open(number, next.whole()));
            }
        }
        return Optional.empty();
    }

    private List<String> story(int end) {
        var ordinals = new ArrayList<Integer>();
        for (int number = end; visited.from(number) >= 0; number = visited.from(number)) {
            ordinals.addFirst(visited.step(number));
        }
        var lines = new ArrayList<String>();
        var whole = beginning;
        for (int ordinal : ordinals) {
            var next = moves.apply(whole).get(ordinal);
            lines.add(next.what().get());
            whole = next.whole();
        }
        return lines;
    }
}
