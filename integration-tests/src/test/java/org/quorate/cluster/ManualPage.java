package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The commands that a page of docs shows after a prompt, such as {@code n1# crm status}, and their output.
 */
public final class ManualPage {

    private static final Pattern LINE = Pattern
            .compile("(?m)^    (\\w+)# (.*)$((?:\\n+    (?!\\w+# ).*$)*)");
    private static final Pattern TIME = Pattern
            .compile(
                    "\\d{4}-\\d\\d-\\d\\d|\\d\\d:\\d\\d(:\\d\\d(\\.\\d+)?)?"
                            + "|\\b\\d+(\\.\\d+)? ?(ms|s|min)\\b");

    /**
     * One command, and the machine that types it.
     *
     * @param shown the output on the page; empty if it shows none
     */
    public record Step(String node, String command, String shown) {

        public Step(String node, String command) {
            this(node, command, "");
        }

        /** Times and the layout may differ, and an ellipsis stands for any text. */
        public boolean shows(String output) {
            return shown.isBlank() || plain(output).matches(Stream.of(plain(shown).split(" ?… ?", -1))
                    .map(Pattern::quote).collect(Collectors.joining(".*")));
        }

        public void assertShows(String output) {
            assertThat(shows(output))
                    .withFailMessage("%s# %s%n%s%nbut the page shows:%s", node, command, output, shown)
                    .isTrue();
        }
    }

    private ManualPage() {}

    private static String plain(String text) {
        return TIME.matcher(text).replaceAll("TIME").replaceAll("\\s+", " ").strip();
    }

    /**
     * The steps under a heading, with the lab's addresses. Consecutive lines with the prompt {@code each} are
     * typed on one node after the other.
     */
    public static List<Step> steps(String page, String heading, List<String> nodes) throws IOException {
        var section = Stream.of(Files.readString(Path.of("../docs", page)).split("(?m)^#+ "))
                .filter(part -> part.startsWith(heading + "\n")).findFirst().orElseThrow();
        var steps = steps(section, nodes);
        assertThat(steps).as("the commands of %s in %s", heading, page).isNotEmpty();
        return steps;
    }

    static List<Step> steps(String section, List<String> nodes) {
        var steps = new ArrayList<Step>();
        var forEach = new ArrayList<Step>();
        for (var line : LINE.matcher(section.replace("10.0.0.", "10.77.0.") + "\n    end# ").results()
                .toList()) {
            var step = new Step(line.group(1), line.group(2), line.group(3));
            if (step.node().equals("each")) {
                forEach.add(step);
            } else {
                nodes.forEach(node -> forEach
                        .forEach(one -> steps.add(new Step(node, one.command(), one.shown()))));
                forEach.clear();
                steps.add(step);
            }
        }
        steps.removeLast();
        return steps;
    }
}
