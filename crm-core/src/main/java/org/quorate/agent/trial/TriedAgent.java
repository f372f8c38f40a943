package org.quorate.agent.trial;

import java.util.List;
import org.quorate.agent.AgentAction;

/** The agent under test, with its parameters. Calls block. */
public interface TriedAgent {

    Answer ask(AgentAction action);

    /** Kills the running processes that the agent started, and returns their number. */
    int kill();

    /** The running processes that the agent started, in the form {@code 12 (nginx)}. */
    List<String> running();

    /** How a run ended. */
    sealed interface Answer {

        /**
         * The agent exited.
         *
         * @param said its exit reason or its last output; may be empty
         */
        record Ended(int status, String said) implements Answer {}

        /** The agent timed out or could not be run. */
        record None(String why) implements Answer {}
    }
}
