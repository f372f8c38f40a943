package org.quorate.crmsh.keepalived;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;
import org.quorate.model.AgentName;
import org.quorate.model.Extras;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;

/**
 * Creates the resources that call notify scripts. Each instance or sync group gets a template, a member of
 * its group that knows when the node is MASTER, and a clone that knows the node's state otherwise.
 */
record NotifyScripts(NodeConfs confs, TrackingChecks checks, ImportedObjects drafts,
        ImportProblems findings) {

    private static final AgentName NOTIFY = AgentName.ocf("quorate", "Notify");
    private static final List<String> CALLS = List.of("notify_master", "notify_backup", "notify_fault",
            "notify_stop", "notify_deleted", "notify");

    /** Returns the members for the unit's group. */
    List<ResourceId> of(Unit unit, List<Contender> contenders) {
        var members = new ArrayList<ResourceId>();
        unit.routers().forEach(
                router -> add(router.name(), unit.instances(router), contenders).ifPresent(members::add));
        add(unit.name(), unit.groups(), contenders).ifPresent(members::add);
        return members;
    }

    private Optional<ResourceId> add(String name, SequencedMap<NodeName, Statement> blocks,
            List<Contender> contenders) {
        if (blocks.entrySet().stream().allMatch(block -> calls(block.getKey(), block.getValue()).isEmpty())) {
            return Optional.empty();
        }
        var template = drafts.id(name + "-scripts");
        var onNodes = new LinkedHashMap<NodeName, Map<String, String>>();
        for (var contender : contenders) {
            var parameters = new TreeMap<>(Map.of("shared", template.value()));
            Stream.ofNullable(blocks.get(contender.node()))
                    .forEach(block -> describe(block, contender, parameters));
            onNodes.put(contender.node(), parameters);
        }
        drafts.add(new Resource.Template(
                new Resource.Primitive(template, NOTIFY, new PerNode(onNodes).sets(), List.of(), List.of())));
        drafts.cloned(derived(name + "-state", template, "1s"), onNodes.keySet());
        return Optional.of(derived(name + "-notify", template, "10s"));
    }

    private ResourceId derived(String name, ResourceId template, String interval) {
        var id = drafts.id(name);
        drafts.add(new Resource.Derived(id, template, List.of(), List.of(), ImportedObjects.monitor(interval),
                List.of(),
                Extras.NONE));
        return id;
    }

    private Map<String, String> calls(NodeName node, Statement block) {
        var machine = confs.of(node);
        var calls = new TreeMap<String, String>();
        for (var keyword : CALLS) {
            block.value(keyword).ifPresent(command -> {
                calls.put(keyword, ScriptCommands.of(command, findings));
                ScriptCommands.user(block.last(keyword).flatMap(line -> line.argument(1)), machine)
                        .ifPresent(user -> calls.put("user", user));
            });
        }
        machine.global("vrrp_notify_fifo").or(() -> machine.global("notify_fifo"))
                .flatMap(line -> line.argument(0))
                .ifPresent(path -> calls.put("fifo", path.text()));
        return calls;
    }

    private void describe(Statement block, Contender contender, Map<String, String> parameters) {
        boolean isGroup = block.is("vrrp_sync_group");
        parameters.putAll(calls(contender.node(), block));
        if (parameters.containsKey("notify_master") || parameters.containsKey("notify")) {
            findings.note("as under VRRP, nodes that cannot reach each other are all told MASTER; if a "
                    + "notify script mounts, starts or promotes data, make that data a resource of its own");
        }
        parameters.put("faults", attributes(contender, one -> one.weight() == 0, _ -> ""));
        if (parameters.containsKey("notify") || parameters.containsKey("fifo")) {
            parameters.put("kind", isGroup ? "GROUP" : "INSTANCE");
            parameters.put("name", block.name());
            parameters.put("priorities",
                    contender.node() + "=" + (isGroup ? 0 : Contender.priority(block, findings)));
            parameters.put("weights", attributes(contender,
                    one -> !isGroup && one.weight() != 0 && one.kind() != Tracked.Kind.FILE,
                    one -> "=" + one.weight()));
        }
        parameters.values().removeIf(String::isEmpty);
    }

    private String attributes(Contender contender, Predicate<Tracked> which,
            Function<Tracked, String> after) {
        return contender.tracked().stream().filter(which)
                .map(one -> (one.sense() == Tracked.Sense.REVERSE ? "!" : "")
                        + checks.of(one, contender.node()) + after.apply(one))
                .collect(Collectors.joining(" "));
    }
}
