package org.quorate.policy.outcome;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.model.text.TextMap;
import org.quorate.policy.Plan;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.ScheduledResource;

/**
 * Computes the resource names and meta attributes of steps. It caches the last result, because consecutive
 * actions, above all probes, usually have the same resource and attributes.
 */
final class Naming {

    private @Nullable ScheduledResource last;
    private String shown = "";
    private @Nullable String number;
    private @Nullable Map<String, String> told;
    private TextMap meta = TextMap.NONE;

    /** Empty for an action without a resource. */
    String shown(GraphAction action) {
        look(action);
        return shown;
    }

    /** The action's meta attributes, plus the instance number if the name does not contain it. */
    @SuppressWarnings("ReferenceEquality")
    Map<String, String> meta(GraphAction action) {
        look(action);
        if (number == null) {
            return action.meta();
        }
        if (action.meta() != told) {
            told = action.meta();
            meta = TextMap.copyOf(told).withAll(TextMap.of(Plan.INSTANCE, number));
        }
        return meta;
    }

    private void look(GraphAction action) {
        var resource = action.resource().orElse(null);
        if (resource == last) {
            return;
        }
        last = resource;
        shown = resource == null ? "" : DisplayNames.shown(resource);
        number = resource == null ? null : DisplayNames.number(resource).orElse(null);
        told = null;
    }
}
