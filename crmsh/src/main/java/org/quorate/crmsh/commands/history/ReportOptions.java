package org.quorate.crmsh.commands.history;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.history.TimeWords;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;

/**
 * The arguments of {@code crm report}.

 */
public record ReportOptions(Instant from, Instant until, Given given,
        String destination) {

    /** Prints this node's files as JSON. A report on another node calls it through ssh. */
    static final String NODE_FILES = "node-files";

    private static final OptionParser KNOWN = new OptionParser().value("f").value("t").value("n").value("u")
            .value("X").value("E").value("e").value("p").flag("s").flag("Q").flag("d").flag("Z").flag("S")
            .flag("v").flag(NODE_FILES);

    /** All that this node has recorded, and nothing of the others. */
    public static ReportOptions ofThisNodeEver() {
        return new ReportOptions(Instant.EPOCH, Instant.now(), KNOWN.parse(List.of("-S")), "");
    }

    static ReportOptions read(List<String> typed) {
        var given = KNOWN.parseLeniently(typed);
        var names = given.words();
        if (!given.problems().isEmpty()) {
            throw Refusal.usage("report: " + given.problems().getFirst());
        }
        if (names.size() > 1 || names.contains("")) {
            throw Refusal.usage("report: unexpected '" + names.getLast() + "'; see: crm help report");
        }
        var until = PastQueries.time(given.text("t").orElse("now"));
        var from = given.text("f").map(PastQueries::time).orElseGet(() -> until.minus(Duration.ofHours(12)));
        HistoryScope.checkFrame(from, until);
        var stamp = TimeWords.local().text(until).replaceAll(":|\\.\\d+", "").replace(' ', '-');
        return new ReportOptions(from, until, given,
                names.isEmpty() ? "crm_report-" + stamp : names.getFirst());
    }

    boolean has(String option) {
        return given.has(option);
    }

    List<String> all(String option) {
        return given.all(option);
    }

    /** The values of an option that also accepts a space-separated list. */
    List<String> words(String option) {
        return all(option).stream().flatMap(value -> Stream.of(value.split("\\s+", -1)))
                .filter(word -> !word.isEmpty()).toList();
    }
}
