package org.quorate.crmsh.commands;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.commands.Paint.Tone;

/** Renders the cluster status in at most 80 columns. Problems are highlighted; healthy parts are brief. */
final class StatusView {

    private final Paint paint;
    private final StatusPage page;

    StatusView(Screen.Traits traits) {
        this.paint = new Paint(traits.hasColours());
        this.page = new StatusPage(traits, paint);
    }

    String render(JsonAt status) {
        return render(status, Set.of());
    }

    /** @param forms the words after {@code status} */
    String render(JsonAt status, Set<String> forms) {
        page.asOf(status.field("at").instant());
        if (!forms.contains("noheaders")) {
            head(status);
        }
        nodes(status.list("nodes", node -> node));
        if (forms.contains("bynode") || forms.contains("brief")) {
            new StatusSections(status, paint).resources(forms).forEach(page::add);
        } else {
            new StatusResources(page, paint).render(status.list("resources", resource -> resource));
        }
        new StatusFailures(page, paint).render(status.list("resources", resource -> resource));
        pending(status);
        notes(status);
        return page.text();
    }

    private void head(JsonAt status) {
        boolean isQuorate = status.field("quorum").flag("quorate", false);
        if (!isQuorate) {
            headWithoutQuorum(status);
            return;
        }
        var dc = status.maybe("dc").map(JsonAt::text);
        var members = status.list("nodes", node -> node).stream().filter(StatusView::isMember).count();
        var all = status.list("nodes", node -> node).size();
        var head = paint.as(Tone.STRONG, status.text("cluster", "cluster")) + "  "
                + paint.as(Tone.GOOD, "quorate") + page.dot()
                + members + " of " + all + " nodes" + page.dot()
                + dc.map(node -> "DC " + node).orElse(paint.as(Tone.WARNING, "no DC")) + page.dot()
                + activity(status);
        headline(head, status);
    }

    /** Without quorum, only the last agreed state of the other nodes is known. */
    private void headWithoutQuorum(JsonAt status) {
        var nodes = status.list("nodes", node -> node);
        var silent = nodes.stream().filter(node -> node.flag("silent", false)).count();
        headline(paint.as(Tone.STRONG, status.text("cluster", "cluster")) + "  "
                + paint.as(Tone.BAD, "NO QUORUM") + page.dot() + (nodes.size() - silent) + " of "
                + nodes.size()
                + " nodes heard", status);
        var since = status.field("quorum").maybe("lastKnown")
                .map(at -> ", " + page.ago(at.instant()) + " ago").orElse("");
        page.wrapped(page.mark('!') + " ",
                "Nothing can be decided or changed. Other nodes are shown as last known" + since + ".",
                Tone.BAD);
    }

    private void headline(String head, JsonAt status) {
        var seenBy = "  (seen by " + status.text("node") + ")";
        boolean hasRoom = Paint.columns(head) + seenBy.length() <= page.width();
        page.add(hasRoom ? head + paint.as(Tone.QUIET, seenBy) : head);
        if (status.flag("maintenance", false)) {
            page.add(paint.as(Tone.WARNING,
                    "The whole cluster is in maintenance: nothing is started, stopped or monitored."));
        }
        status.list("unsafe", JsonAt::text)
                .forEach(text -> page.wrapped(page.mark('!') + " UNSAFE: ", text, Tone.BAD));
    }

    private String activity(JsonAt status) {
        if (status.flag("settled", false)) {
            return paint.as(Tone.GOOD, "settled");
        }
        if (status.maybe("transition").filter(StatusView::isComplete).isPresent()) {
            return paint.as(Tone.WARNING, "waiting");
        }
        return paint.as(Tone.WARNING, status.maybe("transition")
                .map(transition -> "working (" + transition.whole("done", 0) + " of "
                        + (transition.whole("total", 0) + transition.whole("toCome", 0)) + " actions done)")
                .orElse("working"));
    }

    private static boolean isComplete(JsonAt transition) {
        return transition.whole("toCome", 0) == 0
                && transition.whole("done", 0) + transition.whole("failed", 0) == transition.whole("total",
                        0);
    }

    static boolean isMember(JsonAt node) {
        var presence = node.text("presence", "");
        return presence.equals("member") || presence.equals("leaving");
    }

    private void nodes(List<JsonAt> nodes) {
        page.add("");
        int column = StatusPage.column(nodes.stream().map(node -> node.text("node")).toList());
        for (var node : nodes) {
            var presence = node.text("presence", "");
            boolean isArbiter = node.text("kind", "node").equals("arbiter");
            var words = new ArrayList<String>();
            var tone = Tone.GOOD;
            if (node.flag("standby", false)) {
                words.add("standby");
                tone = Tone.WARNING;
            }
            if (node.flag("maintenance", false)) {
                words.add("maintenance");
                tone = Tone.WARNING;
            }
            if (!presence.equals("member")) {
                words.addFirst(presence);
                tone = isMember(node) || presence.equals("left") ? Tone.WARNING : Tone.BAD;
            } else if (words.isEmpty()) {
                words.add("online");
            }
            var details = new ArrayList<String>();
            if (node.flag("lastKnown", false)) {
                details.add("last known as " + String.join(", ", words));
                words.clear();
                words.add(node.flag("silent", false) ? "not heard" : "heard");
                tone = node.flag("silent", false) ? Tone.BAD : Tone.WARNING;
            }
            if (isArbiter) {
                details.add("arbiter");
            }
            node.maybe("since").ifPresent(since -> details.add("for " + page.ago(since.instant())));
            node.texts("attributes").forEach((name, value) -> {
                if (!name.equals("standby") && !name.equals("maintenance")) {
                    details.add(name + "=" + value);
                }
            });
            var state = String.join(", ", words);
            var head = "  "
                    + paint.as(tone, page.mark(isMember(node) && !node.flag("silent", false) ? 'o' : '-'))
                    + " "
                    + StatusPage.padded(node.text("node"), column) + "  "
                    + paint.as(tone, StatusPage.padded(state, 12));
            var rest = String.join(", ", details);
            page.add(head + "  " + paint.as(Tone.QUIET, page.cut(rest, page.width() - column - 20)));
        }
    }

    private void pending(JsonAt status) {
        var pending = status.list("pending", item -> item);
        if (pending.isEmpty()) {
            return;
        }
        page.add("");
        page.add(paint.as(Tone.STRONG, "Under way"));
        for (var action : pending) {
            var what = action.text("does", "") + (action.has("resource") ? " " + action.text("resource") : "")
                    + (action.has("node") ? " on " + action.text("node") : "")
                    + (action.flag("running", false) ? " now" : "");
            page.wrapped("  " + page.mark('>') + " ",
                    what + action.maybe("why").map(why -> ": " + why.text()).orElse(""),
                    Tone.WARNING);
        }
    }

    private void notes(JsonAt status) {
        var fencing = status.list("fencing", item -> item);
        if (!fencing.isEmpty()) {
            page.add("");
            var last = fencing.getLast();
            page.wrapped("  ", "Fencing of " + last.text("target") + " " + last.text("ending", "") + " ("
                    + last.text("how", "") + ", " + page.ago(last.field("at").instant()) + " ago)",
                    Tone.QUIET);
        }
        status.list("notes", JsonAt::text)
                .forEach(note -> page.wrapped("  " + page.mark('!') + " ", note, Tone.WARNING));
    }
}
