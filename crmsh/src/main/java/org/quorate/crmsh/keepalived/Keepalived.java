package org.quorate.crmsh.keepalived;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.quorate.crmsh.imported.Imported;
import org.quorate.crmsh.imported.Word;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.Durations;
import org.quorate.model.Extras;
import org.quorate.model.NodeEntry;
import org.quorate.model.NvSet;
import org.quorate.model.Resource.Group;
import org.quorate.model.ResourceId;
import org.quorate.model.Score;

/**
 * Converts the keepalived files of all nodes into one configuration. An instance or sync group becomes a
 * resource group. Priorities become location scores. Tracked objects become checks with location rules.
 */
public final class Keepalived {

    private static final int DEFAULT_PRIORITY = 100;
    /** A stickiness above any sum of priorities and weights. */
    private static final String NOPREEMPT_STICKINESS = "10000";

    private final List<NodeConf> machines;
    private final ImportProblems findings = new ImportProblems();
    private final ImportedObjects drafts = new ImportedObjects();
    private final Preferences preferences;
    private final TrackingChecks checks;
    private final VirtualAddresses virtualAddresses;

    private Keepalived(List<NodeConf> machines) {
        this.machines = machines;
        checks = new TrackingChecks(machines, drafts, findings);
        preferences = new Preferences(drafts, checks);
        virtualAddresses = new VirtualAddresses(machines, drafts, findings);
    }

    /** Returns the equivalent configuration. */
    public static Imported read(NodeConfs confs) {
        var reader = new Keepalived(confs.machines());
        if (confs.problems().isEmpty()) {
            reader.all();
        }
        var problems = new ArrayList<>(confs.problems());
        problems.addAll(reader.findings.problems());
        var nodes = confs.machines().stream()
                .map(machine -> new NodeEntry(machine.node(), NvSet.of(Map.of()), List.of(), Extras.NONE))
                .toList();
        return new Imported(Configuration.EMPTY.withNodes(nodes).withResources(reader.drafts.resources())
                .withConstraints(reader.drafts.constraints()), reader.findings.leftOut(), problems);
    }

    private void all() {
        var routers = VirtualRouter.all(machines, findings);
        machines.stream().filter(machine -> machine.all("vrrp_instance").findAny().isEmpty()
                && machine.all("virtual_server").findAny().isEmpty())
                .forEach(machine -> findings.refuse(new Word("", machine.file(), 1),
                        "the file has no vrrp_instance, and so no address to take over; is it complete?"));
        var rest = new ArrayList<>(routers);
        for (var name : groupNames()) {
            var members = members(name, routers);
            rest.removeAll(members);
            if (!members.isEmpty()) {
                take(new Unit(name, members, groups(name)));
            }
        }
        rest.forEach(router -> take(new Unit(router.name(), List.of(router), new LinkedHashMap<>())));
        VirtualServers.take(machines, drafts, findings, checks);
        checks.addNeighbours();
        machines.forEach(machine -> LeftOut.report(machine, findings));
    }

    private List<String> groupNames() {
        var names = new LinkedHashSet<String>();
        machines.forEach(machine -> machine.all("vrrp_sync_group")
                .forEach(group -> group.argument(0).ifPresent(name -> names.add(name.text()))));
        return List.copyOf(names);
    }

    private SequencedMap<NodeName, Statement> groups(String name) {
        var groups = new LinkedHashMap<NodeName, Statement>();
        machines.forEach(machine -> machine.named("vrrp_sync_group", name)
                .ifPresent(group -> groups.put(machine.node(), group)));
        return groups;
    }

    private List<VirtualRouter> members(String group, List<VirtualRouter> routers) {
        var members = new LinkedHashSet<VirtualRouter>();
        groups(group).forEach((node, block) -> block.names("group").forEach(name -> {
            var found = routers.stream().filter(router -> router.isNamed(name.text(), node)).findFirst();
            found.ifPresentOrElse(members::add, () -> findings.refuse(name,
                    "there is no vrrp_instance '" + name + "', which sync group '" + group + "' names"));
        }));
        return List.copyOf(members);
    }

    /** Reads the whole unit even if it yields no resource, so that all errors are reported together. */
    private void take(Unit unit) {
        var addresses = unit.routers().stream().flatMap(router -> virtualAddresses.read(router).stream())
                .toList();
        var priorities = priorities(unit);
        var tracked = tracked(unit);
        if (addresses.isEmpty()) {
            findings.leaveOut(unit.routers().getFirst().first().keyword(),
                    "'" + unit.name() + "' has no address, so there is nothing to run; it is left out");
            return;
        }
        var resource = createResource(unit, addresses);
        drafts.resources().replaceAll(one -> one.id().equals(resource)
                ? one.withMeta(List.of(NvSet
                        .of(Map.of("resource-stickiness", isNopreempt(unit) ? NOPREEMPT_STICKINESS : "0"))))
                : one);
        priorities.forEach((node, score) -> preferences.prefer(resource, node, score));
        preferences.addTrackingRules(resource, tracked);
        delay(unit).ifPresent(seconds -> preferences.delay(resource, seconds));
    }

    /** The longest preempt delay of any node, in seconds. */
    private Optional<Integer> delay(Unit unit) {
        return isNopreempt(unit)
                ? Optional.empty()
                : unit.nodes().values().stream().filter(instance -> instance.has("preempt_delay"))
                        .map(instance -> findings.seconds(instance, "preempt_delay", "0s"))
                        .flatMap(text -> Durations.parse(text).stream())
                        .map(delay -> (int) Math.min(1000, Math.ceilDiv(delay.toMillis(), 1000)))
                        .filter(seconds -> seconds > 0).max(Integer::compare);
    }

    private ResourceId createResource(Unit unit, List<VirtualAddresses.Placed> addresses) {
        var id = drafts.id(unit.name());
        var companions = new Companions(machines, drafts, findings);
        if (addresses.size() == 1 && !companions.existFor(unit)) {
            return virtualAddresses.addPrimitive(unit, addresses.getFirst(), id);
        }
        var members = new ArrayList<ResourceId>();
        addresses.forEach(each -> members
                .add(virtualAddresses.addPrimitive(unit, each, drafts.id("ip-" + each.address().ip()))));
        members.addAll(companions.of(unit, tracked(unit).values().stream().flatMap(List::stream)
                .filter(one -> one.weight() == 0 && one.sense() == Tracked.Sense.PLAIN).map(checks::of)
                .distinct().toList()));
        drafts.add(new Group(id, members, List.of(), List.of()));
        return id;
    }

    /** Whether nopreempt applies. Keepalived honours it only if the instance starts as BACKUP. */
    private boolean isNopreempt(Unit unit) {
        boolean isNopreempt = false;
        for (var instance : unit.nodes().values()) {
            var nopreempt = instance.last("nopreempt");
            var isMaster = instance.value("state")
                    .filter(state -> state.text().equals("MASTER")).isPresent();
            if (nopreempt.isPresent() && isMaster) {
                findings.leaveOut(nopreempt.get().keyword(),
                        "'nopreempt' is left out, as keepalived ignores it with"
                                + " state MASTER; to keep '" + unit.name()
                                + "' where it is: crm resource meta " + unit.name()
                                + " set resource-stickiness " + NOPREEMPT_STICKINESS);
            }
            isNopreempt |= nopreempt.isPresent() && !isMaster;
        }
        return isNopreempt;
    }

    private SequencedMap<NodeName, Score> priorities(Unit unit) {
        var priorities = new LinkedHashMap<NodeName, Score>();
        var byPriority = new TreeMap<Integer, Word>();
        var nodes = unit.nodes();
        nodes.forEach((node, instance) -> {
            int priority = findings.whole(instance, "priority", DEFAULT_PRIORITY, 1, 255);
            var where = instance.last("priority").map(Statement::keyword).orElse(instance.keyword());
            var same = Optional.ofNullable(byPriority.put(priority, where));
            same.ifPresent(other -> findings.leaveOut(where, "'" + unit.name() + "' has priority " + priority
                    + " here and in " + other.place()
                    + ": no node is preferred; give one node a higher priority"));
            for (var router : unit.routers()) {
                var member = Optional.ofNullable(router.onNodes().get(node)).orElseThrow();
                if (findings.whole(member, "priority", DEFAULT_PRIORITY, 1, 255) != priority) {
                    findings.leaveOut(
                            member.last("priority").map(Statement::keyword).orElse(member.keyword()),
                            "the instances of sync group '" + unit.name() + "' have several priorities on "
                                    + node
                                    + "; the first, " + priority + ", counts for all");
                }
            }
            priorities.put(node, new Score(priority));
        });
        machines.stream().map(NodeConf::node).filter(node -> !nodes.containsKey(node))
                .forEach(node -> priorities.put(node, Score.MINUS_INFINITY));
        return priorities;
    }

    private SequencedMap<NodeName, List<Tracked>> tracked(Unit unit) {
        var tracked = new LinkedHashMap<NodeName, List<Tracked>>();
        for (var machine : machines) {
            if (!unit.nodes().containsKey(machine.node())) {
                continue;
            }
            var all = new LinkedHashSet<Tracked>();
            for (var router : unit.routers()) {
                var instance = Optional.ofNullable(router.onNodes().get(machine.node())).orElseThrow();
                if (!instance.has("dont_track_primary")) {
                    instance.value("interface").ifPresent(
                            nic -> all.add(new Tracked(Tracked.Kind.INTERFACE, nic, 0, Tracked.Sense.PLAIN)));
                }
                Tracked.in(instance, machine, findings).stream().filter(one -> counts(unit, one))
                        .forEach(all::add);
            }
            Optional.ofNullable(unit.groups().get(machine.node()))
                    .ifPresent(group -> all.addAll(Tracked.in(group, machine, findings)));
            tracked.put(machine.node(), distinct(all));
        }
        return tracked;
    }

    /** Removes duplicates, keeping the strictest entry. */
    private static List<Tracked> distinct(Collection<Tracked> all) {
        var byThing = new LinkedHashMap<String, Tracked>();
        all.forEach(one -> byThing.merge(one.kind() + " " + one.name(), one,
                (before, after) -> before.weight() == 0 ? before : after));
        return List.copyOf(byThing.values());
    }

    /** Keepalived ignores weighted tracking on a member of a sync group. */
    private boolean counts(Unit unit, Tracked one) {
        boolean counts = unit.groups().isEmpty() || one.weight() == 0;
        if (!counts) {
            findings.leaveOut(one.name(),
                    "'" + one.name() + "' is left out, as keepalived ignores weighted tracking"
                            + " in a member of a sync group; track it in '" + unit.name() + "' itself");
        }
        return counts;
    }
}
