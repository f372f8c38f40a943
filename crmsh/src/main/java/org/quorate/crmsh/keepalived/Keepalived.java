package org.quorate.crmsh.keepalived;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.crmsh.imported.Imported;
import org.quorate.crmsh.imported.Word;
import org.quorate.crmsh.lint.MachineFacts;
import org.quorate.membership.Timings;
import org.quorate.model.Configuration;
import org.quorate.model.Extras;
import org.quorate.model.NodeEntry;
import org.quorate.model.NvSet;
import org.quorate.model.Resource.Group;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Durations;

/**
 * Converts the keepalived files of all nodes into one configuration. An instance or sync group becomes a
 * resource group. Priorities become location scores. Tracked objects become checks with location rules.
 */
public final class Keepalived {

    private final NodeConfs confs;
    private final ImportProblems findings = new ImportProblems();
    private final ImportedObjects drafts = new ImportedObjects();
    private final TrackingChecks checks;
    private final VirtualAddresses virtualAddresses;
    /** The resource that has each address. */
    private final Map<String, ResourceId> holders = new TreeMap<>();

    private Keepalived(NodeConfs confs, MachineFacts files) {
        this.confs = confs;
        checks = new TrackingChecks(confs, files, drafts, findings);
        virtualAddresses = new VirtualAddresses(confs, drafts, findings);
    }

    /**
     * Returns the equivalent configuration.
     *
     * @param files gives the texts of check scripts
     */
    public static Imported read(NodeConfs confs, MachineFacts files) {
        var reader = new Keepalived(confs, files);
        reader.findings.leftOut().addAll(confs.warnings());
        if (confs.problems().isEmpty()) {
            reader.all();
            confs.machines().forEach(machine -> new StoppedChecks(machine, files).report(reader.findings));
        }
        var problems = new ArrayList<>(confs.problems());
        problems.addAll(reader.findings.problems());
        var nodes = confs.machines().stream()
                .map(machine -> new NodeEntry(machine.node(), NvSet.of(Map.of()), List.of(), Extras.NONE))
                .toList();
        return new Imported(Configuration.EMPTY.withNodes(nodes).withResources(reader.drafts.resources())
                .withConstraints(reader.drafts.constraints()), reader.findings.notes(),
                reader.findings.leftOut(),
                problems);
    }

    private void all() {
        var machines = confs.machines();
        machines.stream().filter(machine -> machine.all("vrrp_instance").findAny().isEmpty()
                && machine.all("virtual_server").findAny().isEmpty())
                .forEach(machine -> findings.refuse(new Word("", machine.file(), 1),
                        "the file has no vrrp_instance, and so no address to take over; is it complete?"));
        var units = Unit.all(machines, findings);
        units.forEach(this::take);
        new VirtualServers(drafts, findings, checks).take(machines, holders);
        checks.finish();
        LeftOut.report(machines, findings);
        if (!units.isEmpty()) {
            advise(units.getFirst());
        }
    }

    /** Reads the whole unit even if it yields no resource, so that all errors are reported together. */
    private void take(Unit unit) {
        var tracking = new Tracking(confs, checks, findings);
        var contenders = unit.nodes().keySet().stream()
                .map(node -> Contender.read(unit, node, tracking, findings)).toList();
        var where = unit.routers().getFirst().first().keyword();
        if (contenders.isEmpty()) {
            findings.refuse(where, "no node has all instances of sync group '" + unit.name() + "'");
            return;
        }
        var id = drafts.id(unit.name());
        var addresses = virtualAddresses.read(unit);
        var companions = new Companions(confs.machines(), drafts, findings);
        int begin = drafts.resources().size();
        var members = new ArrayList<>(companions.routing(unit));
        members.addAll(new NotifyScripts(confs, checks, drafts, findings).of(unit, contenders));
        companions.mail(unit).ifPresent(members::add);
        if (addresses.isEmpty() && members.isEmpty()) {
            findings.note(where, "'" + unit.name() + "' has no address and no script, so it is left out");
            return;
        }
        boolean isAlone = addresses.size() == 1 && members.isEmpty();
        int end = drafts.resources().size();
        members.addAll(0, addresses.stream().map(address -> virtualAddresses.addPrimitive(address,
                isAlone ? id : drafts.id("ip-" + address.first().ip()))).toList());
        Collections.rotate(drafts.resources().subList(begin, drafts.resources().size()), begin - end);
        if (!isAlone) {
            drafts.add(new Group(id, members, List.of(), List.of()));
        }
        addresses.forEach(address -> address.onNodes().values().forEach(one -> holders.put(one.ip(), id)));
        new Preferences(drafts, checks, contenders).place(id, members.getFirst());
    }

    /** The time is that of RFC 5798, section 6.1: three adverts, and a skew that falls with the priority. */
    private void advise(Unit unit) {
        var instances = unit.routers().getFirst().onNodes().values();
        var slowest = instances
                .stream().map(instance -> Durations.parse(findings.seconds(instance, "advert_int", "1s"))
                        .orElseThrow()
                        .multipliedBy(256L * findings.whole(instance, "down_timer_adverts", 3, 1, 100) + 256
                                - Contender.priority(instance, findings))
                        .dividedBy(256))
                .max(Duration::compareTo).orElseThrow();
        var time = Durations.text(Duration.ofMillis(Math.clamp(Math.round(slowest.toMillis() / 100.0) * 100,
                Timings.SHORTEST.toMillis(), Timings.LONGEST.toMillis())));
        findings.note("keepalived waits " + time + " for a silent node, and this cluster "
                + Durations.text(Timings.DEFAULT.failureDetection()) + " by default; to wait as long: "
                + "crm configure property failure-detection=" + time);
        findings.note(
                "the addresses have exclusivity=at-least-one: as under VRRP, a node that is cut off keeps "
                        + "them while another takes them");
        if (confs.machines().size() == 2) {
            findings.note(
                    "two machines are enough for this: the addresses fail over without an arbiter or a fence "
                            + "device, but the configuration cannot be changed while one machine is silent");
        }
    }
}
