package org.quorate.crmsh.demo;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.codec.JsonAt;
import org.quorate.model.Role;
import org.quorate.status.ClusterStatus;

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

    public static View of(JsonAt reply) {
        var status = reply.as(ClusterStatus.class);
        var presences = new TreeMap<String, String>();
        var standby = new TreeSet<String>();
        for (var node : status.nodes()) {
            presences.put(node.name(), node.presence());
            if (node.isStandby()) {
                standby.add(node.name());
            }
        }
        var places = new TreeMap<String, String>();
        var promoted = new TreeMap<String, String>();
        for (var resource : status.primitives()) {
            if (!resource.running().isEmpty()) {
                places.put(resource.id(), String.join(", ", resource.nodes()));
            }
            resource.running().stream().filter(place -> place.role() == Role.PROMOTED)
                    .forEach(place -> promoted.put(resource.id(), place.node()));
        }
        return new View(status.quorum().isQuorate(), status.transition().isSettled(),
                status.quorum().dc().orElse(""),
                presences, standby, places, promoted);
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
