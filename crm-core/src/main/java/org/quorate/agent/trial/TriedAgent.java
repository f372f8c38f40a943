package org.quorate.agent.trial;

import java.util.List;
import org.quorate.agent.AgentAction;

/** The agent that is tried, with its parameters. Each call waits for its end. */
public interface TriedAgent {

    Answer ask(AgentAction action);

    /** Kills the processes that it started and that still run; returns how many there were. */
    int kill();

    /** The processes that it started and that still run, as a person knows them: {@code 12 (nginx)}. */
    List<String> running();

    /** How a run ended. */
    sealed interface Answer {

        /**
         * It ended by itself.
         *
         * @param said what it gave as its reason, or the last that it said; may be empty
         */
        record Ended(int status, String said) implements Answer {}

        /** It was killed after its time, or could not be run at all. */
        record None(String why) implements Answer {}
    }
}
