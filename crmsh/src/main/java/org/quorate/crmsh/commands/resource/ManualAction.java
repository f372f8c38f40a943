package org.quorate.crmsh.commands.resource;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.codec.ChangeReplies.SecretValue;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.hosts.Hosts;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.KnownNames;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.membership.NodeName;
import org.quorate.model.Resource;
import org.quorate.model.Secrets;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.NodeFacts;
import org.quorate.status.ClusterStatus;
import org.quorate.status.ResourceLine;

/** {@code maintenance action}: runs one action of a resource's OCF agent behind the cluster's back. */
final class ManualAction {

    /** These actions would create an owner that the cluster does not know about and cannot isolate. */
    private static final Set<String> CLAIMS = Set.of("start", "restart", "promote", "migrate_to",
            "migrate_from");

    private final Session session;

    ManualAction(Session session) {
        this.session = session;
    }

    void run(Arguments arguments) {
        boolean isEverywhere = arguments.size() == 3 && arguments.choice(2, "ssh").equals("ssh");
        var status = session.clusterStatus();
        var configuration = Workspace.read(session).configuration();
        var primitive = KnownNames.primitive(configuration, arguments.text(0));
        var action = arguments.text(1);
        check(primitive, action, status);
        var attributes = new EffectiveAttributes(configuration, Instant.now());
        var hosts = new Hosts(session);
        var results = new ArrayList<Hosts.Finished>();
        for (var node : status.nodes()) {
            var name = node.name();
            if (isEverywhere
                    ? node.isMember() && !node.isArbiter()
                    : name.equals(status.source().node())) {
                var variables = environment(primitive, status.source().cluster() + "/" + name);
                attributes.meta(primitive).forEach(
                        (key, value) -> variables.put("OCF_RESKEY_CRM_meta_" + key.replace('-', '_'), value));
                attributes
                        .parameters(primitive,
                                NodeFacts.of(new NodeName(name), node.attributes(),
                                        node.transients()))
                        .forEach((key, value) -> variables.put("OCF_RESKEY_" + key,
                                unsealed(primitive, key, value)));
                // The script goes through standard input, so that no parameter shows in a process list.
                results.add(hosts.run(name, "sh",
                        script(primitive, action, variables).getBytes(StandardCharsets.UTF_8)));
            }
        }
        hosts.report(results);
    }

    private void check(Resource.Primitive primitive, String action, ClusterStatus status) {
        var id = primitive.id().value();
        if (!primitive.agent().isOcf()) {
            throw Refusal.because(id + " has no OCF agent; call systemctl or its script directly");
        }
        if (session.options().has(ShellOptions.Flag.FORCE)) {
            return;
        }
        if (!status.remarks().isInMaintenance()
                && !new ResourceStates(status).primitives(List.of(id)).stream()
                        .allMatch(ResourceLine::isInMaintenance)) {
            throw Refusal.because(id + " is not in maintenance; type first: crm maintenance on " + id);
        }
        if (CLAIMS.contains(action)) {
            throw Refusal.because(
                    action + " could make " + id + " active on two nodes; use crm -F if you are sure");
        }
    }

    private String unsealed(Resource.Primitive primitive, String name, String value) {
        return Secrets.isSealed(value)
                ? session.api().post("/v1/resource/secret",
                        Json.object().put("resource", primitive.id().value()).put("parameter", name).put("do",
                                "show"))
                        .as(SecretValue.class).value()
                : value;
    }

    /** The variables by which an agent finds its state, and the daemon finds the agent's processes. */
    private Map<String, String> environment(Resource.Primitive primitive, String nodeMark) {
        var variables = new TreeMap<String, String>();
        variables.put("OCF_ROOT", session.environment().getOrDefault("OCF_ROOT", "/usr/lib/ocf"));
        variables.put("OCF_RA_VERSION_MAJOR", "1");
        variables.put("OCF_RA_VERSION_MINOR", "1");
        variables.put("OCF_RESOURCE_INSTANCE", primitive.id().value());
        variables.put("OCF_RESOURCE_PROVIDER", primitive.agent().provider());
        variables.put("OCF_RESOURCE_TYPE", primitive.agent().type());
        variables.put("OCF_RESKEY_CRM_meta_timeout", Long.toString(session.options().limit().toMillis()));
        variables.put("HA_RSCTMP", session.place().run().resolve("agents").toString());
        variables.put("HA_SBIN_DIR", Hosts.home().resolve("lib/helpers").toString());
        variables.put("QUORATE_RUN", session.place().run().toString());
        variables.put("QUORATE_NODE", nodeMark);
        variables.put("QUORATE_RESOURCE", primitive.id().value());
        return variables;
    }

    private static String script(Resource.Primitive primitive, String action, Map<String, String> variables) {
        var agent = primitive.agent();
        var root = agent.provider().equals("quorate")
                ? Hosts.home().resolve("lib/ocf").toString()
                : variables.get("OCF_ROOT");
        return variables.entrySet().stream().filter(entry -> entry.getKey().matches("\\w+"))
                .map(entry -> Hosts.line("export", entry.getKey() + "=" + entry.getValue()) + "\n")
                .collect(Collectors.joining())
                + "PATH=$HA_SBIN_DIR:$PATH "
                + Hosts.line(root + "/resource.d/" + agent.provider() + "/" + agent.type(), action)
                + " </dev/null\n";
    }
}
