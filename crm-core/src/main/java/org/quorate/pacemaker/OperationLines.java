package org.quorate.pacemaker;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.text.Printable;
import org.quorate.pacemaker.MonitorView.Style;
import org.quorate.policy.cluster.HistoryEntry;

/** Recorded operations as {@code crm_mon} and {@code crm_resource} word them. */
record OperationLines(MonitorView display) {

    String listed(PastOperations past, HistoryEntry entry) {
        return ResourceLines.line(past.resource(), false) + ": " + past.key(entry) + " (node="
                + past.node().name()
                + ", call=" + PastOperations.detail(entry, "call-id", "0") + ", rc=" + entry.exit()
                + ", last-rc-change='" + Report.time(entry.detail().at(), display.zone()) + "', exec="
                + PastOperations.detail(entry, "exec-time", "0") + "ms): " + PastOperations.status(entry);
    }

    String operation(HistoryEntry entry) {
        return "(" + PastOperations.detail(entry, "call-id", "0") + ") " + PastOperations.task(entry)
                + (entry.intervalMs() > 0 || display.has(Style.TIMING_DETAILS) ? ":" : "")
                + (entry.intervalMs() > 0 ? " interval=\"" + entry.intervalMs() + "ms\"" : "")
                + (display.has(Style.TIMING_DETAILS)
                        ? " last-rc-change=\"" + Report.time(entry.detail().at(), display.zone()) + "\" "
                                + "exec-time=\""
                                + PastOperations.detail(entry, "exec-time", "0") + "ms\" queue-time=\"0ms\" "
                                + "rc="
                                + entry.exit() + " (" + PastOperations.exit(entry) + ")"
                        : "");
    }

    String failure(PastOperations past, HistoryEntry entry) {
        var reason = Printable.line(PastOperations.detail(entry, "exit-reason", ""));
        var at = Report.time(entry.detail().at(), display.zone());
        var took = PastOperations.detail(entry, "exec-time", "0");
        if (display.has(Style.SHOW_DETAIL)) {
            return past.key(entry) + " on " + past.node().name() + " '" + PastOperations.exit(entry) + "' ("
                    + entry.exit() + "): call=" + PastOperations.detail(entry, "call-id", "0") + ", status='"
                    + PastOperations.status(entry) + "'" + (reason.isEmpty()
                            ? ""
                            : ", "
                                    + "exitreason='" + reason + "'")
                    + ", last-rc-change='" + at + "', queued=0ms, exec=" + took + "ms";
        }
        var interval = entry.intervalMs() == 0 ? "" : readable(entry.intervalMs()) + "-interval ";
        return past.name() + " " + interval + PastOperations.task(entry) + " on " + past.node().name()
                + (entry.status() == 0
                        ? " returned "
                                + "'" + PastOperations.exit(entry) + "'"
                                + (reason.isEmpty() ? "" : " (" + reason + ")")
                        : " could not be executed (" + PastOperations.status(entry)
                                + (reason.isEmpty() ? "" : ": " + reason) + ")")
                + (entry.detail().at().equals(Instant.EPOCH) ? "" : " at " + at)
                + (took.matches("[1-9]\\d{0,17}") ? " after " + readable(Long.parseLong(took)) : "");
    }

    /** A positive time as Pacemaker words it, such as {@code 40ms} or {@code 1m2.500s}. */
    private static String readable(long millis) {
        var time = Duration.ofMillis(millis);
        var seconds = time.toSecondsPart() > 0 && time.toMillisPart() > 0
                ? String.format(Locale.ROOT, "%d.%03ds", time.toSecondsPart(), time.toMillisPart())
                : time.toSecondsPart() > 0 ? time.toSecondsPart() + "s" : time.toMillisPart() + "ms";
        return Stream.of(time.toDays() + "d", time.toHoursPart() + "h", time.toMinutesPart() + "m", seconds)
                .filter(part -> !part.startsWith("0")).collect(Collectors.joining());
    }
}
