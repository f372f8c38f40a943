package org.quorate.model.options;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.model.OptionKind;
import org.quorate.model.OptionKind.AnyScore;
import org.quorate.model.OptionKind.Choice;
import org.quorate.model.OptionKind.Percentage;
import org.quorate.model.OptionKind.Text;
import org.quorate.model.OptionKind.Time;
import org.quorate.model.OptionKind.Truth;
import org.quorate.model.OptionKind.Whole;
import org.quorate.model.OptionKind.Zone;

/** The table of cluster options. */
final class ClusterOptionTable {

    private static final OptionKind ANY_TIME = new Time(Duration.ZERO, Duration.ofDays(3650));

    static final List<Option> ALL = List.of(
            new Option("failure-detection", List.of(),
                    new Time(Duration.ofMillis(200), Duration.ofSeconds(60)), "500ms",
                    "How long a node may be silent before it is lost; if unset, it rises with stalls"),
            new Option("quorum-grace", List.of(), new Time(Duration.ZERO, Duration.ofMinutes(10)), "60s",
                    "How long a node without quorum keeps resources that are paused or need fencing"),
            new Option("two-node", List.of(), new Truth(), "",
                    "Whether one of two voters may fence the other and go on alone; on in a new cluster"),
            new Option(UnfencedPair.OPTION, List.of(), new Truth(), "",
                    "Whether two nodes with fencing off and no-quorum-policy=ignore take over without proof"),
            new Option(Zone.OPTION, List.of(), new Zone(), "UTC",
                    "The time zone in which the date specs of rules are read"),
            new Option(PortOptions.API, List.of(), new Text(), "",
                    "Where each data node serves the page and the API, such as 0.0.0.0:7484"),
            new Option(PortOptions.NAMES, List.of(), new Text(), "",
                    "Further names and addresses for the certificate of the API"),
            new Option(PortOptions.METRICS, List.of(), new Text(), "",
                    "Where each data node serves its metrics, such as 0.0.0.0:7485"),
            new Option("dc-version", List.of(), new Text(), "",
                    "Set by the cluster: the version of the DC"),
            new Option("cluster-infrastructure", List.of(), new Text(), "",
                    "Set by the cluster: the messaging layer"),
            new Option("cluster-name", List.of(), new Text(), "",
                    "A name for the cluster, for people and for rules"),
            new Option("dc-deadtime", List.of(), ANY_TIME, "20s",
                    "How long a starting cluster waits for nodes that have not answered yet"),
            new Option("cluster-recheck-interval", List.of(), ANY_TIME, "15min",
                    "How often an idle cluster rechecks date rules and retries fencing"),
            new Option("election-timeout", List.of(), ANY_TIME, "2min",
                    "Accepted for compatibility; Raft sets the election timeouts"),
            new Option("shutdown-escalation", List.of(), ANY_TIME, "20min",
                    "How long a node that leaves waits for its resources to stop"),
            new Option("join-integration-timeout", List.of("crmd-integration-timeout"), ANY_TIME, "3min",
                    "Read for compatibility"),
            new Option("join-finalization-timeout", List.of("crmd-finalization-timeout"), ANY_TIME, "30min",
                    "Read for compatibility"),
            new Option("transition-delay", List.of("crmd-transition-delay"), ANY_TIME, "0s",
                    "Delay before acting on a change; slows every recovery"),
            new Option("no-quorum-policy", List.of(),
                    new Choice(List.of("stop", "freeze", "ignore", "demote", "fence", "suicide")), "stop",
                    "What a partition without quorum does with its resources"),
            new Option("shutdown-lock", List.of(), new Truth(), "false",
                    "Whether resources stay locked to a node that was shut down cleanly"),
            new Option("shutdown-lock-limit", List.of(), ANY_TIME, "0",
                    "How long a shutdown lock lasts; 0 means no limit"),
            new Option("enable-acl", List.of(), new Truth(), "false",
                    "Whether access control lists (ACLs) are enabled"),
            new Option("symmetric-cluster", List.of(), new Truth(), "true",
                    "Whether resources may run on any node that no constraint forbids"),
            new Option("maintenance-mode", List.of(), new Truth(), "false",
                    "Whether the cluster stops managing and monitoring all resources"),
            new Option("start-failure-is-fatal", List.of(), new Truth(), "true",
                    "Whether one failed start bans the resource from that node"),
            new Option("enable-startup-probes", List.of(), new Truth(), "true",
                    "Whether a joining node is probed for active resources"),
            new Option("fence-remote-without-quorum", List.of(), new Truth(), "false",
                    "Whether remote nodes may be fenced without quorum"),
            new Option("fencing-enabled", List.of("stonith-enabled"), new Truth(), "true",
                    "Whether lost nodes are fenced before their resources are recovered"),
            new Option("fencing-action", List.of("stonith-action"), new Choice(List.of("reboot", "off")),
                    "reboot",
                    "What a fence device does to a node"),
            new Option("fencing-reaction", List.of("fence-reaction"), new Choice(List.of("stop", "panic")),
                    "stop",
                    "What a node does when it learns of its own fencing"),
            new Option("fencing-timeout", List.of("stonith-timeout"), ANY_TIME, "60s",
                    "How long a fence action may take"),
            new Option("have-watchdog", List.of(), new Truth(), "false",
                    "Set by the cluster: whether a watchdog is armed"),
            new Option("fencing-watchdog-timeout", List.of("stonith-watchdog-timeout"), new Text(), "0",
                    "If not 0: every node has a watchdog, which resets it before a takeover"),
            new Option("fencing-max-attempts", List.of("stonith-max-attempts"), new Whole(1, 1_000_000), "10",
                    "How many times fencing of a node is tried before a pause"),
            new Option("concurrent-fencing", List.of(), new Truth(), "true",
                    "Whether several nodes may be fenced at once"),
            new Option("startup-fencing", List.of(), new Truth(), "true",
                    "Accepted for compatibility; a node that never joined was assigned no resources"),
            new Option("priority-fencing-delay", List.of(), ANY_TIME, "0",
                    "Delay before the node with the more important resources is fenced"),
            new Option("node-pending-timeout", List.of(), ANY_TIME, "0",
                    "How long a node may take to join before it is fenced; 0 disables this"),
            new Option("cluster-delay", List.of(), ANY_TIME, "60s",
                    "Longest time that a message between nodes may take"),
            new Option("load-threshold", List.of(), new Percentage(), "80%",
                    "If set, the load above which a node runs half as many actions at once"),
            new Option("node-action-limit", List.of(), new Whole(0, 10_000), "0",
                    "How many actions run on a node at once; 0 is twice its cores"),
            new Option("batch-limit", List.of(), new Whole(-1, 10_000), "0",
                    "How many actions run in the cluster at once; 0 means no limit"),
            new Option("migration-limit", List.of(), new Whole(-1, 10_000), "-1",
                    "How many live migrations run on a node at once; -1 means no limit"),
            new Option("cluster-ipc-limit", List.of(), new Text(), "",
                    "Accepted for compatibility; has no effect"),
            new Option("stop-all-resources", List.of(), new Truth(), "false",
                    "Whether everything is to be stopped"),
            new Option("stop-removed-resources", List.of("stop-orphan-resources"), new Truth(), "true",
                    "Whether resources removed from the configuration are stopped"),
            new Option("cancel-removed-actions", List.of("stop-orphan-actions"), new Truth(), "true",
                    "Whether monitors removed from the configuration are cancelled"),
            new Option("pe-error-series-max", List.of(), new Whole(-1, 1_000_000), "-1",
                    "How many decisions with errors are kept"),
            new Option("pe-warn-series-max", List.of(), new Whole(-1, 1_000_000), "5000",
                    "How many decisions with warnings are kept"),
            new Option("pe-input-series-max", List.of(), new Whole(-1, 1_000_000), "4000",
                    "How many other decisions are kept"),
            new Option("node-health-strategy", List.of(),
                    new Choice(List.of("none", "migrate-on-red", "only-green", "progressive", "custom")),
                    "none",
                    "How attributes of node health move resources"),
            new Option("node-health-base", List.of(), new AnyScore(), "0",
                    "Score that every node starts with for its health"),
            new Option("node-health-green", List.of(), new AnyScore(), "0",
                    "Score of a green health attribute"),
            new Option("node-health-yellow", List.of(), new AnyScore(), "0",
                    "Score of a yellow health attribute"),
            new Option("node-health-red", List.of(), new AnyScore(), "-INFINITY",
                    "Score of a red health attribute"),
            new Option("placement-strategy", List.of(),
                    new Choice(List.of("default", "utilization", "minimal", "balanced")), "default",
                    "How node utilization affects placement"));

    /** Properties that Pacemaker and its tools write. They are accepted and ignored. */
    static final Set<String> WRITTEN_BY_TOOLS = Set.of("last-lrm-refresh", "expected-quorum-votes",
            "notification-agent", "notification-recipient", "remove-after-stop", "cib-last-written");

    /** Options of Pacemaker 1 that are defaults of resources and operations now. */
    static final Map<String, String> MOVED = Map.of("default-resource-stickiness",
            "resource-stickiness in rsc_defaults", "is-managed-default", "is-managed in rsc_defaults",
            "default-action-timeout", "timeout in op_defaults", "default-migration-threshold",
            "migration-threshold in rsc_defaults", "default-resource-failure-stickiness",
            "migration-threshold in rsc_defaults");

    private ClusterOptionTable() {}
}
