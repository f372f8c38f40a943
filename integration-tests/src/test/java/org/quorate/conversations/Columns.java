package org.quorate.conversations;

import java.util.Map;
import java.util.Set;

/** A Markdown table of both products' calls in each story. It leaves out variables and lists. */
final class Columns {

    private Columns() {}

    /** @param known the stories whose difference is documented */
    static String of(Map<String, String> pacemaker, Map<String, String> quorate, Set<String> known) {
        var table = new StringBuilder("| story | | Pacemaker | Quorate |\n|---|---|---|---|\n");
        pacemaker.forEach((story, theirs) -> {
            var ours = quorate.getOrDefault(story, "");
            var verdict = Expectations.areSame(theirs, ours)
                    ? "same"
                    : known.contains(story) ? "known difference" : "DIFFERENT";
            table.append("| %s | %s | %s | %s |\n".formatted(story, verdict, calls(theirs), calls(ours)));
        });
        return table.toString();
    }

    /** As in {@code stop.2 n1, start.2 n2=1}: action, group member, nodes, and any exit code but 0. */
    private static String calls(String transcript) {
        var text = new StringBuilder();
        var last = "";
        for (var line : transcript.lines().filter(each -> each.contains(" -> ")).toList()) {
            var words = line.split(" ", -1);
            var title = words[0] + words[1].replaceFirst("^[^.]*", "");
            if (!title.equals(last)) {
                text.append(last.isEmpty() ? "" : ", ").append(title);
                last = title;
            }
            text.append(' ').append(words[2]).append(words[4].equals("0") ? "" : "=" + words[4]);
        }
        return text.isEmpty() ? "nothing" : text.toString();
    }
}
