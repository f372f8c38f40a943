package org.quorate.crmsh.commands.session;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.codec.Json;
import org.quorate.model.NvSet;
import org.quorate.model.Secrets;
import org.quorate.model.text.Suggestion;

/** The common part of the commands of the form {@code OBJECT show|set|delete [NAME [VALUE]]}. */
public record ValueCommand(Session session, Arguments arguments) {

    /** The values of several sets; the first set wins. */
    public static SortedMap<String, String> merged(List<NvSet> sets) {
        var values = new TreeMap<String, String>();
        sets.reversed().forEach(set -> values.putAll(set.values()));
        return values;
    }

    /** {@code show}, {@code set} or {@code delete}. */
    public String verb() {
        return arguments.choice(1, "show", "set", "delete");
    }

    public String name() {
        return arguments.maybe(2)
                .orElseThrow(() -> Refusal.usage(arguments.command() + ": the name is missing"));
    }

    public NewValue newValue() {
        return NewValue.of(arguments, 2);
    }

    /** The new value of a capacity. */
    public NewValue newNumber() {
        var wanted = newValue();
        if (!wanted.value().matches("\\d{1,9}")) {
            throw Refusal.usage("utilization: '" + wanted.value() + "' is not a whole number");
        }
        return wanted;
    }

    /** The value of the named attribute. Refuses if it is not set. */
    public String valueIn(Map<String, String> values) {
        var value = values.get(name());
        if (value == null) {
            throw Refusal.because("'" + name() + "' is not set on " + arguments.text(0)
                    + Suggestion.hint(name(), values.keySet()));
        }
        return value;
    }

    /** Prints the named value, or all of them. On a terminal the full list hides secrets. */
    public void show(Map<String, String> values) {
        boolean isOne = arguments.size() > 2;
        var shown = new TreeMap<>(isOne ? Map.of(name(), valueIn(values)) : values);
        if (!isOne && session.screen().traits().isTerminal()) {
            shown.replaceAll((name, value) -> Secrets.isSecret(name) ? Secrets.MASK : Secrets.inText(value));
        }
        if (arguments.wantsJson()) {
            session.say("values", Json.texts(shown));
        } else {
            shown.forEach((name, value) -> session.say(isOne ? value : name + "=" + value));
        }
    }
}
