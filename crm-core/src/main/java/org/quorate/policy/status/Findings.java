package org.quorate.policy.status;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.model.Role;
import org.quorate.policy.cluster.HistoryEntry;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;

/** The state of one resource on one node, updated while its history is read. */
final class Findings {

    private final Primitive resource;
    private final Node node;
    private @Nullable Role role;
    private OnFail onFail = OnFail.IGNORE;
    private @Nullable HistoryEntry lastFailure;

    Findings(Primitive resource, Node node) {
        this.resource = resource;
        this.node = node;
    }

    Primitive resource() {
        return resource;
    }

    Node node() {
        return node;
    }

    Optional<Role> role() {
        return Optional.ofNullable(role);
    }

    void role(Role changed) {
        role = changed;
    }

    boolean isActive() {
        return role != null && role != Role.STOPPED;
    }

    /** Whether the resource is known to be stopped. */
    boolean isStopped() {
        return role == Role.STOPPED;
    }

    /** Marks the resource as active in the lowest role, unless it is active already. */
    void atLeastActive() {
        if (!isActive()) {
            activate();
        }
    }

    void activate() {
        role = isPromotable(resource) ? Role.UNPROMOTED : Role.STARTED;
    }

    private static boolean isPromotable(ScheduledResource resource) {
        return resource.is(ScheduledResource.Flag.PROMOTABLE)
                || resource.parent().filter(Findings::isPromotable).isPresent();
    }

    OnFail onFail() {
        return onFail;
    }

    void onFail(OnFail changed) {
        onFail = changed;
    }

    Optional<HistoryEntry> lastFailure() {
        return Optional.ofNullable(lastFailure);
    }

    void lastFailure(HistoryEntry failure) {
        lastFailure = failure;
    }

    /** A later operation has cleared the earlier failure. */
    void clearFailure() {
        onFail = OnFail.IGNORE;
        resource.placement().forgetNextRole();
    }
}
