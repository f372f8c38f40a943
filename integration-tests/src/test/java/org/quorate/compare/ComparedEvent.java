package org.quorate.compare;

import java.io.IOException;

/**
 * Something that happens to a service, on both products.
 *
 * @param runs how often it is played; odd, so that there is a median
 */
record ComparedEvent(String name, int runs, EventGoal goal, Script script) {

    /** Causes the event and ends it. The scene then mends the cluster and judges. */
    @FunctionalInterface
    interface Script {

        void play(EventScene scene) throws IOException;
    }

    ComparedEvent(String name, EventGoal goal, Script script) {
        this(name, 1, goal, script);
    }
}
