package org.quorate.executor.launch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.agent.AgentMetadata;
import org.quorate.agent.ExitCode;
import org.quorate.executor.folders.AgentOutput;
import org.quorate.model.AgentName;

/** The calling convention of Nagios-compatible plugins (Monitoring Plugins Development Guidelines). */
final class NagiosConvention {

    private static final Pattern OPTION = Pattern
            .compile("\\s+(?:-\\w,?\\s+)?--([A-Za-z][\\w-]*)(?:\\[?[= ]([^\\s\\]]+)]?)?\\s*");
    private static final Set<String> OF_EVERY_PLUGIN = Set.of("help", "version", "verbose", "extra-opts");
    private static final List<AgentMetadata.Action> ACTIONS = Stream.of("start", "stop", "monitor")
            .map(action -> new AgentMetadata.Action(action, Duration.ofSeconds(20),
                    action.equals("monitor") ? Duration.ofSeconds(10) : Duration.ZERO, 0, ""))
            .toList();

    private NagiosConvention() {}

    /** A one-letter name becomes a short option followed by its value. An empty value makes a flag. */
    static List<String> arguments(Map<String, String> parameters) {
        var arguments = new ArrayList<String>();
        parameters.forEach((name, value) -> {
            if (name.length() == 1) {
                arguments.add("-" + name);
                if (!value.isEmpty()) {
                    arguments.add(value);
                }
            } else {
                arguments.add("--" + name + (value.isEmpty() ? "" : "=" + value));
            }
        });
        return arguments;
    }

    /** Maps ok, warning, critical and unknown. A warning is shown, but moves no resource. */
    static ExitCode meaning(int status) {
        return switch (status) {
            case 0 -> ExitCode.OK;
            case 1 -> ExitCode.DEGRADED;
            default -> ExitCode.ERROR;
        };
    }

    /** The first line without the performance data after the bar. Early failures appear on stderr. */
    static String text(String out, String error) {
        var line = out.isBlank() ? AgentOutput.lastLine(error) : out.strip().lines().findFirst().orElse("");
        int bar = line.indexOf('|');
        return (bar < 0 ? line : line.substring(0, bar)).strip();
    }

    /** Derives metadata from the {@code --help} output, as far as it has the usual layout. */
    static AgentMetadata metadata(AgentName name, String help) {
        var parameters = new ArrayList<AgentMetadata.Parameter>();
        var lines = help.lines().toList();
        for (int at = 0; at < lines.size(); at++) {
            var option = OPTION.matcher(lines.get(at));
            if (option.matches() && !OF_EVERY_PLUGIN.contains(option.group(1))) {
                var text = String.join("\n", lines.subList(at + 1, lines.size()).stream()
                        .takeWhile(line -> line.startsWith("   ") && !OPTION.matcher(line).matches())
                        .map(String::strip).toList());
                parameters.add(new AgentMetadata.Parameter(option.group(1), type(option.group(2)), "", "",
                        Set.of(), text.lines().findFirst().orElse(""), text));
            }
        }
        var about = about(lines);
        return new AgentMetadata(name, "1.0", about.isEmpty() ? name.type() : about, "", parameters, ACTIONS);
    }

    private static String type(@org.jspecify.annotations.Nullable String value) {
        return value != null && value.toLowerCase(Locale.ROOT).equals("integer") ? "integer" : "string";
    }

    /** The paragraph after the name and authors. */
    private static String about(List<String> lines) {
        return String.join(" ", lines.stream().dropWhile(line -> !line.isBlank()).dropWhile(String::isBlank)
                .takeWhile(line -> !line.isBlank() && !line.startsWith("Usage")).map(String::strip).toList());
    }
}
