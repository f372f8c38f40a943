package org.quorate.crmsh.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.quorate.codec.HistoryReplies.PastIncident;
import org.quorate.display.Seconds;
import org.quorate.history.ConfigurationVersion;
import org.quorate.history.HistoryEvent;
import org.quorate.history.HistoryEvent.Fact;
import org.quorate.history.HistoryEvent.Kind;
import org.quorate.history.Incident;
import org.quorate.model.text.Printable;
import org.quorate.model.text.Table;

/** Events, commits and incidents as text, for the screen and for reports. */
public record HistoryText(TimeWords times) {

    /** Limits on the number of outages and failure outputs that a page shows. */
    private static final int MOST_OUTAGES = 20;
    private static final int MOST_OUTPUTS = 3;
    private static final int MOST_OBJECTS = 4;

    public String line(HistoryEvent event) {
        return times.text(event.at()) + "  " + event.text()
                + (event.kind() == Kind.CONFIGURATION ? objects(event.resources()) : "");
    }

    public String line(ConfigurationVersion version) {
        return String.format(Locale.ROOT, "%4d  %s  %s  %s%s", version.version(), times.text(version.at()),
                author(version), Printable.line(version.message()),
                version.hasContent() ? objects(version.objects()) : "  (no content)");
    }

    public static String author(ConfigurationVersion version) {
        return version.origin().user() + "@" + version.origin().node();
    }

    private static String objects(List<String> ids) {
        var named = String.join(", ", ids.stream().limit(MOST_OBJECTS).toList());
        var more = ids.size() > MOST_OBJECTS ? " and " + (ids.size() - MOST_OBJECTS) + " more" : "";
        return ids.isEmpty() ? "" : "  [" + named + more + "]";
    }

    /** An incident on one line. */
    public String summary(PastIncident incident) {
        var cause = incident.cause();
        return String.format(Locale.ROOT, "%4d  %s", incident.number(),
                line(cause) + drill(cause));
    }

    private static String drill(HistoryEvent cause) {
        return cause.fact(Fact.DRILL).isEmpty() ? "" : " (a drill)";
    }

    public List<String> page(PastIncident incident) {
        var timeline = incident.timeline().orElseThrow().stream()
                .filter(event -> event.kind() != Kind.TRANSITION).toList();
        var cause = timeline.getFirst();
        var page = new ArrayList<String>();
        page.add("Incident " + incident.number() + ", " + times.text(cause.at()) + drill(cause));
        section(page, "Cause", List.of(plain(cause)));
        section(page, "Outage", outages(incident, cause));
        section(page, "What happened", happened(timeline, incident.omitted().orElse(0L)));

        timeline.stream().filter(event -> event.kind() == Kind.FAILURE).limit(MOST_OUTPUTS)
                .forEach(failure -> output(page, failure));
        section(page, "What to change",
                incident.advice().orElse(List.of()).stream().map(line -> "- " + line).toList());
        return page;
    }

    private static void section(List<String> page, String title, List<String> lines) {
        page.add("");
        page.add(title);
        lines.forEach(line -> page.add("  " + line));
    }

    private static void output(List<String> page, HistoryEvent failure) {
        var output = failure.fact(Fact.OUTPUT);
        var subject = failure.resource().isEmpty() ? "" : failure.resource() + " on ";
        section(page, "Agent output (" + failure.fact(Fact.OPERATION) + " " + subject + failure.node() + ")",
                output.isEmpty() ? List.of("none recorded") : output.lines().toList());
    }

    private List<String> outages(PastIncident incident, HistoryEvent cause) {
        var all = incident.outages().stream().map(this::outage).toList();
        if (all.isEmpty()) {
            return List.of("none");
        }
        var lines = new ArrayList<String>();
        boolean isOver = incident.outages().stream()
                .allMatch(outage -> outage.end() == Incident.End.RECOVERED
                        || outage.end() == Incident.End.DELETED);
        var total = incident.outage().filter(_ -> isOver);
        total.ifPresent(time -> lines.add(Seconds.text(time) + " without service"));
        all.stream().limit(MOST_OUTAGES).forEach(line -> lines.add((total.isPresent() ? "  " : "") + line));
        if (all.size() > MOST_OUTAGES) {
            lines.add("and " + (all.size() - MOST_OUTAGES) + " more");
        }
        if (!cause.fact(Fact.UNNOTICED).isEmpty()) {
            boolean isLoss = cause.kind() == Kind.NODE_LOST;
            lines.add((isLoss && total.isPresent()
                    ? "  and "
                    : isLoss
                            ? "plus at least "
                            : "plus up to ")
                    + cause.fact(Fact.UNNOTICED) + " before the cluster noticed");
        }
        return List.copyOf(lines);
    }

    private String outage(Incident.Outage outage) {
        var length = outage.length().toMillis() + " ms";
        var since = times.text(outage.from());
        return outage.resource() + ": " + switch (outage.end()) {
            case RECOVERED -> length + ", until it served on " + outage.node();
            case DELETED -> length + ", until it was deleted";
            case NOT_YET -> "STILL DOWN, since " + since;
            case UNKNOWN -> "from " + since + "; the end is in a gap of this node's history";
        };
    }

    private static List<String> happened(List<HistoryEvent> timeline, long omitted) {
        var table = Table.of("  ", Table.widest(timeline.stream().map(HistoryEvent::node)));
        var lines = new ArrayList<String>();
        for (var event : timeline) {
            lines.add(String.format(Locale.ROOT, "%+7d ms  %s",
                    Duration.between(timeline.getFirst().at(), event.at()).toMillis(), table.row(event.node(),
                            (event.kind() == Kind.PLANNED ? "decided: " : "") + plain(event))));
        }
        if (omitted > 0) {
            lines.add(lines.size() / 2, "... " + omitted + " more events; see: crm history events");
        }
        return lines;
    }

    /** Without the internal words that events of earlier releases have, and those of monitors. */
    private static String plain(HistoryEvent event) {
        return event.text().strip().replaceFirst(" \\(incarnation \\d+\\)", "")
                .replaceFirst("silent for \\{[^=]*=(\\d+)ms.*", "not heard for $1 ms")
                .replaceFirst("^monitor_\\d+ of", "monitor of");
    }
}
