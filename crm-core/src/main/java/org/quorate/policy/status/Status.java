package org.quorate.policy.status;

import java.util.Locale;
import java.util.Optional;
import org.quorate.model.Role;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Ticket;
import org.quorate.policy.operation.OperationSettings;
import org.quorate.rules.BooleanWords;

/** Reads the status section into the working set. */
public final class Status {

    private Status() {}

    public static void read(Cluster cluster) {
        cluster.resources().forEach(Status::readTargetRole);
        readReconnection(cluster);
        readTickets(cluster);
        NodeStates.read(cluster);
        Histories.read(cluster);
    }

    private static void readTargetRole(ScheduledResource resource) {
        TargetRole.of(resource).ifPresent(resource.placement()::nextRole);
        resource.children().forEach(Status::readTargetRole);
    }

    /**
     * A lost connection is retried when its failure expires, so reconnect_interval is its failure-timeout.
     */
    private static void readReconnection(Cluster cluster) {
        var settings = new OperationSettings(cluster);
        for (var primitive : cluster.primitives()) {
            if (primitive.is(ScheduledResource.Flag.REMOTE_CONNECTION)) {
                Optional.ofNullable(settings.parameters(primitive, null).get("reconnect_interval"))
                        .ifPresent(interval -> primitive.meta().put("failure-timeout", interval));
            }
        }
    }

    private static void readTickets(Cluster cluster) {
        for (var tickets : cluster.cib().status().children("tickets")) {
            for (var state : tickets.children("ticket_state")) {
                cluster.tickets().put(state.id(),
                        new Ticket(state.id(), BooleanWords.isTrue(state.attribute("granted", "")),
                                BooleanWords.isTrue(state.attribute("standby", ""))));
            }
        }
    }

    /** Reads a target-role that limits the resource: Stopped or Unpromoted. */
    static final class TargetRole {

        private TargetRole() {}

        static Optional<Role> of(ScheduledResource resource) {
            var word = resource.meta("target-role").orElse("");
            if (word.isEmpty()) {
                return Optional.empty();
            }
            return Role.parse(word.toLowerCase(Locale.ROOT)).filter(role -> switch (role) {
                case STOPPED -> true;
                case UNPROMOTED -> isPromotable(resource);
                case STARTED, PROMOTED -> false;
            });
        }

        private static boolean isPromotable(ScheduledResource resource) {
            return resource.is(ScheduledResource.Flag.PROMOTABLE)
                    || resource.parent().filter(TargetRole::isPromotable).isPresent();
        }
    }
}
