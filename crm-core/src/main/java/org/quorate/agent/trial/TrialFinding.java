package org.quorate.agent.trial;

/**
 * The result of one step of a trial.
 *
 * @param step what was tried, such as {@code start again}
 * @param says what is wrong and what would be right; empty if the step passed
 */
public record TrialFinding(String step, Mark mark, String says) {

    /** The severity. */
    public enum Mark {
        RIGHT,
        /** The agent deviates from its contract, but the cluster can work with it. */
        ODD, WRONG
    }

    static TrialFinding right(String step) {
        return new TrialFinding(step, Mark.RIGHT, "");
    }

    static TrialFinding odd(String step, String says) {
        return new TrialFinding(step, Mark.ODD, says);
    }

    static TrialFinding wrong(String step, String says) {
        return new TrialFinding(step, Mark.WRONG, says);
    }
}
