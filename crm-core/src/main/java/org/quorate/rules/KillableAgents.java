package org.quorate.rules;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.model.AgentName;
import org.quorate.model.Resource.Primitive;

/**
 * The agents whose service certainly ends when the guardian kills its processes and removes its addresses.
 *
 * <p>Any other agent may leave something that only fencing ends: a mounted file system, a device promoted to
 * primary, or a lock on another machine. Or its processes may escape the guardian's tracking
 * (docs/design/isolation.md).
 */
public final class KillableAgents {

    /** Why killing is enough. */
    enum Why {
        /** The agent's stop removes an IP address, which the guardian can do too. */
        ADDRESS,
        /** The agent's stop ends processes that the guardian can find too. */
        PROCESS,
        /** The resource holds nothing but its own state file. */
        NOTHING
    }

    private static final Map<String, Why> OCF = table();
    /** Addresses and plain servers. Their routes, rules and peers would not come back with a thaw. */
    private static final Set<String> PAUSABLE = Set.of("IPaddr", "IPaddr2", "IPv6addr", "anything", "Dummy",
            "Delay", "nginx", "apache", "haproxy", "named", "varnish", "tomcat", "jboss", "Squid", "pound");

    /** Our other agents keep their state in the kernel, in a cloud or in a file. */
    private static final Set<String> OUR_SERVERS = Set.of("anything", "PostgreSQL", "MariaDB", "Bfd",
            "AzureProbe");
    /** Its nodes use the same data, which a paused machine would go on writing to. */
    public static final AgentName ON_SHARED_DATA = AgentName.ocf("quorate", "mysqld");
    private static final Set<String> ANY_PROGRAM = Set.of("anything", "tomcat", "jboss");

    /** With this parameter, systemd starts tomcat, so it is not a child of its agent. */
    private static final String BY_SYSTEMD = "force_systemd";

    private KillableAgents() {}

    /**
     * Whether the guardian can end the resource. The meta-attribute isolation overrides the agent's default.
     */
    public static boolean isKillable(Primitive resource, ResourceOptions options) {
        return switch (options.isolation()) {
            case KILL -> true;
            case FENCE -> false;
            case BY_AGENT -> why(resource.agent()).isPresent() && !isStartedBySystemd(resource);
        };
    }

    /**
     * Whether the resource may be frozen. A frozen process keeps its locks and sessions, and the kernel
     * answers on its sockets. So this holds only for listed agents, and never for one that answers probes of
     * a balancer.
     */
    public static boolean isPausable(Primitive resource) {
        return why(resource.agent()).isPresent() && !isStartedBySystemd(resource)
                && PAUSABLE.contains(resource.agent().type());
    }

    /** Whether a running resource of this agent always has a process. */
    public static boolean runsAProcess(AgentName agent) {
        return why(agent).equals(Optional.of(Why.PROCESS))
                && (!agent.provider().equals("quorate") || OUR_SERVERS.contains(agent.type()));
    }

    /** Whether its service is a process, or may be one because the agent is unknown. */
    public static boolean mayRunAProcess(AgentName agent) {
        return runsAProcess(agent) || (why(agent).isEmpty() && !agent.standard().equals("stonith"));
    }

    /** Whether the operator chooses what it runs. That may mount a disk, or start a container. */
    public static boolean runsAnyProgram(AgentName agent) {
        return mayRunAProcess(agent) && (why(agent).isEmpty() || ANY_PROGRAM.contains(agent.type()));
    }

    /** Whether a resource with these meta-attributes counts as ended once its processes are killed. */
    public static boolean hasProcessesToKill(AgentName agent, Map<String, String> meta) {
        return switch (meta.getOrDefault("isolation", "")) {
            case "kill" -> mayRunAProcess(agent);
            case "fence", "watchdog" -> false;
            default -> runsAProcess(agent);
        };
    }

    /** The node attribute that says why killing would not end the resource there, and what to do. */
    public static String doubtAttribute(String resource) {
        return "unkillable-" + resource.replace(':', '_');
    }

    private static boolean isStartedBySystemd(Primitive resource) {
        return resource.params().stream()
                .anyMatch(set -> BooleanWords.isTrue(set.values().getOrDefault(BY_SYSTEMD, "")));
    }

    static Optional<Why> why(AgentName agent) {
        if (!agent.standard().equals("ocf")) {
            // A Nagios plugin only monitors; it runs no service.
            return agent.standard().equals("nagios") ? Optional.of(Why.NOTHING) : Optional.empty();
        }
        return agent.provider().equals("quorate") && !agent.equals(ON_SHARED_DATA)
                ? Optional.of(Why.PROCESS)
                : Optional.ofNullable(OCF.get(agent.provider() + ":" + agent.type()));
    }

    private static Map<String, Why> table() {
        var table = new TreeMap<String, Why>();
        add(table, Why.ADDRESS, "heartbeat", "IPaddr", "IPaddr2", "IPv6addr", "SendArp", "Route",
                "IPsrcaddr");
        add(table, Why.PROCESS, "heartbeat", "nginx", "apache", "anything", "haproxy", "named", "varnish",
                "tomcat", "jboss", "Squid", "pound", "conntrackd");
        add(table, Why.NOTHING, "heartbeat", "Dummy", "Stateful", "Delay", "MailTo", "ClusterMon");
        add(table, Why.NOTHING, "pacemaker", "Dummy", "Stateful", "ping", "pingd", "SysInfo", "HealthCPU",
                "ClusterMon", "attribute");
        return table;
    }

    private static void add(Map<String, Why> table, Why why, String provider, String... types) {
        for (var type : types) {
            table.put(provider + ":" + type, why);
        }
    }
}
