package org.quorate.crmsh.commands.session;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.quorate.model.text.Printable;
import org.quorate.model.text.Suggestion;

/** One setting of {@code crm options}, under crmsh's name. */
public enum Preference {

    /** If empty, the environment variable VISUAL or EDITOR applies. */
    EDITOR(""),
    /** If empty, the environment variable PAGER applies. */
    PAGER(""),
    /** Whether output has colours, and whether keywords are in upper case. */
    OUTPUT("color|plain|color-always|uppercase"),
    /** When parameters are checked against the agent's metadata. */
    CHECK_FREQUENCY("always|on-verify|never"),
    /** Whether those checks refuse or only warn. */
    CHECK_MODE("strict|relaxed"),
    /** Whether a meta attribute set on a group is removed from its members. */
    MANAGE_CHILDREN("ask|never|always"),
    /** Whether {@code configure show} sorts objects by id. */
    SORT_ELEMENTS("yes|no"),
    /** The same as {@code crm -w}. */
    WAIT("no|yes"),
    /** The same as {@code crm -F}. */
    FORCE("no|yes");

    /** The allowed values, the default first; empty for any text. */
    private final String choices;

    Preference(String choices) {
        this.choices = choices;
    }

    /** Also takes crmsh's long form, such as {@code core.sort_elements}. Refuses an unknown name. */
    public static Preference named(String name) {
        var word = name.replaceFirst("^core\\.", "").replace('_', '-').replace("color.style", "output");
        return Arrays.stream(values()).filter(each -> each.word().equals(word)).findFirst()
                .orElseThrow(() -> Refusal.usage("there is no option '" + name + "'"
                        + Suggestion.hint(word, Arrays.stream(values()).map(Preference::word).toList())));
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String usage() {
        return choices.isEmpty() ? "<program>" : choices;
    }

    String defaultValue() {
        return choices.isEmpty() ? "" : choices.substring(0, choices.indexOf('|'));
    }

    /** Returns the value in its stored form. Refuses an invalid value. */
    String checked(String value) {
        if (choices.isEmpty()) {
            if (!Printable.line(value).equals(value)) {
                throw Refusal.usage(word() + ": the value holds a control character");
            }
            return value;
        }
        var stored = switch (value.toLowerCase(Locale.ROOT)) {
            case "yes", "true", "on", "1" -> "yes";
            case "no", "false", "off", "0" -> "no";
            default -> value;
        };
        var allowed = List.of(choices.split("\\|"));
        if (!allowed.containsAll(this == OUTPUT ? List.of(stored.split(",", -1)) : List.of(stored))) {
            throw Refusal.usage(word() + ": '" + value + "' is not one of " + String.join(", ", allowed));
        }
        return stored;
    }
}
