package org.quorate.crmsh.completion;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Parses a usage line of the manual, such as {@code ban <rsc> [<node>] [force]}, to find the possible next
 * arguments. Brackets mark optional parts and dots mark repetition. A bar separates alternative words; with
 * spaces around it, it separates whole forms.
 */
final class Usage {

    private static final Pattern TOKEN = Pattern
            .compile("[\\[\\]{}]|\\.{3}|(?:<[^>]*>|(?!\\.{3})[^\\s\\[\\]{}])+");

    private sealed interface Form {}

    private record Word(List<String> spellings) implements Form {}

    private record Choice(List<List<Form>> sequences) implements Form {}

    private record Repeated(Form form) implements Form {}

    private final List<String> typed;
    private final Set<String> expected = new LinkedHashSet<>();

    private Usage(List<String> typed) {
        this.typed = typed;
    }

    /** The words and {@code <placeholders>} that may follow the arguments typed so far. */
    static List<String> next(String line, List<String> arguments) {
        var command = line.split(" ", 2)[0];
        var forms = line.substring(command.length()).replace(" | " + command + " ", " | ");
        var tokens = new ArrayDeque<>(TOKEN.matcher(forms).results().map(MatchResult::group).toList());
        var usage = new Usage(arguments);
        usage.ends(choice(tokens), Set.of(0));
        return List.copyOf(usage.expected);
    }

    private static Form choice(Deque<String> tokens) {
        var sequences = new ArrayList<List<Form>>();
        sequences.add(new ArrayList<>());
        while (!tokens.isEmpty()) {
            var token = tokens.pop();
            var sequence = sequences.getLast();
            switch (token) {
                case "]", "}" -> {
                    return new Choice(sequences);
                }
                case "[" -> sequence.add(new Choice(List.of(List.of(choice(tokens)), List.of())));
                case "{" -> sequence.add(choice(tokens));
                case "|" -> sequences.add(new ArrayList<>());
                case "..." -> {
                    if (!sequence.isEmpty()) {
                        sequence.add(new Repeated(sequence.removeLast()));
                    }
                }
                default -> sequence.add(new Word(List.of(token.split("\\|", -1))));
            }
        }
        return new Choice(sequences);
    }

    /** Matches a form against the typed words from each start index, and returns the possible end indices. */
    private Set<Integer> ends(Form form, Set<Integer> starts) {
        var ends = new HashSet<Integer>();
        switch (form) {
            case Word(var spellings) -> {
                if (starts.contains(typed.size())) {
                    expected.addAll(spellings);
                }
                starts.stream().filter(at -> at < typed.size() && fits(spellings, typed.get(at)))
                        .forEach(at -> ends.add(at + 1));
            }
            case Choice(var sequences) -> sequences.forEach(sequence -> ends.addAll(after(sequence, starts)));
            case Repeated(var one) -> {
                var reached = ends(one, starts);
                while (ends.addAll(reached)) {
                    reached = ends(one, reached);
                }
            }
        }
        return ends;
    }

    private Set<Integer> after(List<Form> sequence, Set<Integer> starts) {
        var reached = starts;
        for (var form : sequence) {
            reached = ends(form, reached);
        }
        return reached;
    }

    private static boolean fits(List<String> spellings, String word) {
        return spellings.contains(word)
                || (!word.startsWith("--") && spellings.stream().anyMatch(each -> each.contains("<")));
    }
}
