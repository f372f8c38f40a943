package org.quorate.language;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.membership.NodeName;
import org.quorate.model.Constraint;
import org.quorate.model.Constraint.Preference;
import org.quorate.model.Constraint.ResourceRole;
import org.quorate.model.Constraint.Subject;
import org.quorate.model.Extras;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;

/** Reads the part of a location constraint after its id. */
final class LocationParser {

    private static final List<String> DISCOVERIES = List.of("always", "never", "exclusive");

    private final Cursor cursor;
    private final Map<String, String> written;
    private Extras extras = Extras.NONE;

    /** @param written receives the XML attributes whose spelling is kept */
    LocationParser(Cursor cursor, Map<String, String> written) {
        this.cursor = cursor;
        this.written = written;
    }

    Optional<Constraint> read(ResourceId id) {
        var subject = subject();
        boolean good = subject.isPresent();
        while (!cursor.atEnd() && isOption(cursor.peek().text())) {
            good &= option(cursor.take());
        }
        if (cursor.peekIs("rule")) {
            var rules = new RuleParser(cursor).rules();
            cursor.expectEnd(Set.of("and", "or", "rule"));
            return good && !rules.isEmpty()
                    ? subject.map(found -> location(id, found, new Preference.ByRules(rules)))
                    : Optional.empty();
        }
        var preference = nodePreference();
        if (!cursor.atEnd() && isOption(cursor.peek().text())) {
            good &= option(cursor.take());
        }
        cursor.expectEnd(Set.of());
        return good && preference.isPresent()
                ? subject.map(found -> location(id, found, preference.get()))
                : Optional.empty();
    }

    private Constraint location(ResourceId id, Subject subject, Preference preference) {
        return subject instanceof Subject.One(var one)
                ? new Constraint.Location(id, one.resource(), preference, extras)
                : new Constraint.LocationOfMany(id, subject, preference, extras);
    }

    private Optional<Subject> subject() {
        if (cursor.atEnd()) {
            cursor.expected("the id of a resource");
            return Optional.empty();
        }
        var text = cursor.peek().text();
        if (text.startsWith("/") && text.endsWith("/") && text.length() > 2) {
            cursor.take();
            return Optional.of(new Subject.Pattern(text.substring(1, text.length() - 1)));
        }
        if (text.startsWith("{")) {
            return bracedSets();
        }
        return cursor.takeId("the id of a resource")
                .map(resource -> new Subject.One(new ResourceRole(resource, Role.STARTED)));
    }

    /** The sets of a location are in braces, because a score follows. */
    private Optional<Subject> bracedSets() {
        var items = SetsParser.items(cursor, token -> token.text().endsWith("}"));
        if (items.size() < 2 || !items.getFirst().text().equals("{")
                || !items.getLast().text().equals("}")) {
            cursor.problem(cursor.keyword(), "location: the brace '{' is never closed");
            return Optional.empty();
        }
        var sets = new SetsParser(cursor, "role", ConstraintParser.ROLES)
                .read(items.subList(1, items.size() - 1));
        return sets.isEmpty() ? Optional.empty() : Optional.of(new Subject.Sets(sets));
    }

    private static boolean isOption(String text) {
        var word = text.toLowerCase(Locale.ROOT);
        return word.startsWith("role=") || word.startsWith("$role=") || word.startsWith("resource-discovery=")
                || word.startsWith("$resource-discovery=");
    }

    private boolean option(Token token) {
        int equals = token.text().indexOf('=');
        var name = token.text().substring(0, equals).toLowerCase(Locale.ROOT).replace("$", "");
        var value = token.text().substring(equals + 1);
        extras = extras.with(name, value);
        return cursor.requireOneOf(token, name, value,
                name.equals("role") ? ConstraintParser.ROLES : DISCOVERIES);
    }

    private Optional<Preference> nodePreference() {
        var score = Scores.take(cursor, written, "a score and a node, or a rule");
        if (score.isEmpty()) {
            return Optional.empty();
        }
        if (cursor.atEnd()) {
            cursor.expected("the name of a node");
            return Optional.empty();
        }
        var node = cursor.take();
        if (!NodeName.isValid(node.text())) {
            cursor.problem(node, "'" + node + "' is not a node name");
            return Optional.empty();
        }
        return Optional.of(new Preference.OfNode(new NodeName(node.text()), score.get()));
    }
}
