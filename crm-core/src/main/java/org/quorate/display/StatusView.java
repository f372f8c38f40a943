package org.quorate.display;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.quorate.display.Paint.Tone;
import org.quorate.model.text.EnumWords;
import org.quorate.model.text.Table;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.status.Assessment;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeLine;
import org.quorate.status.Outlook;
import org.quorate.status.TransitionStatus;

/** Renders the cluster status in at most 80 columns. Problems are highlighted; healthy parts are brief. */
public final class StatusView {

    private final Paint paint;
    private final StatusPage page;

    public StatusView(Viewport viewport) {
        this.paint = viewport.paint();
        this.page = new StatusPage(viewport);
    }

    public String render(ClusterStatus status) {
        return render(status, Set.of(), Outlook.NONE);
    }

    /**
     * Renders the page.
     *
     * @param forms the words after {@code status}
     */
    public String render(ClusterStatus status, Set<String> forms, Outlook outlook) {
        page.asOf(status.source().at());
        if (!forms.contains("noheaders")) {
            head(status);
            verdict(status, outlook);
        }
        nodes(status);
        if (forms.contains("bynode") || forms.contains("brief")) {
            new StatusSections(status, paint).resources(forms).forEach(page::add);
        } else {
            new StatusResources(page, paint).render(status.resources());
        }
        new StatusFailures(page, paint).render(status.resources());
        pending(status.transition().pending());
        notes(status);
        return page.text();
    }

    /** What a tired person needs first. */
    private void verdict(ClusterStatus status, Outlook outlook) {
        var assessment = Assessment.of(status, outlook);
        var oneMore = outlook.exposed().isEmpty() ? outlook.oneMoreLoss() : "See: crm survive";
        if (assessment.level() == Assessment.Level.OK) {
            page.wrapped("", ("Healthy. " + oneMore).strip(),
                    oneMore.startsWith("The loss") ? Tone.WARNING : Tone.GOOD);
        } else if (status.quorum().isQuorate() || status.awaitsDaemon()) {
            var tone = assessment.level() == Assessment.Level.CRITICAL ? Tone.BAD : Tone.WARNING;
            page.wrapped(assessment.level() + ": ", assessment.summary() + ". " + oneMore, tone);
        }
        outlook.lastFailover().ifPresent(last -> page.wrapped("Last failover: ",
                page.ago(last.at()) + " ago, " + last.cause() + "; "
                        + (last.isPartial() ? "at least " : "") + Seconds.text(last.outage())
                        + " without service. See: crm history incident " + last.incident(),
                Tone.QUIET));
    }

    private void head(ClusterStatus status) {
        if (!status.quorum().isQuorate()) {
            headWithoutQuorum(status);
            return;
        }
        var dc = status.quorum().dc();
        var all = status.nodes().size();
        var head = paint.as(Tone.STRONG, status.source().cluster()) + "  "
                + paint.as(Tone.GOOD, "quorate") + page.dot()
                + status.votes() + " of " + all + " nodes" + page.dot()
                + dc.map(node -> "DC " + node).orElse(paint.as(Tone.WARNING, "no DC")) + page.dot()
                + activity(status.transition());
        headline(head, status);
    }

    /** Without quorum, only the last agreed state of the other nodes is known. */
    private void headWithoutQuorum(ClusterStatus status) {
        var nodes = status.nodes();
        if (nodes.isEmpty()) {
            headWithoutState(status);
            return;
        }
        var silent = nodes.stream().filter(node -> node.contact() == NodeLine.Contact.SILENT).count();
        headline(paint.as(Tone.STRONG, status.source().cluster()) + "  "
                + paint.as(Tone.BAD, "NO QUORUM") + page.dot() + (nodes.size() - silent) + " of "
                + nodes.size()
                + " nodes heard", status);
        var served = status.runningForCertain();
        if (status.quorum().isPair() && !served.isEmpty()) {
            page.add(page.cut("This node runs " + String.join(", ", served) + ".", page.width()));
        }
        var since = status.quorum().lastKnown()
                .map(at -> ", " + page.ago(at) + " ago").orElse("");
        page.wrapped(page.mark('!') + " ",
                "Nothing can be decided or changed. Other nodes are shown as last known" + since + ".",
                Tone.BAD);
    }

    private void headWithoutState(ClusterStatus status) {
        headline(paint.as(Tone.STRONG, status.source().cluster()) + "  " + paint.as(Tone.BAD, "NO QUORUM")
                + page.dot() + "not joined yet", status);
        page.wrapped(page.mark('!') + " ", "This node has not received the cluster's state, so it cannot say "
                + "what runs. For whom it hears, see: crm cluster status", Tone.BAD);
    }

    private void headline(String head, ClusterStatus status) {
        var seenBy = "  (seen by " + status.source().node() + ")";
        boolean hasRoom = Paint.columns(head) + seenBy.length() <= page.width();
        page.add(hasRoom ? head + paint.as(Tone.QUIET, seenBy) : head);
        if (status.remarks().isInMaintenance()) {
            page.add(paint.as(Tone.WARNING,
                    "The whole cluster is in maintenance: nothing is started, stopped or monitored."));
        }
        status.remarks().unsafe()
                .forEach(text -> page.wrapped(page.mark('!') + " UNSAFE: ", text, Tone.BAD));
    }

    private String activity(TransitionStatus transition) {
        if (transition.isSettled()) {
            return paint.as(Tone.GOOD, "settled");
        }
        return paint.as(Tone.WARNING, transition.isComplete()
                ? "waiting"
                : "working (" + transition.done() + " of "
                        + (transition.total() + transition.toCome())
                        + " actions done)");
    }

    private void nodes(ClusterStatus status) {
        var nodes = status.nodes();
        page.add("");
        int column = Table.widest(nodes.stream().map(NodeLine::name));
        var table = Table.of("  ", column, 12);
        for (var node : nodes) {
            var words = new ArrayList<String>();
            if (node.isStandby()) {
                words.add("standby");
            }
            if (node.isInMaintenance()) {
                words.add("maintenance");
            }
            var tone = words.isEmpty() ? Tone.GOOD : Tone.WARNING;
            if (!node.is(Presence.MEMBER)) {
                words.addFirst(node.presence());
                tone = node.isMember() || node.is(Presence.LEFT) ? Tone.WARNING : Tone.BAD;
            } else if (words.isEmpty()) {
                words.add("online");
            }
            var state = String.join(", ", words);
            var details = new ArrayList<String>();
            if (node.isLastKnown()) {
                details.add("last known as " + state);
                state = node.contact() == NodeLine.Contact.SILENT ? "not heard" : "heard";
                tone = node.contact() == NodeLine.Contact.SILENT ? Tone.BAD : Tone.WARNING;
            }
            if (node.isArbiter()) {
                details.add("arbiter");
            }
            if (status.hasMixedVersions() && node.isMember()) {
                details.add("version " + status.versions().get(node.name()));
            }
            node.life().flatMap(NodeLine.Life::since)
                    .ifPresent(since -> details.add("for " + page.ago(since)));
            node.attributes().forEach((name, value) -> {
                if (!name.equals("standby") && !name.equals("maintenance")) {
                    details.add(name + "=" + value);
                }
            });
            var head = "  " + paint.as(tone, page.mark(node.isUp() ? 'o' : '-')) + " "
                    + table.cell(0, node.name()) + table.gap() + paint.as(tone, table.cell(1, state));
            var rest = String.join(", ", details);
            page.add(head + table.gap() + paint.as(Tone.QUIET, page.cut(rest, page.width() - column - 20)));
        }
    }

    private void pending(List<TransitionStatus.Pending> pending) {
        if (pending.isEmpty()) {
            return;
        }
        page.add("");
        page.add(paint.as(Tone.STRONG, "Under way"));
        for (var action : pending) {
            var subject = action.resource() + action.target();
            var what = action.does() + (subject.isEmpty() ? "" : " " + subject) + " on " + action.node()
                    + (action.isRunning() ? " now" : "");
            page.wrapped("  " + page.mark('>') + " ",
                    what + (action.why().isEmpty() ? "" : ": " + action.why()),
                    Tone.WARNING);
        }
    }

    private void notes(ClusterStatus status) {
        status.fencings().reversed().stream().filter(one -> status.node(one.target().value()).isPresent())
                .findFirst().ifPresent(last -> {
                    page.add("");
                    page.wrapped("  ", "Fencing of " + last.target() + " " + EnumWords.word(last.ending())
                            + " (" + last.how() + ", " + page.ago(last.at()) + " ago)", Tone.QUIET);
                });
        status.touch().lapses().forEach(lapse -> page.wrapped("  " + page.mark('!') + " ",
                "for " + page.ago(lapse.since()) + ": " + lapse.withAdvice(),
                lapse.isCritical() ? Tone.BAD : Tone.WARNING));
        status.remarks().notes()
                .forEach(note -> page.wrapped("  " + page.mark('!') + " ", note, Tone.WARNING));
    }
}
