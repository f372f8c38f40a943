package org.quorate.crmsh.keepalived;

import org.quorate.crmsh.imported.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.quorate.model.Problem;

/** Finds duplicate router ids. They cause trouble in keepalived and usually come from a copied line. */
public final class RouterIds {

    private RouterIds() {}

    /** Each repeated id, with both lines. */
    public static List<Problem> findings(NodeConfs confs) {
        var findings = new ArrayList<Problem>();
        var routers = new TreeMap<String, Word>();
        for (var machine : confs.machines()) {
            machine.global("router_id").flatMap(line -> line.argument(0)).ifPresent(id -> {
                var before = routers.putIfAbsent(id.text(), id);
                if (before != null) {
                    findings.add(id.problem("router_id '" + id + "' is also used by " + before.place()
                            + "; it should name the node, as " + machine.node()));
                }
            });
            findings.addAll(instances(machine));
        }
        return findings;
    }

    /** Finds instances that share an interface and an id, and would answer each other. */
    private static List<Problem> instances(NodeConf machine) {
        var findings = new ArrayList<Problem>();
        var seen = new TreeMap<String, Word>();
        machine.all("vrrp_instance").forEach(instance -> instance.value("virtual_router_id").ifPresent(id -> {
            var device = instance.value("interface").map(Word::text)
                    .orElse("");
            var before = seen.putIfAbsent(device + " " + id, id);
            if (before != null) {
                findings.add(id.problem("virtual_router_id '" + id + "' is also used by " + before.place()
                        + ", on the same interface; each instance needs its own"));
            }
        }));
        return findings;
    }
}
