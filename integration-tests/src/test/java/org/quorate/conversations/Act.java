package org.quorate.conversations;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.quorate.crmsh.lab.BundledScript;

/**
 * One paragraph of {@code stories.txt}, which explains the format.
 *
 * @param steps each with its indented lines
 * @param stories the resource of each story, by the story's name
 */
record Act(List<String> steps, SequencedMap<String, String> stories) {

    static List<Act> all() {
        var text = BundledScript.of(Act.class, "stories.txt").replaceAll("(?m)^#.*\n", "").strip();
        return Stream.of(text.split("\n\n+")).map(Act::parse).toList();
    }

    private static Act parse(String paragraph) {
        var act = new Act(new ArrayList<>(), new LinkedHashMap<>());
        for (var step : paragraph.split("\n(?! )", -1)) {
            var words = List.of(step.split(" ", -1));
            if (words.getFirst().equals("story")) {
                act.stories.put(words.get(1), words.getLast());
            } else {
                act.steps.add(step);
            }
        }
        return act;
    }
}
