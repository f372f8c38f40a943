package org.quorate.language;

import java.util.ArrayList;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.quorate.membership.NodeName;
import org.quorate.model.Extras;
import org.quorate.model.Layout;
import org.quorate.model.NodeEntry;
import org.quorate.model.NvSet;
import org.quorate.model.Part;

/** Reads {@code node [ID:] NAME[:TYPE] [description=TEXT] {attributes|utilization ...}}. */
record NodeParser(Cursor cursor) {

    private static final Set<String> KEYWORDS = Set.of("attributes", "utilization");

    Optional<NodeEntry> read() {
        var id = cursor.takeNewId();
        if (cursor.atEnd()) {
            cursor.expected("the name of a node");
            return Optional.empty();
        }
        var token = cursor.take();
        var words = token.text().split(":", 2);
        var name = words[0];
        var extras = id.isEmpty() || id.equals(name) ? Extras.NONE : Extras.NONE.with("id", id);
        if (words.length > 1) {
            switch (words[1].toLowerCase(Locale.ROOT)) {
                case "remote" -> extras = extras.with("type", "remote");
                case "member" -> extras = extras.withLayout(Layout.NONE.withSpelling("type", "member"));
                default ->
                    cursor.problem(token, "'" + words[1] + "' is not a type of node; use member or remote");
            }
        }
        if (!NodeName.isValid(name)) {
            cursor.problem(token, "'" + name + "' is not a node name");
            return Optional.empty();
        }
        return Optional.of(withSets(new NodeName(name), CrmLanguage.description(cursor, extras)));
    }

    private NodeEntry withSets(NodeName name, Extras extras) {
        var attributes = new ArrayList<NvSet>();
        var utilization = new ArrayList<NvSet>();
        var parts = new ArrayList<String>();
        while (!cursor.atEnd()) {
            boolean isUtilization = cursor.peekIsOneOf(KEYWORDS) && cursor.take().is("utilization");
            (isUtilization ? utilization : attributes).add(new SetParser(cursor, KEYWORDS).readValues());
            parts.add(isUtilization ? Part.UTILIZATION : Part.PARAMS);
        }
        if (attributes.stream().anyMatch(set -> !set.rules().isEmpty())) {
            cursor.problem(cursor.keyword(), "a rule does not apply to attributes of a node");
        }
        return new NodeEntry(name, NodeEntry.joined(attributes), utilization,
                extras.withOrder(Layout.PARTS, parts));
    }
}
