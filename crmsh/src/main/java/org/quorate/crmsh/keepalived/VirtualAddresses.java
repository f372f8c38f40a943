package org.quorate.crmsh.keepalived;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.crmsh.imported.AddressAgent;
import org.quorate.crmsh.imported.Word;
import org.quorate.membership.NodeName;
import org.quorate.model.AgentName;
import org.quorate.model.ResourceId;

/** Reads the addresses of VRRP instances and creates their primitives. */
record VirtualAddresses(NodeConfs confs, ImportedObjects drafts, ImportProblems findings) {

    private static final String MONITOR_INTERVAL = "1s";
    /** A start fails while the interface is being made anew. That must not ban the node for good. */
    private static final String FAILURE_TIMEOUT = "5s";

    /** One address of a router, as each node has it. */
    record Placed(VirtualRouter router, SequencedMap<NodeName, Address> onNodes) {

        Address first() {
            return onNodes.firstEntry().getValue();
        }
    }

    List<Placed> read(Unit unit) {
        return unit.routers().stream().flatMap(router -> unit.<Address>linedUp(router,
                instance -> Address.lines(instance).flatMap(line -> Address.read(line, findings).stream())
                        .toList(),
                address -> address.word().with(address.ip()), findings).stream()
                .map(row -> new Placed(router, row)))
                .toList();
    }

    ResourceId addPrimitive(Placed placed, ResourceId id) {
        var ofAnyNode = new TreeMap<String, String>();
        placed.onNodes().values().forEach(address -> ofAnyNode.putAll(address.parameters("")));
        var agent = AddressAgent.of(ofAnyNode);
        drafts.primitive(id, agent, PerNode.of(placed.onNodes(), (node, address) -> parameters(agent, address,
                Objects.requireNonNull(placed.router().onNodes().get(node)), confs.of(node))),
                MONITOR_INTERVAL);
        drafts.setMeta(id, "failure-timeout", FAILURE_TIMEOUT);
        return id;
    }

    private Map<String, String> parameters(AgentName agent, Address address, Statement instance,
            NodeConf machine) {
        var parameters = address.parameters(instance.value("interface").map(Word::text).orElse(""));
        var ours = announcements(instance, machine);
        if (!Set.of("", "global").contains(address.scope())) {
            ours.put("scope", address.scope());
        }
        if (agent.provider().equals("quorate")) {
            parameters.putAll(ours);
        } else if (!ours.isEmpty()) {
            findings.leaveOut(address.word(), "its scope and garp_master lines are left out: with a label"
                    + " or a broadcast address it is " + agent + ", which has parameters of its own");
        }
        return parameters;
    }

    private Map<String, String> announcements(Statement instance, NodeConf machine) {
        var parameters = new TreeMap<String, String>();
        for (var what : List.of("delay", "repeat", "refresh")) {
            var keyword = (instance.has("garp_master_" + what) ? "" : "vrrp_") + "garp_master_" + what;
            Stream.concat(Stream.of(instance), machine.all("global_defs")).filter(block -> block.has(keyword))
                    .findFirst()
                    .ifPresent(block -> parameters.put("announce_" + what.replace("repeat", "count"),
                            Integer.toString(findings.whole(block, keyword, 0, 0, 3600))));
        }
        return parameters;
    }
}
