package org.quorate.agent.check;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.quorate.model.AgentName;
import org.quorate.model.Problem;

/**
 * The settings of a resource of {@link #AGENT}: what it tests, and how it evaluates the results.
 *
 * @param attribute the node attribute that it writes
 * @param timeout of one attempt; in [10 ms, 1 h]
 * @param rise the consecutive successes needed to pass; in [1, 1000]
 * @param fall the consecutive failures needed to fail; in [1, 1000]
 * @param weight if 0, the attribute is 1 or 0; see {@link CheckState#value}
 */
public record CheckSettings(Subject subject, String attribute, Duration timeout, int rise, int fall,
        int weight, Beginning beginning) {

    /** The state of a check before its first attempt. */
    public enum Beginning {
        /** The first attempt decides. */
        UNDECIDED,
        /** It starts as failed, so even its first pass needs {@code rise} successes. */
        FAILED
    }

    /** The agent that the daemon implements in its own process. */
    public static final AgentName AGENT = AgentName.ocf("quorate", "Check");

    /** The largest weight, and the largest number that a weight is multiplied with. */
    static final int MOST = 1_000_000;

    /** The result of parsing the parameters. */
    public sealed interface Read {

        record Settings(CheckSettings settings) implements Read {}

        /** All problems of the parameters. */
        record Wrong(List<Problem> problems) implements Read {

            public Wrong {
                problems = List.copyOf(problems);
            }
        }
    }

    /**
     * Parses the parameters.
     *
     * @param resource the default name of the attribute
     */
    public static Read read(String resource, Map<String, String> parameters) {
        return new CheckReader(resource, parameters).read();
    }

    /** Without a weight, turns a number into a pass or a failure: anything but 0 is a failure. */
    Finding judged(Finding finding) {
        if (weight != 0 || !(finding instanceof Finding.Counted(var number))) {
            return finding;
        }
        return number == 0 ? new Finding.Passed() : new Finding.Failed("it says " + number);
    }
}
