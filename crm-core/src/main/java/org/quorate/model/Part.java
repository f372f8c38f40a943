package org.quorate.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The children of an object whose order a {@link Layout} records. They are named as in the CIB. */
public final class Part {

    public static final String PARAMS = "instance_attributes";
    public static final String META = "meta_attributes";
    public static final String UTILIZATION = "utilization";
    public static final String OPERATIONS = "operations";

    private Part() {}

    /** The default order for these numbers of sets. */
    static List<String> sets(int params, int meta, int utilization) {
        var parts = new ArrayList<>(Collections.nCopies(params, PARAMS));
        parts.addAll(Collections.nCopies(meta, META));
        parts.addAll(Collections.nCopies(utilization, UTILIZATION));
        return parts;
    }

    /** The default order for a primitive. All operations count as one part. */
    public static List<String> ofPrimitive(List<NvSet> params, List<NvSet> meta, List<NvSet> utilization,
            List<Operation> operations, Extras extras) {
        var parts = sets(params.size(), meta.size(), utilization.size());
        if (!operations.isEmpty() || extras.element(OPERATIONS).isPresent()) {
            parts.add(OPERATIONS);
        }
        return parts;
    }

    /** Applies {@link Layout#fitted} to a bundle's parts and to the attributes of each part. */
    static Extras ofBundle(Container container, List<NvSet> meta, Extras extras) {
        var parts = new ArrayList<>(List.of(container.engine()));
        if (!container.network().isEmpty() || !container.ports().isEmpty()) {
            parts.add("network");
        }
        if (!container.storage().isEmpty()) {
            parts.add("storage");
        }
        parts.addAll(sets(0, meta.size(), 0));
        var layout = extras.layout().fitted(Layout.PARTS, parts)
                .fitted(container.engine(), container.options().keySet())
                .fitted("network", container.network().keySet());
        for (int i = 0; i < container.ports().size(); i++) {
            layout = layout.fitted("port-mapping" + i, container.ports().get(i).keySet());
        }
        for (int i = 0; i < container.storage().size(); i++) {
            layout = layout.fitted("storage-mapping" + i, container.storage().get(i).keySet());
        }
        return extras.withLayout(layout);
    }
}
