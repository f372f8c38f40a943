package org.quorate.model.edit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.model.ResourceId;

/** A list that is being edited. Each step takes constant time, because a commit may have thousands. */
final class EditedList<T> {

    private final Function<T, ResourceId> idOf;
    private final List<T> objects;
    /** The place of the first object with each id. */
    private final Map<ResourceId, Integer> places = new HashMap<>();

    EditedList(List<T> before, Function<T, ResourceId> idOf) {
        this.idOf = idOf;
        objects = new ArrayList<>(before);
        for (int place = 0; place < objects.size(); place++) {
            places.putIfAbsent(idOf.apply(objects.get(place)), place);
        }
    }

    Optional<T> get(ResourceId id) {
        return Optional.ofNullable(places.get(id)).map(objects::get);
    }

    /** Replaces the object with that id, or appends it. */
    void put(T object) {
        var place = places.putIfAbsent(idOf.apply(object), objects.size());
        if (place == null) {
            objects.add(object);
        } else {
            objects.set(place, object);
        }
    }

    List<T> objects() {
        return objects;
    }
}
