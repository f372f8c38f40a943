package org.quorate.crmsh.demo;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.codec.JsonAt;

/**
 * The part of the cluster status that the demo uses.
 *
 * @param dc the DC; empty if none is known
 * @param presences each node's state: {@code member}, {@code lost}, ...
 * @param places the node of each running primitive
 * @param promoted the node of each promoted primitive
 */
public record View(boolean isQuorate, boolean isSettled, String dc, SortedMap<String, String> presences,
        SortedSet<String> standby, SortedMap<String, String> places,
        SortedMap<String, String> promoted) {

    public static final View NOTHING = new View(false, false, "", new TreeMap<>(), new TreeSet<>(),
            new TreeMap<>(), new TreeMap<>());

    public View {
        presences = Collections.unmodifiableSortedMap(new TreeMap<>(presences));
        standby = Collections.unmodifiableSortedSet(new TreeSet<>(standby));
        places = Collections.unmodifiableSortedMap(new TreeMap<>(places));
        promoted = Collections.unmodifiableSortedMap(new TreeMap<>(promoted));
    }

    public static View of(JsonAt status) {
        var presences = new TreeMap<String, String>();
        var standby = new TreeSet<String>();
        for (var node : status.list("nodes", each -> each)) {
            presences.put(node.text("node"), node.text("presence", ""));
            if (node.flag("standby", false)) {
                standby.add(node.text("node"));
            }
        }
        var places = new TreeMap<String, String>();
        var promoted = new TreeMap<String, String>();
        for (var resource : status.list("resources", each -> each)) {
            var running = resource.list("running", place -> place.text("node"));
            if (resource.has("primitive") && !running.isEmpty()) {
                places.put(resource.text("primitive"), String.join(", ", running));
            }
            for (var place : resource.list("running", each -> each)) {
                if (place.text("role", "").equals("Promoted")) {
                    promoted.put(resource.text("primitive"), place.text("node"));
                }
            }
        }
        return new View(status.field("quorum").flag("quorate", false), status.flag("settled", false),
                status.text("dc", ""), presences, standby, places, promoted);
    }

    public long members() {
        return presences.values().stream().filter("member"::equals).count();
    }

    public boolean isMember(String node) {
        return "member".equals(presences.get(node));
    }

    public String servicesOn(String node) {
        return String.join(", ",
                places.entrySet().stream().filter(place -> place.getValue().equals(node))
                        .map(place -> place.getKey())
                        .toList());
    }
}
