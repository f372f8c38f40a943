package org.quorate.policy.input;

import java.util.List;
import java.util.TreeMap;
import org.quorate.cib.Cib;
import org.quorate.model.options.OptionCatalog;
import org.quorate.policy.cluster.Options;
import org.quorate.policy.cluster.Options.NoQuorum;
import org.quorate.rules.BooleanWords;

/** Reads the cluster options. */
final class OptionsReader {

    private OptionsReader() {}

    /**
     * The options in force, under their current names and with defaults. An unknown option is kept, with a
     * warning.
     */
    static Options read(Cib cib, NvSets sets, List<String> warnings) {
        var values = new TreeMap<String, String>();
        var written = sets.values(cib.section("crm_config"), "cluster_property_set", ResourceFacts.none());
        written.forEach((name, value) -> {
            var canonical = OptionCatalog.PROPERTIES.canonical(name.replace('_', '-'));
            if (name.equals(canonical)) {
                values.put(canonical, value);
            } else {
                values.putIfAbsent(canonical, value);
            }
        });
        written.keySet().forEach(name -> OptionCatalog.PROPERTIES.unknown(name).ifPresent(warnings::add));
        OptionCatalog.PROPERTIES.options().stream().filter(option -> !option.defaultValue().isEmpty())
                .forEach(option -> values.putIfAbsent(option.name(), option.defaultValue()));
        return new Options(values);
    }

    static boolean hasQuorum(Cib cib) {
        return BooleanWords.isTrue(cib.root().attribute("have-quorum", ""));
    }

    static NoQuorum noQuorum(Cib cib, Options options) {
        return switch (options.value("no-quorum-policy")) {
            case "ignore" -> NoQuorum.IGNORE;
            case "freeze" -> NoQuorum.FREEZE;
            case "demote" -> NoQuorum.DEMOTE;
            case "fence", "suicide" -> fenceWithoutQuorum(cib, options);
            default -> NoQuorum.STOP;
        };
    }

    /** Nodes are fenced for lack of quorum only if the CIB has have-quorum or no-quorum-panic set. */
    private static NoQuorum fenceWithoutQuorum(Cib cib, Options options) {
        var hadQuorum = hasQuorum(cib) || BooleanWords.isTrue(cib.root().attribute("no-quorum-panic", ""));
        return options.isFencingEnabled() && hadQuorum ? NoQuorum.FENCE : NoQuorum.STOP;
    }
}
