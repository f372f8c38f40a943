package org.quorate.model;

import java.util.Map;
import java.util.Optional;

/**
 * The setting {@code fall} of a recurring monitor: how many runs in a row must fail before the resource has
 * failed. It is one of the operation's own parameters, so a change begins the monitor again.
 */
public final class Fall {

    public static final String NAME = "fall";
    private static final int MOST = 1000;

    private Fall() {}

    /** The number among these values; 1 if it is absent or invalid. */
    public static int of(Map<String, String> values) {
        var text = values.getOrDefault(NAME, "1");
        return isValid(text) ? Integer.parseInt(text) : 1;
    }

    /** What is wrong with the operation's setting; empty if nothing is. */
    public static Optional<String> problem(Operation operation) {
        var text = operation.params().values().get(NAME);
        if (text == null) {
            return Optional.empty();
        }
        if (!operation.name().equals("monitor") || !operation.interval().isPositive()) {
            return Optional
                    .of("only a monitor with an interval can fail several times in a row; leave it out");
        }
        return isValid(text)
                ? Optional.empty()
                : Optional.of("'" + text + "' is not a number of failures in a row, from 1 to " + MOST);
    }

    private static boolean isValid(String text) {
        return text.matches("[1-9][0-9]{0,3}") && Integer.parseInt(text) <= MOST;
    }
}
