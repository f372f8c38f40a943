package org.quorate.language;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.cib.ConfigurationCib;
import org.quorate.cib.ConfigurationReader;
import org.quorate.cib.Element;
import org.quorate.cib.ForeignCib;
import org.quorate.model.OpaqueElement;
import org.quorate.model.NvSet;

/** Parses and prints the {@code alert} statement. */
final class AlertSyntax {

    private static final Map<String, String> SETS = Map.of("attributes", "instance_attributes", "meta",
            "meta_attributes");
    private static final Set<String> KEYWORDS = Set.of("attributes", "meta", "select", "to", "}");
    private static final Set<String> EVENTS = Set.of("nodes", "fencing", "resources");

    private final Cursor cursor;
    private final String id;

    private AlertSyntax(Cursor cursor, String id) {
        this.cursor = cursor;
        this.id = id;
    }

    static Optional<OpaqueElement> read(Cursor cursor) {
        return cursor.takeId("an id").map(id -> new AlertSyntax(cursor, id.value()).alert());
    }

    private OpaqueElement alert() {
        var alert = KeptObjects.described(cursor,
                OpaqueElement.of("alert", "id", id, "path", cursor.takeWord("the path of a program")));
        var children = new ArrayList<OpaqueElement>();
        int recipients = 0;
        while (cursor.peekIsOneOf(KEYWORDS) && !cursor.peekIs("}")) {
            if (cursor.takeIf("to")) {
                children.add(recipient(id + "-recipient-" + ++recipients));
            } else {
                children.add(cursor.takeIf("select") ? selection() : set(id, children));
            }
        }
        cursor.expectEnd(KEYWORDS);
        return alert.withChildren(children);
    }

    private OpaqueElement recipient(String name) {
        boolean isBraced = cursor.takeIf("{");
        var recipient = KeptObjects.described(cursor,
                OpaqueElement.of("recipient", "id", name, "value", cursor.takeWord("a recipient")));
        var sets = new ArrayList<OpaqueElement>();
        while (cursor.peekIsOneOf(SETS.keySet())) {
            sets.add(set(name, sets));
        }
        if (isBraced) {
            closeBrace();
        }
        return recipient.withChildren(sets);
    }

    private void closeBrace() {
        if (!cursor.takeIf("}")) {
            cursor.expected("'}'");
        }
    }

    private OpaqueElement set(String owner, List<OpaqueElement> before) {
        var kind = SETS.getOrDefault(cursor.take().text().toLowerCase(Locale.ROOT), "");
        // The generated id depends on the owner's earlier sets.
        var sets = new ArrayList<NvSet>();
        before.stream().filter(one -> one.name().equals(kind))
                .forEach(one -> sets
                        .add(ConfigurationReader.set(ForeignCib.element(one), Set.of(KeptObjects.id(one)))));
        var start = cursor.atEnd() ? cursor.keyword() : cursor.peek();
        sets.add(new SetParser(cursor, KEYWORDS).read());
        if (!sets.getLast().rules().isEmpty()) {
            cursor.problem(start, "alert: rules are not supported here; expected NAME=VALUE");
        }
        return ForeignCib.foreign(ConfigurationCib.elements(kind, owner, sets).getLast());
    }

    /** Unless a brace follows, {@code attributes} starts the parameters. */
    private OpaqueElement selection() {
        var kinds = new ArrayList<OpaqueElement>();
        while (cursor.peekIsOneOf(EVENTS) || (cursor.peekIs("attributes") && cursor.rest().size() > 1
                && cursor.rest().get(1).is("{"))) {
            var kind = cursor.take().text().toLowerCase(Locale.ROOT);
            var names = new ArrayList<OpaqueElement>();
            if (!EVENTS.contains(kind) && cursor.takeIf("{")) {
                while (!cursor.atEnd() && !cursor.peekIs("}")) {
                    names.add(OpaqueElement.of("attribute", "id", id + "-" + names.size(), "name",
                            cursor.take().text()));
                }
                closeBrace();
            }
            kinds.add(OpaqueElement.of("select_" + kind).withChildren(names));
        }
        if (kinds.isEmpty()) {
            cursor.expected("nodes, fencing, resources or attributes { NAME ... }");
        }
        return OpaqueElement.of("select").withChildren(kinds);
    }

    /**
     * Prints the head line, then one line per part. A recipient gets braces if the alert's own sets follow
     * it.
     */
    static List<String> lines(OpaqueElement alert, Predicate<String> isReferred) {
        var lines = new ArrayList<>(KeptObjects.head(
                "alert " + KeptObjects.id(alert) + " " + Words.value(alert.attribute("path").orElse("")),
                alert));
        var parts = alert.children();
        for (int i = 0; i < parts.size(); i++) {
            boolean isFollowed = i + 1 < parts.size() && SETS.containsValue(parts.get(i + 1).name());
            var text = text(parts.get(i), isReferred);
            lines.add(parts.get(i).name().equals("recipient")
                    ? "to " + (isFollowed ? "{ " + text + " }" : text)
                    : text);
        }
        return lines;
    }

    private static String word(OpaqueElement element, String attribute) {
        return Words.value(element.attribute(attribute).orElse("")) + KeptObjects.description(element);
    }

    private static String text(OpaqueElement part, Predicate<String> isReferred) {
        var inside = part.children().stream().map(child -> " " + text(child, isReferred))
                .collect(Collectors.joining());
        return switch (part.name()) {
            case "recipient" -> word(part, "value") + inside;
            case "instance_attributes" -> "attributes" + values(part, isReferred);
            case "meta_attributes" -> "meta" + values(part, isReferred);
            case "select_attributes" -> "attributes {" + inside + " }";
            case "attribute" -> word(part, "name");
            default -> part.name().replace("select_", "") + inside;
        };
    }

    private static String values(OpaqueElement set, Predicate<String> isReferred) {
        var element = ForeignCib.element(set);
        var ids = element.tree().map(Element::id).filter(isReferred).collect(Collectors.toSet());
        return SetPrinter.print(ConfigurationReader.set(element, ids), isReferred);
    }
}
