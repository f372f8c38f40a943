package org.quorate.agent.trial;

/**
 * What one step of a trial came to.
 *
 * @param step what was tried, as in {@code start again}
 * @param says what is wrong and what would be right; empty where nothing is
 */
public record TrialFinding(String step, Mark mark, String says) {

    /** How grave it is. */
    public enum Mark {
        RIGHT,
        /** The cluster gets on with it, though it should be otherwise. */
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
