package org.quorate.language;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.language.Printer.Arrangement;
import org.quorate.model.Configuration;

/** A line diff by longest common subsequence: {@code -} marks removed lines and {@code +} added ones. */
public final class TextDiff {

    private TextDiff() {}

    /**
     * Compares object by object. A changed object's unchanged first line is shown as context, after a space.
     */
    public static List<String> objects(Printer printer, Configuration before, Configuration after) {
        var old = texts(printer, before);
        var fresh = texts(printer, after);
        var lines = new ArrayList<String>();
        old.forEach((key, text) -> lines.addAll(fresh.containsKey(key) ? List.of() : lines(text, "")));
        fresh.forEach((key, text) -> {
            var changed = lines(old.getOrDefault(key, ""), text);
            text.lines().filter(line -> !line.startsWith("#")).findFirst()
                    .filter(head -> !changed.isEmpty() && !changed.contains("+" + head))
                    .ifPresent(head -> lines.add(" " + head));
            lines.addAll(changed);
        });
        return lines;
    }

    private static Map<String, String> texts(Printer printer, Configuration configuration) {
        var texts = new LinkedHashMap<String, String>();
        printer.entries(configuration, Arrangement.SORTED).forEach(
                entry -> texts.merge(entry.keyword() + " " + entry.id(), entry.text() + "\n",
                        String::concat));
        return texts;
    }

    public static List<String> lines(String before, String after) {
        var old = before.lines().toList();
        var fresh = after.lines().toList();
        var common = new int[old.size() + 1][fresh.size() + 1];
        for (int i = old.size() - 1; i >= 0; i--) {
            for (int j = fresh.size() - 1; j >= 0; j--) {
                common[i][j] = old.get(i).equals(fresh.get(j))
                        ? common[i + 1][j + 1] + 1
                        : Math.max(common[i + 1][j], common[i][j + 1]);
            }
        }
        var lines = new ArrayList<String>();
        int i = 0;
        int j = 0;
        while (i < old.size() || j < fresh.size()) {
            if (i < old.size() && j < fresh.size() && old.get(i).equals(fresh.get(j))) {
                i++;
                j++;
            } else if (j == fresh.size() || (i < old.size() && common[i + 1][j] >= common[i][j + 1])) {
                lines.add("-" + old.get(i++));
            } else {
                lines.add("+" + fresh.get(j++));
            }
        }
        return lines;
    }
}
