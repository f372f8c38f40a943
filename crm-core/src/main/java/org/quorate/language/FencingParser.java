package org.quorate.language;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.model.Extras;
import org.quorate.model.FencingLevel;
import org.quorate.model.FencingLevel.Target;
import org.quorate.model.Layout;
import org.quorate.model.NodeEntry;

/**
 * Reads {@code fencing_topology {TARGET DEVICES ...}}. The target is {@code NODE:}, {@code pattern:REGEX} or
 * {@code attr:NAME=VALUE}. Commas separate the devices of one level. Levels without a target apply to every
 * known node, or to any node if none is known.
 */
final class FencingParser {

    private static final String PATTERN = "pattern:";
    private static final String ATTRIBUTE = "attr:";
    private static final String TARGET = "target";

    private final Cursor cursor;
    private final List<NodeEntry> nodes;
    private final List<FencingLevel> levels = new ArrayList<>();

    FencingParser(Cursor cursor, List<NodeEntry> nodes) {
        this.cursor = cursor;
        this.nodes = nodes;
    }

    List<FencingLevel> read() {
        if (cursor.atEnd()) {
            return List.of();
        }
        var targets = everywhere();
        var extras = nodes.isEmpty()
                ? Extras.NONE.withLayout(Layout.NONE.withSpelling(TARGET, ""))
                : Extras.NONE;
        while (!cursor.atEnd()) {
            var named = target(cursor.peek());
            if (!named.isEmpty()) {
                cursor.take();
                targets = named;
                extras = Extras.NONE;
            }
            var devices = new ArrayList<List<String>>();
            while (!cursor.atEnd() && target(cursor.peek()).isEmpty()) {
                devices.add(devices(cursor.take()));
            }
            for (var target : targets) {
                for (int i = 0; i < devices.size(); i++) {
                    levels.add(new FencingLevel("", target, i + 1, devices.get(i), extras));
                }
            }
        }
        if (levels.isEmpty()) {
            cursor.problem(cursor.keyword(), "fencing_topology: a fence device is missing");
        }
        return List.copyOf(levels);
    }

    /** The target that a word names; empty if it names devices. */
    private static List<Target> target(Token token) {
        var text = token.text();
        if (text.startsWith(PATTERN)) {
            return List.of(new Target.Pattern(text.substring(PATTERN.length())));
        }
        if (text.startsWith(ATTRIBUTE) && text.indexOf('=') > 0) {
            return List.of(new Target.Attribute(text.substring(ATTRIBUTE.length(), text.indexOf('=')),
                    text.substring(text.indexOf('=') + 1)));
        }
        return text.endsWith(":") && text.length() > 1
                ? List.of(new Target.OfNode(Scores.word(token)))
                : List.of();
    }

    private List<Target> everywhere() {
        return nodes.isEmpty()
                ? List.of(new Target.Pattern(".*"))
                : nodes.stream().map(node -> node.name().value()).sorted()
                        .map(name -> (Target) new Target.OfNode(name)).toList();
    }

    private List<String> devices(Token token) {
        var devices = List.of(token.text().split(",", -1));
        if (devices.stream().anyMatch(String::isEmpty)) {
            cursor.problem(token, "'" + token + "': a device is missing beside a comma");
        }
        return devices;
    }

    /** Whether the level was written without a target when no node was known. */
    static boolean isForEveryNode(FencingLevel level) {
        return level.extras().layout().spellings().containsKey(TARGET);
    }

    /** Replaces the levels without a target with levels for each of the nodes. */
    static List<FencingLevel> expanded(List<FencingLevel> levels, List<NodeEntry> nodes) {
        var general = levels.stream().filter(FencingParser::isForEveryNode).toList();
        if (nodes.isEmpty() || general.isEmpty()) {
            return levels;
        }
        var expanded = new ArrayList<FencingLevel>();
        for (var node : nodes.stream().map(one -> one.name().value()).sorted().toList()) {
            for (var level : general) {
                var layout = expanded.isEmpty()
                        ? level.extras().layout().withSpellings(Map.of())
                        : Layout.NONE;
                expanded.add(new FencingLevel("", new Target.OfNode(node), level.index(), level.devices(),
                        Extras.NONE.withLayout(layout)));
            }
        }
        levels.stream().filter(level -> !isForEveryNode(level)).forEach(expanded::add);
        return expanded;
    }
}
