package org.quorate.policy.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.cib.Element;

/**
 * A set of containers, each with an address and a resource inside. Its children are the address, container
 * and connection of each replica, and one clone of the inner resource.
 */
public final class Bundle extends ScheduledResource {

    /** One container of the bundle, with its address, connection and inner resource. */
    public record Replica(int index, Primitive container, @Nullable Primitive address,
            @Nullable Primitive connection,
            @Nullable ScheduledResource inner, @Nullable Node node) {}

    private final List<Replica> replicas = new ArrayList<>();
    private @Nullable Clone inside;
    private int replicasPerHost = 1;
    private int promotedMax;

    public Bundle(String id, Element xml) {
        super(id, id, xml);
    }

    public List<Replica> replicas() {
        return replicas;
    }

    /** The clone of the inner resource; empty for a bundle without a primitive. */
    public Optional<Clone> inside() {
        return Optional.ofNullable(inside);
    }

    public void inside(Clone clone) {
        inside = clone;
    }

    public int replicasPerHost() {
        return replicasPerHost;
    }

    public int promotedMax() {
        return promotedMax;
    }

    public void limits(int perHost, int promoted) {
        replicasPerHost = perHost;
        promotedMax = promoted;
    }
}
