package org.quorate.crmsh.commands.rehearsal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.codec.JsonAt;
import org.quorate.display.Paint;
import org.quorate.display.Paint.Tone;
import org.quorate.display.Wrapping;
import org.quorate.model.text.Printable;

/** The reply to {@code /v1/survive} as text. Losses with the same outcome share a row. */
record SurvivalTable(JsonAt reply) {

    private static final int WIDEST = 100;

    private List<JsonAt> cases(int losses) {
        return reply.field("cases").items().stream()
                .filter(each -> each.field("lost").items().size() == losses).toList();
    }

    boolean survivesOne() {
        return reply.flag("complete", false) && afterOne().noneMatch(fate -> isDown(fate) || fate.has("why"));
    }

    private Stream<JsonAt> afterOne() {
        return cases(1).stream().flatMap(each -> each.field("services").items().stream());
    }

    private String worstOfOne() {
        return afterOne().anyMatch(SurvivalTable::isDown)
                ? "One loss can leave a service down."
                : "One loss can give a service two owners.";
    }

    private static boolean isDown(JsonAt fate) {
        return fate.field("nodes").items().isEmpty();
    }

    /** Empty if the service is not interrupted. */
    static Optional<String> words(JsonAt fate) {
        if (isDown(fate)) {
            return Optional.of("STAYS DOWN: " + fate.text("why", ""));
        }
        if (fate.has("why")) {
            return Optional.of("GETS TWO OWNERS: " + fate.text("why"));
        }
        return fate.maybe("after")
                .map(_ -> "serves on " + String.join(", ", fate.list("nodes", JsonAt::text))
                        + " after " + Estimate.of(fate, "after").text()
                        + (fate.flag("fencingUnknown", false) ? " and the fencing" : ""));
    }

    List<String> lines(Paint paint, int width) {
        var lines = new ArrayList<String>();
        for (int losses = 1; losses <= 2; losses++) {
            var rows = new LinkedHashMap<Map<String, List<String>>, List<String>>();
            cases(losses).forEach(each -> rows.computeIfAbsent(outcome(each), _ -> new ArrayList<>())
                    .add(String.join(" + ", each.list("lost", JsonAt::text))));
            if (!rows.isEmpty()) {
                lines.add(paint.as(Tone.STRONG, losses == 1 ? "If one is lost" : "If two are lost"));
                rows.forEach(
                        (outcome, lost) -> lines.addAll(row(paint, Math.min(width, WIDEST), lost, outcome)));
                lines.add("");
            }
        }
        if (reply.whole("omitted") > 0) {
            lines.add(reply.whole("omitted") + " more cases are left out, because they would take too long.");
        }
        lines.add(survivesOne()
                ? paint.as(Tone.GOOD, "Every service survives any one loss.")
                : paint.as(Tone.BAD, reply.flag("complete", false)
                        ? worstOfOne()
                        : "Not every single loss was tried."));
        return lines;
    }

    /** The services, by what happens to them. */
    private static Map<String, List<String>> outcome(JsonAt each) {
        var outcome = new LinkedHashMap<String, List<String>>();
        each.field("services").items().forEach(fate -> words(fate).ifPresent(
                words -> outcome.computeIfAbsent(words, _ -> new ArrayList<>()).add(fate.text("service"))));
        return outcome;
    }

    private static List<String> row(Paint paint, int width, List<String> lost,
            Map<String, List<String>> outcome) {
        var lines = new ArrayList<>(
                Wrapping.wrap("  ", String.join(", ", lost), width).stream().map(Printable::line).toList());
        if (outcome.isEmpty()) {
            lines.add(paint.as(Tone.GOOD, "      no service is interrupted"));
        }
        outcome.forEach(
                (words, services) -> Wrapping.wrap("      ", String.join(", ", services) + " " + words, width)
                        .forEach(line -> lines
                                .add(paint.as(words.startsWith("serves") ? Tone.WARNING : Tone.BAD, line))));
        return lines;
    }
}
