package org.quorate.language;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.quorate.cib.Spellings;
import org.quorate.model.Extras;
import org.quorate.model.Layout;
import org.quorate.model.NvSet;
import org.quorate.model.OpaqueElement;
import org.quorate.model.ResourceId;
import org.quorate.model.Score;
import org.quorate.model.text.Suggestion;

/**
 * Reads {@code [$id=ID] [SCORE:] {rule ...} {NAME[=VALUE]}} up to the next keyword. {@code $id-ref=ID}
 * refers to another set, {@code @ID[:NAME]} to another pair. {@code $ID[:NAME]=VALUE} gives a pair an id.
 */
final class SetParser {

    private final Cursor cursor;
    private final Set<String> terminators;
    private final TreeMap<String, String> values = new TreeMap<>();
    private final TreeMap<String, String> pairIds = new TreeMap<>();
    private final List<OpaqueElement> references = new ArrayList<>();
    private final List<String> order = new ArrayList<>();

    SetParser(Cursor cursor, Set<String> terminators) {
        this.cursor = cursor;
        this.terminators = terminators;
    }

    NvSet read() {
        if (!cursor.atEnd() && cursor.peek().text().startsWith("$id-ref=")) {
            return NvSet.reference(cursor.take().text().substring("$id-ref=".length()));
        }
        var id = "";
        var score = Score.ZERO;
        var layout = Layout.NONE;
        if (!cursor.atEnd() && cursor.peek().text().startsWith("$id=")) {
            id = cursor.take().text().substring(4);
        }
        if (!cursor.atEnd() && Scores.isScore(cursor.peek())) {
            if (Scores.parse(cursor.peek()).isPresent()) {
                layout = Spellings.ofSetScore(Scores.written(cursor.peek()));
            }
            score = score(cursor.take());
        }
        var rules = new RuleParser(cursor).rules();
        while (!cursor.atEnd() && !cursor.peekIsOneOf(terminators)) {
            pair(cursor.take());
        }
        return new NvSet(id, score, rules, values, pairIds,
                Extras.NONE.withElements(references).withLayout(layout).withOrder(Layout.VALUES, order));
    }

    private Score score(Token token) {
        var score = Scores.parse(token);
        if (score.isEmpty()) {
            cursor.problem(token, "'" + token + "' is not a score (a number, inf or -inf, and a colon)");
        }
        return score.orElse(Score.ZERO);
    }

    private void pair(Token token) {
        var text = token.text();
        if (text.startsWith("@") && text.length() > 1) {
            reference(text.substring(1));
            order.add(NvSet.nameOf(references.getLast().attributes()));
            return;
        }
        int equals = text.indexOf('=');
        int colon = text.indexOf(':');
        if (text.startsWith("$") && colon > 1 && colon < equals - 1) {
            var name = text.substring(colon + 1, equals);
            pairIds.put(name, text.substring(1, colon));
            put(token, name, text.substring(equals + 1));
        } else if (text.startsWith("$") && equals > 1 && isPairId(text.substring(1, equals))) {
            pairIds.put(text.substring(1, equals), text.substring(1, equals));
            put(token, text.substring(1, equals), text.substring(equals + 1));
        } else if (isName(text, terminators)) {
            references.add(OpaqueElement.of("nvpair", "name", text));
            order.add(text);
        } else if (equals <= 0 || text.startsWith("$")) {
            cursor.problem(token, cursor.keyword() + ": expected NAME=VALUE, got '" + token + "'"
                    + Suggestion.hint(text, terminators));
        } else {
            put(token, text.substring(0, equals), text.substring(equals + 1));
        }
    }

    private static boolean isPairId(String word) {
        return ResourceId.isValid(word) && !word.equals("id") && !word.equals("id-ref");
    }

    /** Whether a word is a name without a value, rather than a mistyped keyword or a stray value. */
    static boolean isName(String word, Set<String> keywords) {
        return word.matches("[A-Za-z_-][\\w.-]*") && Suggestion.nearest(word, keywords).isEmpty()
                && !word.equals("rule") && !word.equals("primitive");
    }

    /** Reads a set in which every name needs a value. */
    NvSet readValues() {
        return read(_ -> false);
    }

    /** Reads a set in which only some names may stand without a value. */
    NvSet read(Predicate<String> mayStandAlone) {
        var words = List.copyOf(cursor.rest());
        var set = read();
        for (var word : words.subList(0, words.size() - cursor.rest().size())) {
            if (references.contains(OpaqueElement.of("nvpair", "name", word.text()))
                    && !mayStandAlone.test(word.text())) {
                cursor.problem(word, cursor.keyword() + ": expected NAME=VALUE, got '" + word + "'");
            }
        }
        return set;
    }

    private void reference(String text) {
        int colon = text.indexOf(':');
        references.add(colon < 0
                ? OpaqueElement.of("nvpair", "id-ref", text)
                : OpaqueElement.of("nvpair", "id-ref", text.substring(0, colon), "name",
                        text.substring(colon + 1)));
    }

    private void put(Token token, String name, String value) {
        order.add(name);
        if (values.put(name, value) != null) {
            cursor.problem(token, "'" + name + "' is given twice");
        }
    }
}
