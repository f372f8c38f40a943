package org.quorate.policy.input;

import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.cib.Element;
import org.quorate.model.options.OptionCatalog;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.ScheduledResource;

/**
 * Computes the meta-attributes of a resource, under their current names. Its own values come first, then its
 * parent's, then the resource defaults.
 */
final class EffectiveMeta {

    private final NvSets sets;
    private final Element defaults;

    EffectiveMeta(Cluster cluster, NvSets sets) {
        this.sets = sets;
        defaults = cluster.cib().section("rsc_defaults");
    }

    SortedMap<String, String> of(Element xml, Optional<ScheduledResource> container) {
        var facts = ResourceFacts.of(xml, null);
        var result = canonical(sets.values(xml, "meta_attributes", facts));
        container.ifPresent(parent -> parent.meta().forEach(result::putIfAbsent));
        canonical(sets.values(defaults, "meta_attributes", facts)).forEach(result::putIfAbsent);
        return result;
    }

    private static NavigableMap<String, String> canonical(SortedMap<String, String> values) {
        var result = new TreeMap<String, String>();
        values.forEach((name, value) -> {
            var current = OptionCatalog.META.canonical(name.replace('_', '-'));
            if (name.equals(current)) {
                result.put(name, value);
            } else {
                result.putIfAbsent(OptionCatalog.META.find(current).isPresent() ? current : name, value);
            }
        });
        return result;
    }
}
