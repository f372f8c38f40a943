package org.quorate.compare;

import java.io.IOException;
import java.util.List;

/**
 * Something that happens to a service, on both products.
 *
 * @param runs how often it is played; odd, so that there is a median
 * @param goal what must become of the service, and perhaps how soon
 * @param budgets for speed and cost beside Pacemaker; they are judged in a run of both products
 */
record ComparedEvent(String name, int runs, EventGoal goal, List<EventGoal> budgets, Script script) {

    /** Causes the event and ends it. The scene then mends the cluster and judges. */
    @FunctionalInterface
    interface Script {

        void play(EventScene scene) throws IOException;
    }

    ComparedEvent(String name, EventGoal goal, Script script) {
        this(name, 1, goal, script);
    }

    ComparedEvent(String name, int runs, EventGoal goal, Script script) {
        this(name, runs, goal, List.of(), script);
    }

    ComparedEvent within(EventGoal... limits) {
        return new ComparedEvent(name, runs, goal, List.of(limits), script);
    }
}
