package org.quorate.model.options;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.model.Configuration;
import org.quorate.model.OptionKind;
import org.quorate.model.text.Suggestion;

/**
 * All known options, grouped by where they can be set. Names, aliases and defaults follow Pacemaker 3
 * (Pacemaker Explained, "Cluster Options", "Resource Options", "Operations"). Quorate adds a few options.
 */
public final class OptionCatalog {

    /** Options of the cluster: {@code property}. */
    public static final OptionCatalog PROPERTIES = new OptionCatalog("cluster option", ClusterOptionTable.ALL,
            ClusterOptionTable.WRITTEN_BY_TOOLS);

    /** Meta-attributes of resources, and {@code rsc_defaults}. */
    public static final OptionCatalog META = new OptionCatalog("meta-attribute", ResourceOptionTable.META,
            Set.of());

    /** Attributes of operations, and {@code op_defaults}. */
    public static final OptionCatalog OPERATION = new OptionCatalog("operation attribute",
            ResourceOptionTable.OPERATION, Set.of());

    /** The parameters that every fence device takes in addition to those of its agent. */
    public static final OptionCatalog FENCE_DEVICE = new OptionCatalog("fence device parameter",
            ResourceOptionTable.FENCE_DEVICE, Set.of());

    private final String what;
    private final List<Option> options;
    private final Set<String> others;
    private final TreeMap<String, Option> byName = new TreeMap<>();

    /** @param others names that are accepted like options but have no effect */
    private OptionCatalog(String what, List<Option> options, Set<String> others) {
        this.what = what;
        this.others = others;
        this.options = List.copyOf(options);
        for (var option : options) {
            byName.put(option.name(), option);
            option.aliases().forEach(alias -> byName.put(alias, option));
        }
    }

    /** The options, in table order. */
    public List<Option> options() {
        return options;
    }

    /** Finds an option by name or alias. The legacy spelling with {@code _} for {@code -} is accepted. */
    public Optional<Option> find(String nameOrAlias) {
        var exact = byName.get(nameOrAlias);
        return Optional.ofNullable(exact != null ? exact : byName.get(nameOrAlias.replace('_', '-')));
    }

    /** The current name for an alias. An unknown name is returned unchanged. */
    public String canonical(String nameOrAlias) {
        return find(nameOrAlias).map(Option::name).orElse(nameOrAlias);
    }

    /** Explains why the option cannot have that value; empty if it can. */
    public Optional<String> problem(String name, String value) {
        return find(name).map(option -> option.kind().problem(value))
                .orElseGet(() -> unknown(name));
    }

    /** The message for an unknown option, with the nearest known name; empty if the option exists. */
    public Optional<String> unknown(String name) {
        return find(name).isPresent() || others.contains(name.replace('_', '-'))
                ? Optional.empty()
                : Optional.of("there is no " + what + " '" + name + "'"
                        + Optional.ofNullable(ClusterOptionTable.MOVED.get(name.replace('_', '-')))
                                .map(today -> " any more; set " + today)
                                .orElseGet(() -> Suggestion.hint(name, byName.keySet())));
    }

    /**
     * The effective value of a cluster option, ignoring rules. The lookup order is current name, aliases,
     * default. Empty if none of these gives a value.
     */
    public static String property(Configuration configuration, String name) {
        var names = new ArrayList<String>();
        names.add(name);
        PROPERTIES.find(name).ifPresent(option -> {
            names.add(option.name());
            names.addAll(option.aliases());
        });
        names.addAll(names.stream().map(written -> written.replace('-', '_')).toList());
        for (var candidate : names) {
            var value = configuration.property(candidate);
            if (value.isPresent()) {
                return value.get();
            }
        }
        return PROPERTIES.find(name).map(Option::defaultValue).orElse("");
    }

    /** Whether a boolean cluster option is on. */
    public static boolean isOn(Configuration configuration, String name) {
        return OptionKind.isTrue(property(configuration, name));
    }
}
