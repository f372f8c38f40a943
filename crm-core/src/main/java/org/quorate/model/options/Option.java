package org.quorate.model.options;

import java.util.List;
import org.quorate.model.OptionKind;

/**
 * An option that the configuration can set.
 *
 * @param aliases older names for the same option
 * @param defaultValue empty if there is no default
 * @param meaning a one-line description
 */
public record Option(String name, List<String> aliases, OptionKind kind, String defaultValue,
        String meaning) {

    public Option {
        aliases = List.copyOf(aliases);
    }
}
