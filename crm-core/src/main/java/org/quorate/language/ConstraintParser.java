package org.quorate.language;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.cib.Spellings;
import org.quorate.model.Constraint;
import org.quorate.model.Constraint.Kind;
import org.quorate.model.Constraint.OrderedAction;
import org.quorate.model.Constraint.ResourceAction;
import org.quorate.model.Constraint.Subject;
import org.quorate.model.Constraint.Symmetry;
import org.quorate.model.Extras;
import org.quorate.model.OptionKind;
import org.quorate.model.ResourceId;
import org.quorate.model.Score;
import org.quorate.model.text.EnumWords;
import org.quorate.model.text.Suggestion;

/** Reads colocation, order and ticket constraints. Locations are passed to {@link LocationParser}. */
final class ConstraintParser {

    static final List<String> ROLES = List.of("Started", "Stopped", "Promoted", "Unpromoted", "Master",
            "Slave");
    static final List<String> ORDERED = List.of("start", "stop", "promote", "demote");
    private static final List<String> LOSS_POLICIES = List.of("stop", "demote", "fence", "freeze");

    private final Cursor cursor;
    private final WrittenResources resources;

    /** The XML attributes whose spelling is kept. */
    private final Map<String, String> written = new HashMap<>();
    private Extras extras = Extras.NONE;

    ConstraintParser(Cursor cursor, CrmLanguage.Source source) {
        resources = new WrittenResources(source, written);
        this.cursor = cursor;
    }

    Optional<Constraint> read() {
        var id = cursor.takeId("an id");
        Optional<? extends Constraint> constraint = id.isEmpty()
                ? Optional.empty()
                : switch (cursor.keyword().text().toLowerCase(Locale.ROOT)) {
                    case "location" -> new LocationParser(cursor, written).read(id.get());
                    case "order" -> order(id.get());
                    case "rsc_ticket" -> ticket(id.get());
                    default -> colocation(id.get());
                };
        if (constraint.isEmpty()) {
            cursor.skipRest();
        }
        return constraint.map(found -> Spellings.recorded(found, written));
    }

    // ----- colocation

    private Optional<Constraint> colocation(ResourceId id) {
        var score = Scores.take(cursor, written, "a score, such as inf:");
        if (score.isEmpty()) {
            return Optional.empty();
        }
        var items = SetsParser.items(cursor, _ -> false);
        Optional<Constraint> constraint;
        if (isSet(items, 2)) {
            var sets = new SetsParser(cursor, "role", ROLES).read(items);
            options(Set.of("node-attribute", "influence"));
            constraint = sets.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Constraint.ColocationOfSets(id, score.get(), sets, extras));
        } else {
            var pair = cursor.within(items);
            var dependent = resources.role(pair, "rsc-role");
            var primary = resources.role(pair, "with-rsc-role");
            options(Set.of("node-attribute", "influence"));
            constraint = dependent.isPresent() && primary.isPresent()
                    ? Optional.of(new Constraint.Colocation(id, score.get(), dependent.get(), primary.get(),
                            extras))
                    : Optional.empty();
        }
        cursor.expectEnd(Set.of("node-attribute="));
        return constraint;
    }

    /**
     * Whether the items form resource sets: they use brackets, force the set form, or number more than
     * {@code pair}.
     */
    private static boolean isSet(List<Token> items, int pair) {
        return items.size() > pair || items.stream().anyMatch(SetsParser::isBracket)
                || items.stream().anyMatch(item -> item.is(SetsParser.FORCED));
    }

    /** Reads {@code NAME=VALUE} after the resources. */
    private void options(Set<String> names) {
        while (!cursor.atEnd() && cursor.peek().text().indexOf('=') > 0) {
            var text = cursor.peek().text();
            var name = text.substring(0, text.indexOf('=')).toLowerCase(Locale.ROOT);
            if (!names.contains(name)) {
                return;
            }
            cursor.take();
            extras = extras.with(name, text.substring(text.indexOf('=') + 1));
        }
    }

    private Optional<String> taken(String name) {
        var value = extras.attribute(name);
        var left = new java.util.TreeMap<>(extras.attributes());
        left.remove(name);
        extras = new Extras(left, extras.elements());
        return value;
    }

    // ----- order

    private Optional<Constraint> order(ResourceId id) {
        boolean hasKind = !cursor.atEnd() && Scores.isScore(cursor.peek());
        var kind = kind();
        kind.filter(_ -> hasKind).ifPresent(one -> written.put("kind", EnumWords.capital(one)));
        if (kind.isEmpty()) {
            return Optional.empty();
        }
        var items = SetsParser.items(cursor, _ -> false);
        var pair = cursor.within(items);
        Optional<Constraint> constraint;
        if (isSet(items, 2)) {
            var sets = new SetsParser(cursor, "action", ORDERED).read(items);
            var symmetry = orderOptions(kind.get());
            constraint = sets.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Constraint.OrderOfSets(id, kind.get(), sets, symmetry, extras));
        } else {
            var first = resources.action(pair, "first-action", OrderedAction.START);
            var then = resources.action(pair, "then-action",
                    first.map(ResourceAction::action).orElse(OrderedAction.START));
            var symmetry = orderOptions(kind.get());
            constraint = first.isPresent() && then.isPresent()
                    ? Optional.of(new Constraint.Order(id, kind.get(), first.get(), then.get(), symmetry,
                            extras))
                    : Optional.empty();
        }
        cursor.expectEnd(Set.of("symmetrical=false"));
        return constraint;
    }

    private Symmetry orderOptions(Kind kind) {
        var before = cursor.atEnd() ? cursor.keyword() : cursor.peek();
        options(Set.of("symmetrical", "require-all"));
        var usual = kind == Kind.SERIALIZE ? Symmetry.ASYMMETRICAL : Symmetry.SYMMETRICAL;
        return taken("symmetrical").map(value -> symmetry(before, value)).orElse(usual);
    }

    private Symmetry symmetry(Token token, String value) {
        written.put("symmetrical", Boolean.toString(OptionKind.isTrue(value)));
        if (OptionKind.isTrue(value)) {
            return Symmetry.SYMMETRICAL;
        }
        if (!OptionKind.FALSE_WORDS.contains(value.toLowerCase(Locale.ROOT))) {
            cursor.problem(token, "'" + value + "' is neither true nor false");
        }
        return Symmetry.ASYMMETRICAL;
    }

    private Optional<Kind> kind() {
        if (cursor.atEnd() || !Scores.isScore(cursor.peek())) {
            return Optional.of(Kind.MANDATORY);
        }
        var token = cursor.take();
        var word = Scores.word(token).toUpperCase(Locale.ROOT);
        for (var kind : Kind.values()) {
            if (kind.name().equals(word)) {
                return Optional.of(kind);
            }
        }
        var score = Scores.parse(token);
        if (score.isEmpty()) {
            cursor.problem(token, "'" + token
                    + "' is not a kind of order: Mandatory:, Optional: or Serialize:"
                    + Suggestion.hint(Scores.word(token), List.of("Mandatory", "Optional", "Serialize")));
        }
        return score.map(s -> s.equals(Score.ZERO) ? Kind.OPTIONAL : Kind.MANDATORY);
    }

    // ----- ticket

    private Optional<Constraint> ticket(ResourceId id) {
        if (cursor.atEnd() || !Scores.isScore(cursor.peek())) {
            cursor.expected("the name of a ticket and a colon");
            return Optional.empty();
        }
        var ticket = Scores.word(cursor.take());
        var items = SetsParser.items(cursor, _ -> false);
        var one = cursor.within(items);
        var subject = isSet(items, 1)
                ? sets(items)
                : resources.role(one, "rsc-role").<Subject>map(Subject.One::new);
        var at = cursor.atEnd() ? cursor.keyword() : cursor.peek();
        options(Set.of("loss-policy"));
        var policy = taken("loss-policy").orElse("");
        boolean good = policy.isEmpty() || cursor.requireOneOf(at, "loss-policy", policy, LOSS_POLICIES);
        cursor.expectEnd(Set.of("loss-policy="));
        return good
                ? subject.map(found -> new Constraint.Ticket(id, ticket, found, policy, extras))
                : Optional.empty();
    }

    private Optional<Subject> sets(List<Token> items) {
        var sets = new SetsParser(cursor, "role", ROLES).read(items);
        return sets.isEmpty() ? Optional.empty() : Optional.of(new Subject.Sets(sets));
    }
}
