# Alert rules for Prometheus; see docs/operate/monitoring.md. They expect the scrape job to be called "quorate".
groups:
  - name: quorate
    rules:
      - alert: QuorateDaemonDown
        expr: up{job="quorate"} == 0
        for: 30s
        labels: {severity: warning}
        annotations: {summary: "The daemon at {{ $labels.instance }} does not answer."}
      - alert: QuorateNoQuorum
        expr: ha_cluster_corosync_quorate{job="quorate"} == 0
        for: 10s
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} has no quorum."}
      - alert: QuorateServiceDown
        expr: quorate_health == 2 and on (instance) ha_cluster_corosync_quorate == 1
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "A service may be down, or could not be recovered; see crm status."}
      - alert: QuorateNodeOffline
        expr: max by (job, node) (ha_cluster_pacemaker_nodes{job="quorate", status="online"} and on (instance) ha_cluster_corosync_quorate == 1) == 0
        for: 30s
        labels: {severity: warning}
        annotations: {summary: "Node {{ $labels.node }} is offline."}
      - alert: QuorateLinkFailed
        expr: ha_cluster_corosync_rings{job="quorate"} == 0 unless on (instance) ha_cluster_pacemaker_nodes{status="online"} == 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "Link {{ $labels.number }} of {{ $labels.node_id }} has failed; see crm cluster status."}
      - alert: QuorateResourceFailed
        expr: max by (job, node, resource) (ha_cluster_pacemaker_fail_count{job="quorate"}) > 0
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.resource }} has failed on {{ $labels.node }}; see crm history incident."}
      - alert: QuorateFailover
        expr: time() - max by (job) (quorate_last_failover_timestamp_seconds) < 900
        labels: {severity: warning}
        annotations: {summary: "A service has failed over; see crm history incident."}
      - alert: QuorateFencingFails
        expr: max by (job) (quorate_failed_fencings) > 0
        for: 10s
        labels: {severity: critical}
        annotations: {summary: "Fencing fails; see crm status."}
      - alert: QuorateLeaseMarginThin
        expr: quorate_lease_margin_seconds / quorate_lease_seconds < 0.15 and on (instance) ha_cluster_corosync_quorate == 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} nearly loses its lease; see docs/operate/timing.md."}
      - alert: QuorateCertificateEnds
        expr: quorate_certificate_expiry_timestamp_seconds - time() < 180 * 86400
        labels: {severity: warning}
        annotations: {summary: "The certificate of {{ $labels.instance }} has not renewed itself; see crm cluster health."}
