package org.quorate.api.routes;

import org.quorate.api.control.ClusterSnapshot;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;

/**
 * Refuses a request that cannot be carried out on the resource now, so that it does not take effect later by
 * surprise.
 */
final class RequestPreconditions {

    private RequestPreconditions() {}

    static void toMove(ClusterSnapshot snapshot, ResourceId id) {
        snapshot.state().configuration().resource(id).filter(Resource.Clone.class::isInstance)
                .map(Resource.Clone.class::cast).filter(clone -> !clone.isPromotable()).ifPresent(_ -> {
                    throw refused(id, "it runs on several nodes at once, so there is nothing to move; to keep"
                            + " it from a node: crm configure location ID " + id + " -inf: NODE");
                });
    }

    static void toRestart(ClusterSnapshot snapshot, ResourceId id) {
        var primitives = snapshot.primitives(id);
        if (primitives.stream().allMatch(one -> snapshot.running(one).isEmpty())) {
            throw refused(id, "it does not run, so there is nothing to restart; to start it: crm resource"
                    + " start " + id);
        }
        primitives.stream().filter(one -> !snapshot.isManaged(one)).findFirst().ifPresent(one -> {
            throw refused(id, (one.equals(id) ? "it" : one.toString()) + " is not managed now, so the cluster"
                    + " neither stops nor starts it; end that first: crm resource manage " + id
                    + ", or crm resource maintenance " + id + " off");
        });
    }

    private static CallRefusal refused(ResourceId id, String why) {
        return new CallRefusal(Reply.CONFLICT, "resource " + id, why);
    }
}
