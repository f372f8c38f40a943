package org.quorate.model;

import java.util.Optional;

/**
 * Meta attributes that must have one value on all nodes at all times, so rules are ignored. The lookup order
 * is resource, group, resource defaults.
 */
public final class MetaAttributes {

    private MetaAttributes() {}

    public static Optional<String> unconditional(Configuration configuration, ResourceId id, String name) {
        return configuration.primitive(id).map(Resource.class::cast).or(() -> configuration.resource(id))
                .flatMap(resource -> NvSet.unconditional(resource.meta(), name))
                .or(() -> ofContainer(configuration, id, name))
                .or(() -> NvSet.unconditional(configuration.rscDefaults(), name));
    }

    private static Optional<String> ofContainer(Configuration configuration, ResourceId id, String name) {
        return configuration.containerOf(id).flatMap(container -> NvSet.unconditional(container.meta(), name)
                .or(() -> ofContainer(configuration, container.id(), name)));
    }

    /**
     * Whether only one node may own the resource. That is the default, except for fence devices, which hold
     * nothing that two nodes could damage. A resource with {@link Claim#NOTHING} may run everywhere.
     */
    public static Exclusivity exclusivity(Configuration configuration, ResourceId id) {
        if (Claim.of(configuration, id) == Claim.NOTHING) {
            return Exclusivity.AT_LEAST_ONE;
        }
        return unconditional(configuration, id, "exclusivity").flatMap(Exclusivity::parse)
                .orElse(configuration.primitive(id).filter(Resource.Primitive::isFenceDevice).isPresent()
                        ? Exclusivity.AT_LEAST_ONE
                        : Exclusivity.AT_MOST_ONE);
    }

    /** The guarantee for a resource during a network partition. */
    public enum Exclusivity {

        /** Never runs on two nodes, even if it then runs nowhere. For data. */
        AT_MOST_ONE,
        /** Always runs somewhere, even if it then runs on two nodes. For a stateless address. */
        AT_LEAST_ONE;

        public static Optional<Exclusivity> parse(String word) {
            return switch (word) {
                case "at-most-one" -> Optional.of(AT_MOST_ONE);
                case "at-least-one" -> Optional.of(AT_LEAST_ONE);
                default -> Optional.empty();
            };
        }
    }
}
