package org.quorate.crmsh.keepalived;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.crmsh.imported.AddressAgent;
import org.quorate.crmsh.imported.Word;
import org.quorate.model.ResourceId;

/** Reads the addresses of VRRP instances and creates their primitives. */
record VirtualAddresses(List<NodeConf> machines, ImportedObjects drafts, ImportProblems findings) {

    private static final String MONITOR_INTERVAL = "1s";

    /** An address and its interface. The interface is empty if it differs by node. */
    record Placed(Address address, String nic) {}

    List<Placed> read(VirtualRouter router) {
        var byIp = new LinkedHashMap<String, List<Placed>>();
        router.onNodes().forEach((_, instance) -> {
            var nic = instance.value("interface").map(Word::text).orElse("");
            for (var list : List.of("virtual_ipaddress", "virtual_ipaddress_excluded")) {
                instance.all(list).flatMap(block -> block.block().stream())
                        .flatMap(line -> Address.read(line, findings).stream())
                        .forEach(address -> byIp.computeIfAbsent(address.ip(), _ -> new ArrayList<>())
                                .add(new Placed(address,
                                        address.device().isEmpty() ? nic : address.device())));
            }
        });
        var placed = new ArrayList<Placed>();
        byIp.forEach((ip, all) -> {
            var first = all.getFirst();
            if (all.size() < router.onNodes().size()) {
                findings.leaveOut(first.address().word(),
                        ip + " is set on some nodes only; here every node of '"
                                + router.name() + "' can have it");
            }
            boolean isInSync = all.stream().allMatch(one -> one.nic().equals(first.nic()));
            placed.add(new Placed(first.address(), isInSync ? first.nic() : ""));
        });
        return placed;
    }

    ResourceId addPrimitive(Unit unit, Placed placed, ResourceId id) {
        var parameters = placed.address().parameters(placed.nic());
        var agent = AddressAgent.of(parameters);
        var ours = announcements(unit.routers().getFirst().first());
        if (!Set.of("", "global").contains(placed.address().scope())) {
            ours.put("scope", placed.address().scope());
        }
        if (agent.provider().equals("quorate")) {
            parameters.putAll(ours);
        } else if (!ours.isEmpty()) {
            findings.leaveOut(placed.address().word(),
                    "its scope and garp_master lines are left out: with a label"
                            + " or a broadcast address it is " + agent + ", which has parameters of its own");
        }
        return drafts.primitive(id, agent, parameters, MONITOR_INTERVAL).id();
    }

    private Map<String, String> announcements(Statement instance) {
        var parameters = new TreeMap<String, String>();
        for (var what : List.of("delay", "repeat", "refresh")) {
            var keyword = (instance.has("garp_master_" + what) ? "" : "vrrp_") + "garp_master_" + what;
            Stream.concat(Stream.of(instance), machines.getFirst().all("global_defs"))
                    .filter(block -> block.has(keyword))
                    .findFirst()
                    .ifPresent(block -> parameters.put("announce_" + what.replace("repeat", "count"),
                            Integer.toString(findings.whole(block, keyword, 0, 0, 3600))));
        }
        return parameters;
    }
}
