package org.quorate.crmsh.keepalived;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.crmsh.imported.Word;
import org.quorate.crmsh.keepalived.Tracked.Kind;
import org.quorate.crmsh.keepalived.Tracked.Sense;
import org.quorate.membership.NodeName;

/** Finds what a unit tracks on each node, by a list or because it uses an interface. */
record Tracking(NodeConfs confs, TrackingChecks checks, ImportProblems findings) {

    List<Tracked> of(Unit unit, NodeName node, boolean isOwner) {
        var machine = confs.of(node);
        var all = new ArrayList<Tracked>();
        for (var instance : unit.instances(node)) {
            interfaces(instance).forEach(nic -> all.add(new Tracked(Kind.INTERFACE, nic, 0, Sense.PLAIN)));
            Tracked.in(instance, machine, findings).stream().filter(one -> counts(unit, one))
                    .forEach(all::add);
        }
        Stream.ofNullable(unit.groups().get(node))
                .forEach(group -> all.addAll(Tracked.in(group, machine, findings)));
        all.removeIf(one -> isOwner && one.weight() != 0);
        all.addAll(stoppers(machine));
        var byThing = new LinkedHashMap<String, Tracked>();
        all.forEach(one -> byThing.merge(one.kind() + " " + one.name(), one,
                (before, after) -> before.weight() == 0 ? before : after));
        return List.copyOf(byThing.values());
    }

    /** The interfaces of the instance, its addresses and its routes. */
    private static List<Word> interfaces(Statement instance) {
        var primary = instance.value("interface");
        var used = new ArrayList<>(primary.stream().toList());
        Stream.concat(Address.lines(instance), instance.entries("virtual_routes"))
                .filter(line -> line.words().stream().noneMatch(word -> word.text().equals("no_track")))
                .forEach(line -> line.after("dev").ifPresent(used::add));
        if (instance.has("dont_track_primary")) {
            used.removeIf(nic -> primary.map(Word::text).equals(Optional.of(nic.text())));
        }
        return used;
    }

    /** A script that stops keepalived ends every instance of its node, whichever tracks it. */
    private List<Tracked> stoppers(NodeConf machine) {
        return Stream.of("vrrp_instance", "vrrp_sync_group").flatMap(machine::all)
                .flatMap(block -> Tracked.in(block, machine, findings).stream())
                .filter(one -> checks.stopsKeepalived(one, machine.node()))
                .map(one -> new Tracked(Kind.SCRIPT, one.name(), 0, Sense.PLAIN)).toList();
    }

    /** Keepalived ignores weighted tracking on a member of a sync group. */
    private boolean counts(Unit unit, Tracked one) {
        boolean counts = unit.groups().isEmpty() || one.weight() == 0;
        if (!counts) {
            findings.note(one.name(),
                    "'" + one.name() + "' is left out, as keepalived ignores weighted tracking"
                            + " in a member of a sync group; track it in '" + unit.name() + "' itself");
        }
        return counts;
    }
}
