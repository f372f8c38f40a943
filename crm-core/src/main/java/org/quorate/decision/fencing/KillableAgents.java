package org.quorate.decision.fencing;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.model.AgentName;
import org.quorate.model.Resource.Primitive;
import org.quorate.rules.ResourceOptions;
import org.quorate.rules.Words;
import org.quorate.state.Owner;

/**
 * The agents whose service ends for certain when its processes are killed and its addresses removed, so that
 * a guardian makes them harmless. Whatever is not here may leave something behind that only fencing ends: a
 * mounted file system, a device promoted to primary, a lock held by another machine; or a service that can
 * leave all that its processes are known by (docs/decisions/0022).
 */
public final class KillableAgents {

    /** Why killing is enough. */
    enum Why {
        /** Stop removes an address; so does the guardian. */
        ADDRESS,
        /** Stop ends processes that the guardian finds too. */
        PROCESS,
        /** It holds nothing outside its own state file. */
        NOTHING
    }

    private static final Map<String, Why> OCF = table();
    /** With this parameter tomcat is no child of its agent but of systemd. */
    private static final String BY_SYSTEMD = "force_systemd";

    private KillableAgents() {}

    /** Whether the guardian can end the resource: by its agent, unless the operator says. */
    public static boolean isKillable(Primitive resource, ResourceOptions options) {
        return switch (options.isolation()) {
            case KILL -> true;
            case FENCE -> false;
            case BY_AGENT -> why(resource.agent()).isPresent() && !isStartedBySystemd(resource);
        };
    }

    /**
     * Whether a lost node, alone, has ended the resource once the takeover wait is over: by what that very
     * life had, whatever a later one has.
     */
    public static boolean isEndedAlone(Owner owner, Primitive resource, ResourceOptions options) {
        return !owner.isEndedByFencingAlone() && switch (owner.isolation()) {
            case WATCHDOG -> true;
            case GUARDIAN -> isKillable(resource, options);
            case NONE, ARRIVING -> false;
        };
    }

    private static boolean isStartedBySystemd(Primitive resource) {
        return resource.params().stream()
                .anyMatch(set -> Words.isTrue(set.values().getOrDefault(BY_SYSTEMD, "")));
    }

    static Optional<Why> why(AgentName agent) {
        if (!agent.standard().equals("ocf")) {
            // A plugin looks at what others run.
            return agent.standard().equals("nagios") ? Optional.of(Why.NOTHING) : Optional.empty();
        }
        return agent.provider().equals("quorate")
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
