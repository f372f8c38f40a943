package org.quorate.crmsh.commands.session;

import java.util.List;
import java.util.Optional;
import org.quorate.language.Token;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;
import org.quorate.model.text.Suggestion;

/** A command as typed, and the words that follow it. */
public record Arguments(Token command, List<Token> words, boolean wantsJson) {

    public Arguments {
        words = List.copyOf(words);
    }

    public Arguments(Token command, List<Token> words) {
        this(command, words, false);
    }

    public int size() {
        return words.size();
    }

    public String text(int index) {
        return words.get(index).text();
    }

    public Optional<String> maybe(int index) {
        return index < words.size() ? Optional.of(text(index)) : Optional.empty();
    }

    public boolean has(String word) {
        return words.stream().anyMatch(token -> token.text().equals(word));
    }

    public List<String> texts() {
        return words.stream().map(Token::text).toList();
    }

    /** Returns the arguments with every occurrence of a keyword removed. */
    public Arguments without(String word) {
        return new Arguments(command, words.stream().filter(token -> !token.text().equals(word)).toList(),
                wantsJson);
    }

    /** The word at an index, which must be one of the choices. */
    public String choice(int index, String... choices) {
        var all = List.of(choices);
        var word = text(index);
        if (!all.contains(word)) {
            var others = String.join(", ", all.subList(0, all.size() - 1));
            throw Refusal.usage(command + ": expected " + (others.isEmpty() ? "" : others + " or ")
                    + all.getLast() + ", got '" + word + "'" + Suggestion.hint(word, all));
        }
        return word;
    }

    /** Splits the words into options and others. Refuses an unknown option and a missing value. */
    public Given options(OptionParser known) {
        try {
            return known.parse(texts());
        } catch (OptionParser.Misuse e) {
            throw Refusal.usage(command + ": " + e.getMessage());
        }
    }

    /** The command followed by its arguments. */
    public List<Token> line() {
        return java.util.stream.Stream.concat(java.util.stream.Stream.of(command), words.stream()).toList();
    }

    /** The arguments from the given index on. */
    public List<String> from(int index) {
        return index >= words.size() ? List.of() : texts().subList(index, words.size());
    }
}
