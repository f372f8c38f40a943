package org.quorate.state.apply;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.model.Claim;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.ResourceStatus;
import org.quorate.state.ownership.Owners;

/** Refuses configuration changes that are unsafe while the affected resources run. */
final class UnsafeEdits {

    /**
     * One step may lower failure-detection (D) to two fifths. A lease is renewed every D / 5 and lasts 0.6 D.
     * At two fifths, a lease requested just before the change still outlasts its renewal by a fifth of a
     * period.
     */
    private static final int PARTS = 2;
    private static final int OF = 5;

    private UnsafeEdits() {}

    static List<Problem> problems(ClusterState state, Configuration after) {
        var problems = new ArrayList<Problem>();
        after.instances().forEach(primitive -> {
            agentChange(state, primitive).ifPresent(problems::add);
            ownershipChange(state, after, primitive.id()).ifPresent(problems::add);
        });
        state.configuration().instances().forEach(instance -> uniquenessChange(state, after, instance.id())
                .ifPresent(problems::add));
        tooShort(state, after).ifPresent(problems::add);
        return problems;
    }

    /**
     * Only the agent that started a resource can stop it. Another agent would find nothing and report it
     * stopped. Fence devices are exempt, because they hold nothing.
     */
    private static Optional<Problem> agentChange(ClusterState state, Primitive after) {
        return state.definition(after.id()).filter(before -> !before.agent().equals(after.agent()))
                .filter(before -> !before.isFenceDevice() && mayRun(state.resource(after.id())))
                .map(before -> new Problem("resource " + after.id(), "may still run under the agent "
                        + before.agent() + ", and no other can stop it: stop it first (crm resource stop "
                        + after.id() + "), or give the new one another name"));
    }

    /**
     * A resource that may run on several nodes must stop before it becomes single-node or promotable. A
     * primitive that becomes a clone keeps running.
     */
    private static Optional<Problem> ownershipChange(ClusterState state, Configuration after, ResourceId id) {
        var was = Claim.of(state.configuration(), id.resource());
        return was == Claim.START || was == Claim.of(after, id.resource()) || !mayRun(state.resource(id))
                ? Optional.empty()
                : Optional.of(new Problem("resource " + id, "runs as part of "
                        + state.configuration().topOf(id) + ", possibly on several nodes: stop that first"
                        + " (crm resource stop " + state.configuration().topOf(id) + ")"));
    }

    /** A change of globally-unique would give a running service two names. */
    private static Optional<Problem> uniquenessChange(ClusterState state, Configuration after,
            ResourceId id) {
        var resource = id.resource();
        boolean isTheSame = after.primitivesOf(resource).getFirst().isInstance() == id.isInstance();
        return isTheSame || after.primitive(resource).isEmpty() || !mayRun(state.resource(id))
                ? Optional.empty()
                : Optional.of(new Problem("resource " + resource, "runs, and would run under another name:"
                        + " stop it first (crm resource stop " + resource + ")"));
    }

    private static boolean mayRun(ResourceStatus status) {
        return !status.owners().isEmpty()
                || status.nodes().values().stream().anyMatch(known -> switch (known.activity()) {
                    case Activity.Active _,Activity.Failing _,Activity.StopFailed _ -> true;
                    case Activity.Inactive _,Activity.Unknown _ -> false;
                });
    }

    /** Leases requested under a much longer failure-detection would end as soon as it is lowered. */
    private static Optional<Problem> tooShort(ClusterState state, Configuration after) {
        var least = Owners.timings(state.configuration()).failureDetection().multipliedBy(PARTS)
                .dividedBy(OF);
        Duration wanted = Owners.timings(after).failureDetection();
        var held = state.resources().values().stream()
                .anyMatch(status -> status.owners().stream().anyMatch(owner -> !owner.isLost()));
        return held && wanted.compareTo(least) < 0
                ? Optional.of(new Problem("property failure-detection",
                        "must be no lower than " + least.toMillis() + " ms in one step while resources "
                                + "run, not "
                                + wanted.toMillis() + " ms: nodes would lose their leases, and stop them"))
                : Optional.empty();
    }
}
