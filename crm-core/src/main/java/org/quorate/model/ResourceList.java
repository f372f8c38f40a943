package org.quorate.model;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/** The immutable list of the resources of a configuration, with a cached index. */
final class ResourceList extends AbstractList<Resource> implements RandomAccess {

    private final List<Resource> resources;
    /** Built on first use. Two racing threads may each build it. */
    private @Nullable Made made;

    /** An index, with the values outside the resources that it depends on. */
    private record Made(Configuration configuration, ResourceIndex index) {}

    private ResourceList(List<Resource> resources) {
        this.resources = resources;
    }

    static ResourceList of(List<Resource> resources) {
        return resources instanceof ResourceList same ? same : new ResourceList(List.copyOf(resources));
    }

    @SuppressWarnings("ReferenceEquality")
    ResourceIndex index(Configuration configuration) {
        var known = made;
        if (known == null || known.configuration() != configuration) {
            known = new Made(configuration, ResourceIndex.of(configuration));
            made = known;
        }
        return known.index();
    }

    @Override
    public Resource get(int place) {
        return resources.get(place);
    }

    @Override
    public int size() {
        return resources.size();
    }
}
