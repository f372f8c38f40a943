package org.quorate.crmsh.commands.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.history.TimeWords;

/**
 * The arguments of {@code crm report}.
 *
 * @param given the values of each option, by its short form
 */
public record ReportOptions(Instant from, Instant until, Map<String, List<String>> given,
        String destination) {

    /** Prints this node's files as JSON. A report on another node calls it through ssh. */
    static final String NODE_FILES = "--node-files";

    private static final List<String> VALUED = List.of("-f", "-t", "-n", "-u", "-X", "-E", "-e", "-p");
    private static final List<String> FLAGS = List.of("-s", "-Q", "-d", "-Z", "-S", "-v", NODE_FILES);

    static ReportOptions read(List<String> typed) {
        var given = new HashMap<String, List<String>>();
        var names = new ArrayList<String>();
        for (var words = PastQueries.options(typed); !words.isEmpty();) {
            var word = words.remove();
            if (word.matches("-[a-zA-Z].+")) {
                words.push((VALUED.contains(word.substring(0, 2)) ? "" : "-") + word.substring(2));
                word = word.substring(0, 2);
            }
            if (VALUED.contains(word)) {
                given.computeIfAbsent(word, _ -> new ArrayList<>()).add(PastQueries.value(word, words));
            } else if (FLAGS.contains(word)) {
                given.put(word, List.of());
            } else if (word.startsWith("-") || word.isEmpty() || !names.isEmpty()) {
                throw Refusal.usage("report: unexpected '" + word + "'; see: crm help report");
            } else {
                names.add(word);
            }
        }
        var until = PastQueries.time(given.getOrDefault("-t", List.of("now")).getLast());
        var from = given.containsKey("-f")
                ? PastQueries.time(given.get("-f").getLast())
                : until.minus(Duration.ofHours(12));
        HistoryScope.checkFrame(from, until);
        var stamp = TimeWords.local().text(until).replaceAll(":|\\.\\d+", "").replace(' ', '-');
        return new ReportOptions(from, until, given,
                names.isEmpty() ? "crm_report-" + stamp : names.getFirst());
    }

    boolean has(String option) {
        return given.containsKey(option);
    }

    List<String> all(String option) {
        return given.getOrDefault(option, List.of());
    }

    /** The values of an option that also accepts a space-separated list. */
    List<String> words(String option) {
        return all(option).stream().flatMap(value -> Stream.of(value.split("\\s+", -1)))
                .filter(word -> !word.isEmpty()).toList();
    }
}
