package org.quorate.metrics;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.history.Failovers;
import org.quorate.membership.NodeName;
import org.quorate.membership.Vitals;
import org.quorate.model.WitnessAgents;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.Progress;
import org.quorate.state.ownership.Owners;
import org.quorate.status.Assessment;
import org.quorate.status.ClusterStatus;
import org.quorate.status.GuardianTiming;
import org.quorate.status.Outlook;

/**
 * All that a node tells Prometheus.
 *
 * @param state the one that the status shows
 * @param certificate this node's; empty with {@code security=insecure}
 */
public record Metrics(ClusterStatus status, Outlook outlook, ClusterState state, Vitals heartbeats,
        Failovers.Tally failovers, Optional<Validity> certificate, Optional<GuardianTiming> guardian) {

    /** When a certificate begins and ends. */
    public record Validity(Instant from, Instant until) {}

    /** In UTF-8. */
    public byte[] text() {
        var out = new Exposition();
        new ExporterMetrics(out, status, state.configuration()).write();
        state.cib().history().reversed().stream().findFirst().ifPresent(change -> out
                .gauge("ha_cluster_pacemaker_config_last_change", "When the configuration last changed")
                .sample(change.at().getEpochSecond()));
        var source = status.source();
        out.gauge("quorate_info", "The node that answers")
                .sample(1, "cluster", source.cluster(), "node", source.node(), "version", source.version());
        out.gauge("quorate_health",
                "0 if all is well, 1 if degraded, 2 without quorum or with a service down")
                .sample(Assessment.of(status, outlook).level().code());
        out.gauge("quorate_settled", "Whether the cluster has nothing left to do")
                .sample(Exposition.bit(status.transition().isSettled()));
        out.gauge("quorate_configuration_version", "The number of the last commit")
                .sample(source.configurationVersion());
        heartbeats(out);
        failovers(out);
        witness(out);
        certificate.ifPresent(valid -> {
            out.gauge("quorate_certificate_start_timestamp_seconds",
                    "When this node's certificate became valid").sample(valid.from().getEpochSecond());
            out.gauge("quorate_certificate_expiry_timestamp_seconds", "When this node's certificate ends")
                    .sample(valid.until().getEpochSecond());
        });
        out.gauge("quorate_failed_fencings", "How many of the last fencings have failed in a row")
                .sample(status.fencings().reversed().stream()
                        .takeWhile(one -> one.ending() != Progress.Ending.SUCCEEDED).count());
        out.gauge("quorate_operation_duration_seconds",
                "How long each operation on this node took when it was last recorded");
        var self = new NodeName(source.node());
        state.resources().forEach((id, resource) -> resource.on(self).operations()
                .forEach((key, last) -> out.seconds(last.took(), "resource", id.value(), "operation", key)));
        return out.bytes();
    }

    private void isolation(Exposition out, GuardianTiming timing) {
        out.gauge("quorate_isolation_takes_seconds",
                "How long the guardian expects to need to take this node's resources down")
                .seconds(timing.takes());
        timing.worstMargin(Owners.timings(state.configuration())).ifPresent(margin -> out.gauge(
                "quorate_isolation_margin_seconds",
                "The least that was left of the isolation budget when a resource was down").seconds(margin));
    }

    private void heartbeats(Exposition out) {
        out.gauge("quorate_lease_seconds", "How long a lease lasts")
                .seconds(Owners.timings(state.configuration()).lease());
        out.gauge("quorate_lease_margin_seconds", "The least that was left of the lease at a renewal in the "
                + "last minute; 0 without a lease")
                .seconds(status.quorum().isQuorate() ? heartbeats.leaseLeft() : Duration.ZERO);
        out.gauge("quorate_heartbeat_lateness_seconds",
                "The most that a heartbeat was late in the last minute").seconds(heartbeats.lateness());
        guardian.ifPresent(timing -> isolation(out, timing));
        out.family("quorate_leases_ended_total", "counter", "How often this daemon has lost its lease")
                .sample(heartbeats.leasesEnded());
        out.family("quorate_leader_changes_total", "counter", "How often this daemon has seen a new leader")
                .sample(heartbeats.leaderChanges());
    }

    private void failovers(Exposition out) {
        out.family("quorate_failovers_total", "counter", "The failovers in this node's recent history")
                .sample(failovers.count());
        out.family("quorate_failover_outage_seconds_total", "counter",
                "How long those have interrupted services").seconds(failovers.outage());
        failovers.last().ifPresent(last -> {
            out.gauge("quorate_last_failover_timestamp_seconds", "When the last failover began")
                    .sample(last.at().getEpochSecond());
            out.gauge("quorate_last_failover_outage_seconds", "How long it interrupted services")
                    .seconds(last.outage());
        });
    }

    private void witness(Exposition out) {
        if (WitnessAgents.in(state.configuration()).isEmpty()) {
            return;
        }
        var members = new TreeMap<>(state.nodes());
        members.values().removeIf(node -> !node.isMember() || node.traits().kind() != NodeStatus.Kind.NODE);
        out.gauge("quorate_witness_submitted", "Whether the witness can fence that member");
        members.forEach((node, known) -> out.sample(Exposition.bit(known.traits().witness().hasSubmitted()),
                "member", node.value()));
        out.gauge("quorate_witness_reachable", "Whether that member can read the witness");
        members.forEach((node, known) -> out.sample(Exposition.bit(known.traits().witness().reaches()),
                "member", node.value()));
    }
}
