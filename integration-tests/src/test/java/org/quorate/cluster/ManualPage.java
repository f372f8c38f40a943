package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The commands that a page of docs shows after a prompt, such as {@code n1# crm status}. */
public final class ManualPage {

    private static final Pattern LINE = Pattern.compile("(?m)^    (\\w+)# (.*)$");

    /** One command, and the machine that types it. */
    public record Step(String node, String command) {}

    private ManualPage() {}

    /**
     * The steps under a heading, with the lab's addresses. Consecutive lines with the prompt {@code each} are
     * typed on one node after the other.
     */
    public static List<Step> steps(String page, String heading, List<String> nodes) throws IOException {
        var section = Stream.of(Files.readString(Path.of("../docs", page)).split("(?m)^#+ "))
                .filter(part -> part.startsWith(heading + "\n")).findFirst().orElseThrow();
        var steps = new ArrayList<Step>();
        var forEach = new ArrayList<String>();
        for (var line : LINE.matcher(section + "\n    end# ").results().toList()) {
            var command = line.group(2).replace("10.0.0.", "10.77.0.");
            if (line.group(1).equals("each")) {
                forEach.add(command);
            } else {
                nodes.forEach(node -> forEach.forEach(one -> steps.add(new Step(node, one))));
                forEach.clear();
                steps.add(new Step(line.group(1), command));
            }
        }
        steps.removeLast();
        assertThat(steps).as("the commands of %s in %s", heading, page).isNotEmpty();
        return steps;
    }
}
