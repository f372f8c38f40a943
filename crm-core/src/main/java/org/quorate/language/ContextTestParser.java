package org.quorate.language;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.quorate.cib.Element;
import org.quorate.model.Expression.Bounds;
import org.quorate.model.Expression.DateField;
import org.quorate.model.Expression.DateUnit;
import org.quorate.model.text.Instants;
import org.quorate.model.text.Suggestion;

/**
 * Reads a rule's date, agent and operation expressions: {@code date lt|gt DATE}, {@code date in start=DATE
 * end=DATE} (or a duration such as {@code hours=2}), {@code date spec hours=9-16}, {@code agent class=ocf
 * type=Dummy}, {@code operation monitor interval=10s}.
 */
final class ContextTestParser {

    static final TreeSet<String> WORDS = new TreeSet<>(List.of("date", "agent", "operation"));

    private static final TreeSet<String> DATE_WORDS = new TreeSet<>(
            List.of("lt", "gt", "in", "in_range", "spec", "date_spec"));

    private static final String DATE = "a date such as 2026-01-31T12:00:00Z";

    private final Cursor cursor;

    ContextTestParser(Cursor cursor) {
        this.cursor = cursor;
    }

    Optional<Element> parse(Token word) {
        if (word.is("agent")) {
            var pairs = pairs(word, List.of("class", "provider", "type"));
            return pairs.isEmpty()
                    ? Optional.empty()
                    : Optional.of(element("rsc_expression", pairs));
        }
        if (word.is("operation")) {
            return operation();
        }
        return date();
    }

    private Optional<Element> operation() {
        if (cursor.atEnd()) {
            cursor.expected("the name of an operation");
            return Optional.empty();
        }
        var name = cursor.take().text();
        var isTimed = !cursor.atEnd() && cursor.peek().text().startsWith("interval=");
        return Optional
                .of(element("op_expression", isTimed ? pairs(cursor.peek(), List.of("interval")) : Map.of())
                        .with("name", name));
    }

    private Optional<Element> date() {
        if (cursor.atEnd()) {
            cursor.expected("lt, gt, in or spec");
            return Optional.empty();
        }
        var word = cursor.take();
        return switch (word.text().toLowerCase(Locale.ROOT)) {
            case "lt" -> limit("lt", "end");
            case "gt" -> limit("gt", "start");
            case "in", "in_range" -> during(word);
            case "spec", "date_spec" -> calendar(word);
            default -> {
                cursor.problem(word, "'" + word + "' is not a date operator; use lt, gt, in or spec"
                        + Suggestion.hint(word.text(), DATE_WORDS));
                yield Optional.empty();
            }
        };
    }

    private Optional<Element> limit(String operation, String bound) {
        if (cursor.atEnd()) {
            cursor.expected("a date");
            return Optional.empty();
        }
        var date = cursor.take();
        return value(date, date.text(), DATE, Instants::parse)
                .map(_ -> Element.of("date_expression", "operation", operation, bound, date.text()));
    }

    private Optional<Element> during(Token word) {
        var names = new TreeSet<>(names(DateUnit.values()));
        names.addAll(List.of("start", "end"));
        var pairs = pairs(word, names);
        var dates = new LinkedHashMap<>(pairs);
        dates.keySet().retainAll(List.of("start", "end"));
        pairs.keySet().removeAll(dates.keySet());
        check(dates, DATE, Instants::parse);
        check(pairs, "a whole number", ContextTestParser::number);
        var range = element("date_expression", dates).with("operation", "in_range");
        return Optional.of(pairs.isEmpty() ? range : range.withChild(element("duration", pairs)));
    }

    private Optional<Element> calendar(Token word) {
        var names = new TreeSet<>(names(DateField.values()));
        names.addAll(List.of("yearsdays", "moon"));
        var pairs = pairs(word, names);
        if (pairs.containsKey("yearsdays")) {
            pairs.putIfAbsent("yeardays", pairs.remove("yearsdays"));
        }
        check(pairs, "a number or a range such as 9-16", Bounds::parse);
        return Optional.of(Element.of("date_expression", "operation", "date_spec")
                .withChild(element("date_spec", pairs)));
    }

    private static List<String> names(Enum<?>[] constants) {
        return Arrays.stream(constants).map(ContextTestParser::lower).toList();
    }

    private static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static Optional<Integer> number(String text) {
        return text.matches("\\d{1,9}") ? Optional.of(Integer.valueOf(text)) : Optional.empty();
    }

    private boolean isPair() {
        return !cursor.atEnd() && cursor.peek().text().indexOf('=') > 0;
    }

    /**
     * Takes the {@code name=value} pairs of the expression, and stops at the first other name, which belongs
     * to the enclosing set. It reports a problem if there is no pair.
     */
    private SequencedMap<String, Token> pairs(Token after, java.util.Collection<String> names) {
        var pairs = new LinkedHashMap<String, Token>();
        while (isPair()) {
            var name = cursor.peek().text().substring(0, cursor.peek().text().indexOf('='));
            if (!pairs.isEmpty() && !names.contains(name)) {
                return pairs;
            }
            var token = cursor.take();
            if (names.contains(name)) {
                pairs.put(name, token);
            } else {
                cursor.problem(token,
                        "'" + name + "' does not belong there: " + String.join(", ", names) + " do"
                                + Suggestion.hint(name, names));
            }
        }
        if (pairs.isEmpty()) {
            cursor.problem(after, "after '" + after + "' at least one of " + String.join("=, ", names)
                    + "= is missing");
        }
        return pairs;
    }

    private static String valueOf(Token pair) {
        return pair.text().substring(pair.text().indexOf('=') + 1);
    }

    private static Element element(String name, Map<String, Token> pairs) {
        var attributes = new LinkedHashMap<String, String>();
        pairs.forEach((attribute, pair) -> attributes.put(attribute, valueOf(pair)));
        return new Element(name, attributes, List.of(), "");
    }

    private <T> void check(Map<String, Token> pairs, String kind, Function<String, Optional<T>> parse) {
        pairs.values().forEach(pair -> value(pair, valueOf(pair), kind, parse));
    }

    private <T> Optional<T> value(Token at, String text, String kind, Function<String, Optional<T>> parse) {
        var value = parse.apply(text);
        if (value.isEmpty()) {
            cursor.problem(at, "'" + text + "' is not " + kind);
        }
        return value;
    }
}
