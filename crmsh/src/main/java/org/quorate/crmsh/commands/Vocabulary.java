package org.quorate.crmsh.commands;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.model.text.Suggestion;

/**
 * Finds what a word means at a level. The first of these rules that matches decides: the exact name, a unique
 * prefix, the exact name of something at the root, a prefix of a built-in word, a unique subsequence.
 */
final class Vocabulary {

    /** The words that every level knows, and the built-in command that each stands for. */
    private static final Map<String, String> BUILT_IN = Map.of("up", "up", "end", "up", "back", "up", "quit",
            "quit", "bye", "quit", "exit", "quit", "help", "help", "?", "help", "cd", "cd", "ls", "ls");

    /** The command, level or built-in command that a word resolves to. */
    sealed interface Meaning {

        String name();

        record Run(Level level, ShellCommand command) implements Meaning {

            @Override
            public String name() {
                return command.name();
            }
        }

        record Enter(String name) implements Meaning {}

        record BuiltIn(String name) implements Meaning {}
    }

    private final Level level;
    private final RootLevel root;
    private final Map<String, Meaning> names = new TreeMap<>();

    Vocabulary(Level level, RootLevel root) {
        this.level = level;
        this.root = root;
        if (level instanceof RootLevel) {
            for (var name : RootLevel.LEVELS) {
                names.put(name, new Meaning.Enter(name));
            }
        }
        for (var command : level.commands()) {
            var run = new Meaning.Run(level, command);
            names.put(command.name(), run);
            for (var alias : command.aliases()) {
                names.put(alias, run);
            }
        }
    }

    /** The level's commands and aliases, sorted. */
    Set<String> names() {
        return names.keySet();
    }

    /** Empty for an unknown word. Refuses an ambiguous one. */
    Optional<Meaning> find(String word) {
        var found = byNameOrPrefix(word);
        return found.isPresent() || isScrambled(word)
                ? found
                : only(word, Names.withSubsequence(word, names()));
    }

    /** "restrat" is a mistyped restart, although its letters are a subsequence of restrict-arbiter. */
    private boolean isScrambled(String word) {
        return Suggestion.nearest(word, names())
                .filter(name -> Arrays.equals(name.chars().sorted().toArray(),
                        word.chars().sorted().toArray()))
                .isPresent();
    }

    /** Whether a word that {@link #find} resolves matches only as a subsequence. */
    boolean isSubsequenceMatch(String word) {
        return byNameOrPrefix(word).isEmpty();
    }

    private Optional<Meaning> byNameOrPrefix(String word) {
        var builtIn = word.equals("-h") || word.equals("--help") ? "help" : BUILT_IN.get(word);
        if (builtIn != null) {
            return Optional.of(new Meaning.BuiltIn(builtIn));
        }
        for (var spelling : List.of(word, word.replace('-', '_'), word.replace('_', '-'))) {
            var match = Names.match(spelling, names(), ReleasedWords.of(level.name()));
            if (match instanceof Names.Match.One(var name)) {
                return Optional.ofNullable(names.get(name));
            }
            if (match instanceof Names.Match.Several(var several)) {
                return only(word, several);
            }
        }
        var atRoot = new Vocabulary(root, root).names.get(word);
        if (atRoot != null) {
            return Optional.of(atRoot);
        }
        return Names.match(word, BUILT_IN.keySet()) instanceof Names.Match.One(var name)
                ? find(name)
                : Optional.empty();
    }

    /** A command and its aliases count as one candidate. */
    private Optional<Meaning> only(String word, List<String> candidates) {
        if (candidates.stream().map(names::get).distinct().count() > 1) {
            throw Refusal.usage("'" + word + "' may mean " + String.join(", ", candidates));
        }
        return candidates.stream().findFirst().map(names::get);
    }

    /** Refuses a word that is unknown or ambiguous. */
    Meaning meaning(String word) {
        var found = find(word);
        if (found.isEmpty()) {
            var hint = Suggestion.hint(word, names());
            throw Refusal.usage("unknown command '" + word + "'"
                    + (level instanceof RootLevel ? "" : " in " + level.name())
                    + (hint.isEmpty() ? "; see: help" : hint));
        }
        return found.get();
    }
}
