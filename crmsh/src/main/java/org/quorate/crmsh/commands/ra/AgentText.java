package org.quorate.crmsh.commands.ra;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.agent.AgentMetadata;
import org.quorate.agent.AgentMetadata.Action;
import org.quorate.agent.AgentMetadata.Parameter;
import org.quorate.model.text.Durations;
import org.quorate.model.text.Table;

/** Formats an agent's metadata for display. */
final class AgentText {

    private static final String INDENT = "    ";

    private AgentText() {}

    static List<String> lines(AgentMetadata metadata) {
        var lines = new ArrayList<String>();
        var name = metadata.name().toString();
        lines.add(metadata.shortText().isBlank() ? name : metadata.shortText().strip() + " (" + name + ")");
        if (!metadata.longText().isBlank() && !metadata.longText().equals(metadata.shortText())) {
            lines.add("");
            lines.addAll(block("", metadata.longText()));
        }
        if (!metadata.parameters().isEmpty()) {
            lines.add("");
            lines.add("Parameters (*: required, []: default):");
            metadata.parameters().forEach(parameter -> lines.addAll(of(metadata, parameter)));
        }
        if (!metadata.actions().isEmpty()) {
            lines.add("");
            lines.add("Operations' defaults (advisory minimum):");
            lines.add("");
            metadata.actions().forEach(action -> lines.add(INDENT + of(action)));
        }
        return lines;
    }

    private static List<String> of(AgentMetadata metadata, Parameter parameter) {
        var lines = new ArrayList<String>();
        lines.add("");
        lines.add(parameter.name() + (metadata.isAsked(parameter) ? "*" : "") + " (" + parameter.type()
                + (parameter.defaultValue().isEmpty() ? "" : ", [" + parameter.defaultValue() + "]") + ")"
                + (parameter.shortText().isBlank() ? "" : ": " + parameter.shortText().strip())
                + (parameter.isDeprecated() ? " (deprecated)" : ""));
        var text = parameter.longText().strip();
        var summary = parameter.shortText().strip();
        lines.addAll(block(INDENT, text.startsWith(summary) ? text.substring(summary.length()) : text));
        return lines;
    }

    /** Trims the text and re-indents each line. Line breaks are kept. */
    private static List<String> block(String indent, String text) {
        return text.strip().lines().map(line -> line.isBlank() ? "" : indent + line.strip()).toList();
    }

    private static String of(Action action) {
        var words = new ArrayList<>(List.of(Table.of(" ", 13).row(action.name())));
        if (action.timeout().isPositive()) {
            words.add("timeout=" + Durations.text(action.timeout()));
        }
        if (action.interval().isPositive()) {
            words.add("interval=" + Durations.text(action.interval()));
        }
        if (!action.role().isEmpty()) {
            words.add("role=" + action.role());
        }
        if (action.depth() != 0) {
            words.add("OCF_CHECK_LEVEL=" + action.depth());
        }
        return words.stream().collect(Collectors.joining(" ")).stripTrailing();
    }
}
