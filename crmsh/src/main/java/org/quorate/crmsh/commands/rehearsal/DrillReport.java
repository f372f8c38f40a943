package org.quorate.crmsh.commands.rehearsal;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.codec.Json;
import org.quorate.display.Seconds;

/**
 * What a drill has measured, beside its forecast.
 *
 * @param answers when the check got an answer, in nanoseconds; the first is from before the drill
 * @param end when the check was ended
 */
record DrillReport(Estimate forecast, List<Long> answers, long end) {

    private static final int COLUMNS = 60;
    /** The plot shows at least this much before and after the outage. */
    private static final long MARGIN = 200_000_000;

    /** The longest time without an answer. */
    private record Gap(long from, long until) {

        long length() {
            return until - from;
        }
    }

    private List<Gap> gaps() {
        return IntStream.range(0, answers.size())
                .mapToObj(at -> new Gap(answers.get(at),
                        at + 1 < answers.size() ? answers.get(at + 1) : Math.max(end, answers.get(at))))
                .toList();
    }

    private Gap longest() {
        return gaps().stream().max(Comparator.comparingLong(Gap::length)).orElseThrow();
    }

    Duration outage() {
        return Duration.ofNanos(longest().length());
    }

    Json.Fields json() {
        return Json.object().put("outage", outage().toMillis() + "ms")
                .put("forecast", forecast.usual().toMillis() + "ms")
                .put("forecastLeast", forecast.least().toMillis() + "ms")
                .put("forecastMost", forecast.most().toMillis() + "ms").put("answers", answers.size());
    }

    List<String> lines(String served) {
        var gap = longest();
        long longer = Math.max(gap.length(), forecast.usual().toNanos());
        long margin = Math.max(MARGIN, longer / 4);
        long from = gap.from() - margin;
        long step = (longer + 2 * margin) / COLUMNS;
        var span = Seconds.text(Duration.ofNanos(step * COLUMNS));
        var shown = gaps().stream()
                .filter(each -> each.equals(gap) || each.length() > Math.max(2 * step, MARGIN / 2)).toList();
        return List.of(
                "Clients had no answer for " + Seconds.text(outage()) + "; the forecast was "
                        + forecast.text() + ".",
                "",
                "  measured  " + bar(shown, from, step, served) + "  " + Seconds.text(outage()),
                "  forecast "
                        + " "
                        + bar(List.of(new Gap(gap.from(), gap.from() + forecast.usual().toNanos())), from,
                                step,
                                served)
                        + "  " + Seconds.text(forecast.usual()),
                "            0" + " ".repeat(COLUMNS - 1 - span.length()) + span);
    }

    private static String bar(List<Gap> gaps, long from, long step, String served) {
        return IntStream.range(0, COLUMNS).mapToLong(column -> from + column * step + step / 2)
                .mapToObj(time -> gaps.stream().anyMatch(gap -> gap.from() < time && time < gap.until())
                        ? "_"
                        : served)
                .collect(Collectors.joining());
    }
}
