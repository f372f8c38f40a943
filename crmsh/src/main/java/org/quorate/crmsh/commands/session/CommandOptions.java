package org.quorate.crmsh.commands.session;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.model.text.Suggestion;

/** Splits the arguments of a command into options and plain words. */
public final class CommandOptions {

    private final Map<String, List<String>> values = new HashMap<>();
    private final List<String> words = new ArrayList<>();

    /**
     * Refuses an unknown option and a missing value.
     *
     * @param known the spellings of each option, as in {@code "--yes -y"}. The first is its name. A final
     *        {@code =} means that it takes a value.
     */
    public CommandOptions(Arguments arguments, String... known) {
        var bySpelling = new LinkedHashMap<String, String>();
        for (var option : known) {
            spellings(option).forEach(spelling -> bySpelling.put(spelling, option));
        }
        var rest = new ArrayList<>(arguments.texts());
        while (!rest.isEmpty()) {
            var word = rest.removeFirst();
            if (!word.startsWith("-")) {
                words.add(word);
                continue;
            }
            var parts = word.split("=", 2);
            var option = bySpelling.get(parts[0]);
            if (option == null || (parts.length == 2 && !option.endsWith("="))) {
                throw Refusal.usage(arguments.command() + ": unknown option '" + word + "'"
                        + Suggestion.hint(word, bySpelling.keySet()));
            }
            if (parts.length == 2) {
                rest.addFirst(parts[1]);
            }
            if (option.endsWith("=") && rest.isEmpty()) {
                throw Refusal.usage(arguments.command() + ": the value of " + word + " is missing");
            }
            values.computeIfAbsent(spellings(option).getFirst(), _ -> new ArrayList<>())
                    .add(option.endsWith("=") ? rest.removeFirst() : "");
        }
    }

    private static List<String> spellings(String option) {
        return List.of(option.replace("=", "").split(" ", -1));
    }

    public List<String> words() {
        return List.copyOf(words);
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    /** Every value of an option that may be repeated. */
    public List<String> values(String name) {
        return values.getOrDefault(name, List.of());
    }

    /** The last value. */
    public Optional<String> value(String name) {
        return values(name).reversed().stream().findFirst();
    }
}
