package org.quorate.crmsh.commands.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.PacemakerTools;
import org.quorate.crmsh.commands.session.RecordedOperation;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.display.Paint;
import org.quorate.display.StatusSections;
import org.quorate.display.StatusView;
import org.quorate.model.text.Durations;
import org.quorate.model.text.Suggestion;
import org.quorate.status.Assessment;
import org.quorate.status.ClusterStatus;
import org.quorate.status.Outlook;

/** {@code crm status}: prints the status once, or after every change with {@code --watch}. */
public final class StatusCommand {

    /** How long one call of {@code --watch} waits for a change before it asks again. */
    private static final Duration WATCH = Duration.ofSeconds(30);

    /** The status is shown without the outlook if that takes longer. */
    private static final Duration OUTLOOK = Duration.ofSeconds(3);

    /** The page always shows inactive resources, so {@code inactive} adds nothing. */
    private static final List<String> OPTIONS = List.of("--json", "--watch", "xml", "html", "bynode",
            "inactive", "ops", "timing", "failcounts", "verbose", "quiet", "simple", "tickets", "noheaders",
            "detail", "brief", "full", "nagios");

    private final Session session;

    public StatusCommand(Session session) {
        this.session = session;
    }

    public void run(Arguments arguments) {
        for (var word : arguments.texts()) {
            if (!OPTIONS.contains(word)) {
                throw Refusal.usage("status: unknown option '" + word + "'"
                        + Suggestion.hint(word, OPTIONS));
            }
        }
        if (arguments.has("nagios")) {
            nagios();
            return;
        }
        if (arguments.has("xml") || arguments.has("html")
                || (session.isOnFile() && !arguments.has("--json"))) {
            var format = arguments.has("xml") ? "xml" : arguments.has("html") ? "html" : "text";
            session.say(new PacemakerTools(session).output("crm_mon", "-1", "--output-as", format));
            return;
        }
        var json = session.clusterStatusJson();
        var status = json.as(ClusterStatus.class);
        show(json, status, arguments);
        while (arguments.has("--watch")) {
            long revision = status.source().revision();
            var reply = session.api().tryGetWithin(
                    "/v1/status?since=" + revision + "&limit=" + Durations.text(WATCH),
                    WATCH);
            if (reply instanceof CallResult.Interrupted) {
                session.say(""); // The terminal has already echoed ^C.
                return;
            }
            json = session.api().accept(reply);
            status = json.as(ClusterStatus.class);
            if (status.source().revision() != revision) {
                show(json, status, arguments);
            }
        }
        if (!status.quorum().isQuorate()) {
            throw Refusal.alreadyPrinted(ExitStatus.NO_QUORUM);
        }
    }

    /**
     * The exit code is Nagios': 0 for OK, 1 for WARNING, 2 for CRITICAL. A daemon that does not answer is
     * critical, unless it restarts as planned.
     */
    private void nagios() {
        var level = Assessment.Level.CRITICAL;
        boolean wasRestarting = session.place().isRestarting();
        try {
            var status = session.clusterStatus();
            var assessment = Assessment.of(status, outlook(session, OUTLOOK));
            session.say(new StatusSections(status, new Paint(false)).nagios(assessment));
            level = assessment.level();
        } catch (Refusal refusal) {
            if (wasRestarting || session.place().isRestarting()) {
                session.say("QUORATE WARNING - this node restarts its daemon");
                level = Assessment.Level.DEGRADED;
            } else {
                session.say("QUORATE CRITICAL - " + String.valueOf(refusal.getMessage()).lines().findFirst()
                        .orElse("").replace('|', '/'));
            }
        }
        if (level != Assessment.Level.OK) {
            throw Refusal.alreadyPrinted(
                    level == Assessment.Level.DEGRADED ? ExitStatus.REFUSED : ExitStatus.USAGE);
        }
    }

    static Outlook outlook(Session session, Duration limit) {
        return switch (session.api().tryGet("/v1/outlook", limit)) {
            case CallResult.Done(var outlook) -> outlook.as(Outlook.class);
            case CallResult.Broken _ -> Outlook.LATE;
            default -> Outlook.NONE;
        };
    }

    private String page(ClusterStatus status, Set<String> forms) {
        var traits = session.screen().traits();
        var sections = new StatusSections(status, new Paint(traits.hasColours()));
        if (forms.contains("simple") || forms.contains("quiet")) {
            return sections.oneLine(outlook(session, OUTLOOK));
        }
        var lines = new ArrayList<>(
                List.of(new StatusView(traits.viewport()).render(status, forms, outlook(session, OUTLOOK))));
        boolean isFull = forms.contains("full") || forms.contains("verbose");
        if (isFull || forms.contains("detail")) {
            lines.addAll(sections.nodeAttributes());
        }
        if (isFull || forms.contains("failcounts")) {
            lines.addAll(sections.failCounts());
        }
        boolean hasTimes = isFull || forms.contains("timing");
        if (hasTimes || forms.contains("ops")) {
            lines.addAll(sections.section("Operations",
                    RecordedOperation.of(new PacemakerTools(session).nodeStates()).stream()
                            .map(each -> hasTimes ? each.lineWithTimes() : each.line()).toList()));
        }
        if (isFull || forms.contains("tickets")) {
            lines.addAll(
                    sections.section("Tickets", SiteLevel.lines(Workspace.read(session).configuration())));
        }
        return String.join("\n", lines);
    }

    private void show(JsonAt reply, ClusterStatus status, Arguments arguments) {
        if (arguments.has("--json")) {
            session.say(reply.value());
            return;
        }
        if (arguments.has("--watch")) {
            session.screen().clear();
        }
        session.sayPainted(page(status, Set.copyOf(arguments.texts())));
        if (arguments.has("--watch")) {
            session.say("\nWatching; Ctrl-C ends it.");
        }
    }
}
