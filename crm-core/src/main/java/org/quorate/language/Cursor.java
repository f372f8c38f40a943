package org.quorate.language;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.model.Problem;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Suggestion;

/** Walks the words of one statement and collects its problems. */
final class Cursor {

    private final List<Token> words;
    private final List<Problem> problems;
    private int next;

    /** @param words the statement, starting with its keyword; the cursor starts after the keyword */
    Cursor(List<Token> words, List<Problem> problems) {
        this.words = new ArrayList<>(words);
        this.problems = problems;
        this.next = 1;
    }

    Token keyword() {
        return words.getFirst();
    }

    boolean atEnd() {
        return next >= words.size();
    }

    /** Peeks at the next word. One must be left. */
    Token peek() {
        return words.get(next);
    }

    /** Takes the colon off the end of the next word. */
    void dropColon() {
        var token = peek();
        words.set(next, new Token(Scores.word(token), token.line(), token.column()));
    }

    Token take() {
        return words.get(next++);
    }

    boolean peekIs(String word) {
        return !atEnd() && peek().is(word);
    }

    boolean peekIsOneOf(Set<String> lowerCaseWords) {
        return !atEnd() && lowerCaseWords.contains(peek().text().toLowerCase(java.util.Locale.ROOT));
    }

    boolean takeIf(String word) {
        boolean there = peekIs(word);
        next += there ? 1 : 0;
        return there;
    }

    /** The remaining words, without consuming them. */
    List<Token> rest() {
        return words.subList(next, words.size());
    }

    /** A cursor over some words of this statement. */
    Cursor within(List<Token> some) {
        var all = new ArrayList<Token>();
        all.add(keyword());
        all.addAll(some);
        return new Cursor(all, problems);
    }

    void skipRest() {
        next = words.size();
    }

    void problem(Token at, String message) {
        problems.add(at.problem(message));
    }

    /** Reports that {@code what} was expected, at the next word or at the end of the statement. */
    void expected(String what) {
        if (atEnd()) {
            var last = words.getLast();
            var end = new Token("", last.line(), last.column() + last.text().length());
            problem(end, keyword().text() + ": " + what + " is missing");
        } else {
            problem(peek(), keyword().text() + ": expected " + what + ", got '" + peek() + "'");
        }
    }

    /** Takes an id. A missing or malformed id is reported and gives an empty result. */
    Optional<ResourceId> takeId(String what) {
        if (atEnd()) {
            expected(what);
            return Optional.empty();
        }
        var token = take();
        if (!ResourceId.isValid(token.text())) {
            problem(token, "'" + token + "' is not " + what
                    + " (letters, digits, '_', '.', '-', beginning with a letter or '_')");
            return Optional.empty();
        }
        return Optional.of(new ResourceId(token.text()));
    }

    /** Reports every remaining word as unexpected. */
    void expectEnd(Set<String> rightWords) {
        while (!atEnd()) {
            var token = take();
            problem(token, keyword().text() + ": unexpected '" + token + "'"
                    + Suggestion.hint(token.text(), rightWords));
        }
    }

    /** Takes the next word. If none is left, reports a problem and returns an empty string. */
    String takeWord(String what) {
        if (atEnd()) {
            expected(what);
            return "";
        }
        return take().text();
    }

    /** Takes {@code $id=ID} or {@code ID:} if it comes next; otherwise returns an empty text. */
    String takeNewId() {
        if (!atEnd() && peek().text().startsWith("$id=")) {
            return take().text().substring("$id=".length());
        }
        return !atEnd() && Scores.isScore(peek()) ? Scores.word(take()) : "";
    }

    /** Whether an option's value is one of the allowed words. Reports a problem if it is not. */
    boolean requireOneOf(Token token, String name, String value, List<String> allowed) {
        if (allowed.stream().anyMatch(value::equalsIgnoreCase)) {
            return true;
        }
        problem(token, "'" + value + "' is not a value of " + name + ": " + String.join(", ", allowed)
                + Suggestion.hint(value, allowed));
        return false;
    }
}
