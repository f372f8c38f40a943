package org.quorate.decision.situation;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.rules.ResourceOptions;
import org.quorate.state.Activity;
import org.quorate.state.Request;

/**
 * A configured primitive with its status.
 *
 * @param requests the operator's current requests for it or its group
 * @param onFail the response to each failure, by operation key
 */
public record ResourceView(Primitive primitive, ResourceOptions options, History history,
        List<Request> requests, SortedMap<String, FailureResponse> onFail) {

    public ResourceView {
        requests = List.copyOf(requests);
        onFail = Collections.unmodifiableSortedMap(new TreeMap<>(onFail));
    }

    public ResourceId id() {
        return primitive.id();
    }

    public FailureResponse onFail(String key) {
        return onFail.getOrDefault(key, FailureResponse.RESTART);
    }

    /** Whether the resource has failed on the node and must be stopped to recover. */
    public boolean needsRecovery(Observed observed) {
        return switch (observed.activity()) {
            case Activity.Failing(_, var key) -> onFail(key) != FailureResponse.IGNORE;
            case Activity.StopFailed _ -> true;
            case Activity.Active _,Activity.Inactive _,Activity.Unknown _ -> false;
        };
    }

    /** Whether it is active on several nodes under multiple-active=stop_unexpected. */
    public boolean hasSurplusCopies() {
        return options().recovery().multipleActive() == ResourceOptions.MultipleActive.STOP_UNEXPECTED
                && history().activeNodes().size() > 1;
    }
}
