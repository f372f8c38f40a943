package org.quorate.executor.launch;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agent.AgentCall;
import org.quorate.executor.folders.AgentOutput;
import org.quorate.executor.folders.Closings;
import org.quorate.executor.folders.ExecutorSettings;
import org.quorate.executor.tracking.ResourceCgroups;
import org.quorate.executor.tracking.ResourceTraces;
import org.quorate.model.AgentName;

/**
 * The complete environment of an agent: OCF 1.1 section 3, plus what Pacemaker's executor adds, and the
 * variables of {@code /etc/default/quorate}. Nothing is inherited from the daemon, so it does not matter who
 * has started that. HA_LOGFACILITY is unset, so agents log to stderr instead of forking a logger for each
 * message.
 */
public final class AgentEnvironment {

    public static final String RESOURCE_MARK = "QUORATE_RESOURCE";
    public static final String NODE_MARK = "QUORATE_NODE";
    /** The control group that the process enters before it executes the agent. */
    static final String CGROUP = "QUORATE_CGROUP";
    /**
     * What must not exist when the process has entered that group. Only calls that bring something up have
     * it.
     */
    static final String CLOSED = "QUORATE_CLOSED";

    /** Agents set promotion scores with {@code crm_attribute -p} from feature set 3.10.0 on. */
    private static final String FEATURE_SET = "3.19.0";
    public static final String SYSTEM_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /** The operator's file cannot set these. They are for the daemon, or tell an agent what it works on. */
    private static final Pattern RESERVED = Pattern.compile("(QUORATE|OCF_RESKEY|OCF_RESOURCE|CRM_alert)_.*");

    private final ExecutorSettings settings;
    private final Map<String, String> site;

    private final ResourceCgroups cgroups;
    private final Map<String, String> common;

    AgentEnvironment(ExecutorSettings settings, ResourceCgroups cgroups) {
        this.settings = settings;
        this.cgroups = cgroups;
        var helpers = settings.folders().helpers().toString();
        site = new HashMap<>(settings.site());
        site.keySet().removeIf(RESERVED.asMatchPredicate());
        var path = Stream.of(helpers, site.getOrDefault("PATH", ""), SYSTEM_PATH)
                .filter(part -> !part.isEmpty()).collect(Collectors.joining(":"));
        common = Map.of("LC_ALL", "C", "PATH", path, "HA_SBIN_DIR", helpers, NODE_MARK, settings.nodeToken(),
                "QUORATE_RUN", settings.folders().run().toString());
    }

    Map<String, String> of(AgentCall call) {
        var environment = common();
        environment.put(RESOURCE_MARK, call.resource());
        cgroups.of(call.resource()).ifPresent(group -> environment.put(CGROUP, group.toString()));
        if (ResourceTraces.mayBringUp(call)) {
            environment.put(CLOSED,
                    new Closings(settings.folders().run()).folder(call.resource()).toString());
        }
        if (call.agent().isOcf()) {
            ocf(environment, call.resource(), call.agent());
            call.parameters().forEach((name, value) -> environment
                    .put(name.equals("OCF_CHECK_LEVEL") ? name : "OCF_RESKEY_" + name, value));
            call.meta().forEach(
                    (name, value) -> environment.put("OCF_RESKEY_CRM_meta_" + name.replace('-', '_'), value));
            environment.putIfAbsent("OCF_RESKEY_CRM_meta_timeout", Long.toString(call.timeout().toMillis()));
        }
        return environment;
    }

    /** The environment for runs without a resource, such as meta-data calls and fence agents. */
    Map<String, String> common() {
        return with(Map.of());
    }

    /** The same with more variables. They replace the operator's, but not ours. */
    Map<String, String> with(Map<String, String> variables) {
        var all = new HashMap<>(site);
        all.putAll(variables);
        all.putAll(common);
        return all;
    }

    void ocf(Map<String, String> environment, String instance, AgentName agent) {
        environment.put("HA_RSCTMP", settings.folders().agentState().toString());
        environment.put("OCF_ROOT", settings.folders().ocfRoot().toString());
        environment.put("OCF_RA_VERSION_MAJOR", "1");
        environment.put("OCF_RA_VERSION_MINOR", "1");
        environment.put("OCF_EXIT_REASON_PREFIX", AgentOutput.REASON_PREFIX);
        environment.put("OCF_RESOURCE_INSTANCE", instance);
        environment.put("OCF_RESOURCE_TYPE", agent.type());
        environment.put("OCF_RESOURCE_PROVIDER", agent.provider());
        environment.put("OCF_RESKEY_crm_feature_set", FEATURE_SET);
    }
}
