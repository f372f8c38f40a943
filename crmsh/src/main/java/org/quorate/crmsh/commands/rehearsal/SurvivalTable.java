package org.quorate.crmsh.commands.rehearsal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.codec.RehearsalReplies.LossCase;
import org.quorate.codec.RehearsalReplies.ServiceFate;
import org.quorate.codec.RehearsalReplies.Survived;
import org.quorate.display.Paint;
import org.quorate.display.Paint.Tone;
import org.quorate.display.Wrapping;
import org.quorate.model.text.Printable;

/** The reply to {@code /v1/survive} as text. Losses with the same outcome share a row. */
record SurvivalTable(Survived reply) {

    private static final int WIDEST = 100;

    private List<LossCase> cases(int losses) {
        return reply.cases().stream()
                .filter(each -> each.lost().size() == losses).toList();
    }

    boolean survivesOne() {
        return reply.isComplete() && afterOne().noneMatch(fate -> isDown(fate) || !fate.why().isEmpty());
    }

    private Stream<ServiceFate> afterOne() {
        return cases(1).stream().flatMap(each -> each.services().stream());
    }

    private String worstOfOne() {
        return afterOne().anyMatch(SurvivalTable::isDown)
                ? "One loss can leave a service down."
                : "One loss can give a service two owners.";
    }

    private static boolean isDown(ServiceFate fate) {
        return fate.nodes().isEmpty();
    }

    /** Empty if the service is not interrupted. */
    static Optional<String> words(ServiceFate fate) {
        if (isDown(fate)) {
            return Optional.of("STAYS DOWN: " + fate.why());
        }
        if (!fate.why().isEmpty()) {
            return Optional.of("GETS TWO OWNERS: " + fate.why());
        }
        return fate.comeback().after()
                .map(after -> "serves on " + String.join(", ", fate.nodes())
                        + " after " + Estimate.of(after, fate.comeback()).text()
                        + (fate.comeback().isFencingUnknown() ? " and the fencing" : ""));
    }

    List<String> lines(Paint paint, int width) {
        var lines = new ArrayList<String>();
        for (int losses = 1; losses <= 2; losses++) {
            var rows = new LinkedHashMap<Map<String, List<String>>, List<String>>();
            cases(losses).forEach(each -> rows.computeIfAbsent(outcome(each), _ -> new ArrayList<>())
                    .add(String.join(" + ", each.lost())));
            if (!rows.isEmpty()) {
                lines.add(paint.as(Tone.STRONG, losses == 1 ? "If one is lost" : "If two are lost"));
                rows.forEach(
                        (outcome, lost) -> lines.addAll(row(paint, Math.min(width, WIDEST), lost, outcome)));
                lines.add("");
            }
        }
        if (reply.omitted() > 0) {
            lines.add(reply.omitted() + " more cases are left out, because they would take too long.");
        }
        lines.add(survivesOne()
                ? paint.as(Tone.GOOD, "Every service survives any one loss.")
                : paint.as(Tone.BAD, reply.isComplete()
                        ? worstOfOne()
                        : "Not every single loss was tried."));
        return lines;
    }

    /** The services, by what happens to them. */
    private static Map<String, List<String>> outcome(LossCase each) {
        var outcome = new LinkedHashMap<String, List<String>>();
        each.services().forEach(fate -> words(fate).ifPresent(
                words -> outcome.computeIfAbsent(words, _ -> new ArrayList<>()).add(fate.service())));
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
