package org.quorate.compare;

import java.io.IOException;
import java.util.List;

/**
 * Something that happens to a service, on both products.
 *
 * @param runs how often it is played; odd, so that there is a median
 * @param goal fails the comparison if it is missed
 * @param aims further goals for speed and cost, which are only reported
 */
record ComparedEvent(String name, int runs, EventGoal goal, List<EventGoal> aims, Script script) {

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

    ComparedEvent aiming(EventGoal... at) {
        return new ComparedEvent(name, runs, goal, List.of(at), script);
    }
}
