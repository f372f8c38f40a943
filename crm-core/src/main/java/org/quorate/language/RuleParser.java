package org.quorate.language;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import org.quorate.cib.ConfigurationReader;
import org.quorate.cib.Element;
import org.quorate.model.Expression.Junction;
import org.quorate.model.Expression.ValueType;
import org.quorate.model.Limits;
import org.quorate.model.Role;
import org.quorate.model.Rule;
import org.quorate.model.Score;
import org.quorate.model.text.EnumWords;
import org.quorate.model.text.Suggestion;

/**
 * Reads {@code rule [$id=ID] [SCORE:] EXPRESSION}. An expression consists of tests joined by {@code and} or
 * {@code or}. Mixing the two requires parentheses, written as separate words: {@code ( a and b ) or c}.
 */
final class RuleParser {

    private static final TreeSet<String> OPERATORS = new TreeSet<>(
            List.of("lt", "gt", "lte", "gte", "eq", "ne"));

    private final Cursor cursor;
    private int depth;
    private boolean isAbandoned;

    RuleParser(Cursor cursor) {
        this.cursor = cursor;
    }

    /** Reads all consecutive rules. */
    List<Rule> rules() {
        var rules = new ArrayList<Rule>();
        while (cursor.takeIf("rule")) {
            rule().ifPresent(rules::add);
        }
        return rules;
    }

    private Optional<Rule> rule() {
        var head = Element.of("rule");
        while (!cursor.atEnd() && (cursor.peek().text().startsWith("$") || isRole(cursor.peek()))) {
            var token = cursor.take();
            var value = token.text().substring(token.text().indexOf('=') + 1);
            if (token.text().startsWith("$id-ref=")) {
                return Optional.of(Rule.reference(value));
            }
            if (token.text().startsWith("$id=")) {
                head = head.with("id", value);
            } else if (isRole(token)) {
                head = head.with("role", value);
                checkRole(token, value);
            } else {
                cursor.problem(token,
                        "'" + token + "' does not belong in a rule; use $id=, $id-ref= or $role=");
            }
        }
        return expression(scored(head)).map(ConfigurationReader::rule);
    }

    private Element scored(Element rule) {
        if (cursor.atEnd() || !Scores.isScore(cursor.peek())) {
            return rule.with("score", Score.INFINITY.toString());
        }
        var token = cursor.take();
        return Scores.parse(token).isPresent()
                ? rule.with("score", Scores.written(token))
                : rule.with("score-attribute", Scores.word(token));
    }

    private void checkRole(Token token, String word) {
        if (Role.parse(word).isEmpty()) {
            cursor.problem(token, "'" + word + "' is not a role"
                    + Suggestion.hint(word, ConstraintParser.ROLES));
        }
    }

    private static boolean isRole(Token token) {
        var text = token.text().toLowerCase(Locale.ROOT);
        return text.startsWith("role=") || text.startsWith("$role=");
    }

    private Optional<Element> expression(Element rule) {
        var parts = new ArrayList<Element>();
        var junction = Optional.<Junction>empty();
        boolean more = true;
        boolean good = true;
        while (more) {
            var part = simple();
            part.ifPresent(parts::add);
            good &= part.isPresent();
            more = cursor.peekIs("and") || cursor.peekIs("or");
            if (more) {
                var token = cursor.take();
                var found = token.is("and") ? Junction.AND : Junction.OR;
                if (junction.isPresent() && junction.get() != found) {
                    cursor.problem(token, "'and' and 'or' in one rule: put one of them in parentheses, "
                            + "as in ( a eq 1 and b eq 2 ) or c eq 3");
                    good = false;
                }
                junction = Optional.of(found);
            }
        }
        if (!good || parts.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                rule.with("boolean-op", EnumWords.word(junction.orElse(Junction.AND))).withChildren(parts));
    }

    private Optional<Element> simple() {
        if (cursor.atEnd()) {
            cursor.expected("an expression");
            return Optional.empty();
        }
        if (cursor.takeIf("(")) {
            if (depth == Limits.NESTING) {
                cursor.problem(cursor.atEnd() ? new Token("", 0, 0) : cursor.peek(),
                        "a rule is nested more than " + Limits.NESTING + " deep");
                cursor.skipRest();
                isAbandoned = true;
                return Optional.empty();
            }
            depth++;
            var inner = expression(Element.of("rule"));
            depth--;
            if (!isAbandoned && !cursor.takeIf(")")) {
                cursor.expected("')'");
            }
            return inner;
        }
        var token = cursor.take();
        if (isTestOfContext(token)) {
            return new ContextTestParser(cursor).parse(token);
        }
        if (token.is("defined") || token.is("not_defined")) {
            if (cursor.atEnd()) {
                cursor.expected("the name of an attribute");
                return Optional.empty();
            }
            var attribute = cursor.take().text();
            return Optional.of(Element.of("expression", "attribute", attribute, "operation",
                    token.text().toLowerCase(Locale.ROOT)));
        }
        return compare(token);
    }

    /**
     * Whether the token starts a date, agent or operation expression. If a comparison operator follows, the
     * token names a node attribute instead, except in {@code date lt} and {@code date gt}.
     */
    private boolean isTestOfContext(Token token) {
        if (!ContextTestParser.WORDS.contains(token.text().toLowerCase(Locale.ROOT))) {
            return false;
        }
        var rest = cursor.rest();
        var isCompared = !rest.isEmpty() && OPERATORS.contains(rest.getFirst().text());
        return !isCompared || (token.is("date") && (rest.getFirst().is("lt") || rest.getFirst().is("gt")));
    }

    private Optional<Element> compare(Token attribute) {
        if (cursor.atEnd()) {
            cursor.expected("lt, gt, lte, gte, eq or ne");
            return Optional.empty();
        }
        var token = cursor.take();
        int colon = token.text().indexOf(':');
        var type = colon < 0 ? ValueType.DEFAULT : valueType(token, token.text().substring(0, colon));
        var word = token.text().substring(colon + 1).toLowerCase(Locale.ROOT);
        if (!OPERATORS.contains(word)) {
            cursor.problem(token, "'" + token + "' does not compare '" + attribute
                    + "' with a value; use lt, gt, lte, gte, eq or ne" + Suggestion.hint(word, OPERATORS));
            if (!cursor.atEnd() && !cursor.peekIs("and") && !cursor.peekIs("or")) {
                cursor.take();
            }
            return Optional.empty();
        }
        if (cursor.atEnd()) {
            cursor.expected("a value");
            return Optional.empty();
        }
        var test = Element.of("expression", "attribute", attribute.text(), "operation", word);
        return Optional
                .of(withValue(type == ValueType.DEFAULT ? test : test.with("type", EnumWords.word(type)),
                        cursor.take().text()));
    }

    /** <code>param{NAME}</code> and <code>meta{NAME}</code> take the value from the resource. */
    private static Element withValue(Element test, String text) {
        if (!text.matches("(literal|param|meta)\\{.+}")) {
            return test.with("value", text);
        }
        int brace = text.indexOf('{');
        return test.with("value-source", text.substring(0, brace)).with("value",
                text.substring(brace + 1, text.length() - 1));
    }

    private ValueType valueType(Token token, String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "string" -> ValueType.STRING;
            case "integer" -> ValueType.INTEGER;
            case "number" -> ValueType.NUMBER;
            case "version" -> ValueType.VERSION;
            default -> {
                cursor.problem(token, "'" + word + "' is not a type; use string, integer, number or version");
                yield ValueType.DEFAULT;
            }
        };
    }
}
