package org.quorate.model;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A resource set of a constraint.
 *
 * @param id empty where the user gave none
 * @param options {@code sequential}, {@code require-all}, {@code role}, {@code action}, {@code score}, ... as
 *        written
 */
public record ResourceSet(String id, List<ResourceId> members, SortedMap<String, String> options) {

    public ResourceSet {
        members = List.copyOf(members);
        options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
    }

    /** Whether the members depend on each other in their order. The default is true. */
    public boolean isSequential() {
        return option("sequential").map(OptionKind::isTrue).orElse(true);
    }

    /** Whether all members are required, rather than one. The default is true. */
    public boolean requiresAll() {
        return option("require-all").map(OptionKind::isTrue).orElse(true);
    }

    public Optional<String> option(String name) {
        return Optional.ofNullable(options.get(name));
    }

    /** A copy with other members. */
    public ResourceSet withMembers(List<ResourceId> changed) {
        return new ResourceSet(id, changed, options);
    }
}
