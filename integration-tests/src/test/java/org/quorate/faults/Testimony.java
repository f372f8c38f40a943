package org.quorate.faults;

import java.util.List;
import java.util.Map;
import org.quorate.faults.RoundRecord.Period;

/**
 * What the product has said in a round.
 *
 * @param before each node's verdict before the faults
 * @param commits the tries on n2, oldest first
 * @param unreturned the verdicts that were not back in time after the cleanup
 * @param forecast for each service, whether {@code survive} said that it outlasts the round's power loss
 * @param losses the lost nodes in the history of a node that was not struck
 */
record Testimony(Map<String, Said> before, List<Said> verdicts, List<Attempt> commits,
        List<String> unreturned,
        Map<String, Boolean> forecast, List<ToldLoss> losses) {

    /** One answer to {@code monitor.pl}. Its code is that of Nagios. */
    record Said(String node, String view, Period time, int code, String text) {

        static List<Said> read(String trace) {
            return Sign.words(trace).stream().map(words -> new Said(words[0], words[1],
                    new Period(Long.parseLong(words[2]), Long.parseLong(words[3])),
                    Integer.parseInt(words[4]),
                    String.join(" ", List.of(words).subList(5, words.length)).strip())).toList();
        }

        boolean isOfNagios() {
            return view.equals("nagios");
        }
    }

    record Attempt(Period time, boolean hasSucceeded) {}

    /** @param outages in microseconds, by resource */
    record ToldLoss(String node, Map<String, Long> outages) {}
}
