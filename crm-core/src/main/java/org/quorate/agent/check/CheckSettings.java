package org.quorate.agent.check;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.quorate.model.AgentName;
import org.quorate.model.Problem;

/**
 * How a resource of {@link #AGENT} is to look, and what it makes of what it sees.
 *
 * @param attribute the node attribute that it writes
 * @param timeout   after which a look has failed; in [10 ms, 1 h]
 * @param rise      as many good looks in a row make it pass; in [1, 1000]
 * @param fall      as many failed looks in a row make it fail; in [1, 1000]
 * @param weight    0: the attribute is 1 or 0; see {@link CheckState#value}
 */
public record CheckSettings(Subject subject, String attribute, Duration timeout, int rise, int fall,
        int weight, Beginning beginning) {

    /** What a check is before its first look. */
    public enum Beginning {
        /** Nothing: that look decides. */
        UNDECIDED,
        /** Failed, so that it takes {@code rise} good looks to pass for the first time too. */
        FAILED
    }

    /** The agent whose resources the daemon runs by itself. */
    public static final AgentName AGENT = AgentName.ocf("quorate", "Check");

    /** The largest weight, and the largest number that a weight is multiplied with. */
    static final int MOST = 1_000_000;

    /** What the parameters of a resource come to. */
    public sealed interface Read {

        record Settings(CheckSettings settings) implements Read {}

        /** All that is wrong with them. */
        record Wrong(List<Problem> problems) implements Read {

            public Wrong {
                problems = List.copyOf(problems);
            }
        }
    }

    /**
     * What these parameters mean.
     *
     * @param resource gives the attribute its name, unless a parameter does
     */
    public static Read read(String resource, Map<String, String> parameters) {
        return new CheckReader(resource, parameters).read();
    }

    /** Without a weight a number is a verdict too: anything but 0 is a failure. */
    Finding judged(Finding finding) {
        if (weight != 0 || !(finding instanceof Finding.Counted(var number))) {
            return finding;
        }
        return number == 0 ? new Finding.Passed() : new Finding.Failed("it says " + number);
    }
}
