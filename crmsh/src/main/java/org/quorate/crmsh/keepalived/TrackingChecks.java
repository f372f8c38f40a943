package org.quorate.crmsh.keepalived;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.agent.check.CheckSettings;
import org.quorate.crmsh.imported.Word;
import org.quorate.crmsh.keepalived.Tracked.Kind;
import org.quorate.crmsh.keepalived.Tracked.Sense;
import org.quorate.crmsh.lint.MachineFacts;
import org.quorate.membership.NodeName;
import org.quorate.model.AgentName;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Durations;
import org.quorate.model.text.IpAddress;

/**
 * Creates one cloned check for each tracked object, however many routers track it. It runs on the nodes that
 * track the object, each with its own definition.
 */
final class TrackingChecks {

    /** The monitor interval for objects that keepalived watches through kernel events. */
    private static final String EVENT_INTERVAL = "200ms";
    private static final Duration SHORTEST = Duration.ofMillis(100);

    private final NodeConfs confs;
    private final MachineFacts files;
    private final ImportedObjects drafts;
    private final ImportProblems findings;
    /** The checks that were asked for, keyed by kind, name and, for files, weight. */
    private final Map<String, Wanted> wanted = new LinkedHashMap<>();

    /** @param uses how each node tracks it */
    private record Wanted(ResourceId id, Tracked first, SequencedMap<NodeName, List<Tracked>> uses) {}

    TrackingChecks(NodeConfs confs, MachineFacts files, ImportedObjects drafts, ImportProblems findings) {
        this.confs = confs;
        this.files = files;
        this.drafts = drafts;
        this.findings = findings;
    }

    /** The check for an object that the node tracks. Its node attribute has the same name. */
    ResourceId of(Tracked tracked, NodeName node) {
        boolean isScore = tracked.kind() == Kind.FILE && tracked.weight() != 0;
        var check = wanted.computeIfAbsent(
                tracked.kind() + " " + tracked.name()
                        + (isScore ? " " + tracked.weight() + tracked.sense() : ""),
                _ -> new Wanted(drafts.id((tracked.kind() == Kind.INTERFACE ? "link-" : "") + tracked.name()),
                        tracked,
                        new LinkedHashMap<>()));
        check.uses().computeIfAbsent(node, _ -> new ArrayList<>()).add(tracked);
        return check.id();
    }

    /** The check for a named definition. An undefined name is reported and gives an empty result. */
    Optional<ResourceId> named(Kind kind, Word name, Collection<NodeName> nodes) {
        if (nodes.stream().anyMatch(node -> confs.of(node).named(kind.definition(), name.text()).isEmpty())) {
            findings.refuse(name, "there is no " + kind.definition() + " '" + name + "'");
            return Optional.empty();
        }
        return nodes.stream().map(node -> of(new Tracked(kind, name, 0, Sense.PLAIN), node)).toList().stream()
                .findFirst();
    }

    /** Whether it is a script that stops keepalived on that node. */
    boolean stopsKeepalived(Tracked tracked, NodeName node) {
        return tracked.kind() == Kind.SCRIPT && script(tracked, node).stopsKeepalived();
    }

    /** Creates the resources. Call it when every check was asked for. */
    void finish() {
        var neighbours = new LinkedHashMap<NodeName, Map<String, String>>();
        for (var check : wanted.values()) {
            if (check.first().kind() == Kind.BFD) {
                check.uses().keySet()
                        .forEach(node -> addNeighbour(check.id(), definition(check.first(), node),
                                neighbours.computeIfAbsent(node, _ -> new TreeMap<>())));
            } else {
                drafts.primitive(check.id(), CheckSettings.AGENT, PerNode.of(check.uses(), this::parameters),
                        check.first().kind() == Kind.SCRIPT ? interval(check) : EVENT_INTERVAL);
                drafts.cloned(check.id(), check.uses().keySet());
            }
        }
        if (!neighbours.isEmpty()) {
            drafts.cloned(drafts.primitive(drafts.id("bfd"), AgentName.ocf("quorate", "Bfd"),
                    new PerNode(neighbours),
                    "500ms"), neighbours.keySet());
        }
    }

    /** One BFD resource serves all neighbours of a node, with the timers of the first. */
    private void addNeighbour(ResourceId attribute, Statement block, Map<String, String> parameters) {
        var address = block.value("neighbor_ip").map(Word::text).orElse("");
        IpAddress.problem(address).ifPresent(why -> findings.refuse(block.keyword(), "neighbor_ip: " + why));
        parameters.merge("neighbors", attribute + "=" + address, (some, more) -> some + " " + more);
        Stream.of("min_rx", "min_tx", "multiplier").filter(block::has).forEach(
                name -> parameters.putIfAbsent(name,
                        Integer.toString(findings.whole(block, name, 10, 1, 60_000))));
    }

    private Map<String, String> parameters(NodeName node, List<Tracked> uses) {
        var tracked = uses.getFirst();
        var parameters = new TreeMap<String, String>();
        switch (tracked.kind()) {
            case INTERFACE -> parameters.putAll(Map.of("kind", "interface", "target", tracked.name().text()));
            case SCRIPT -> parameters.putAll(script(tracked, node)
                    .parameters(uses.stream().allMatch(Tracked::isAsIgnoredWhileFailing), findings));
            case PROCESS -> process(definition(tracked, node), parameters);
            case FILE -> file(definition(tracked, node), tracked, parameters);
            case BFD -> throw new IllegalStateException("a neighbour is no check");
        }
        return parameters;
    }

    private Statement definition(Tracked tracked, NodeName node) {
        return confs.of(node).named(tracked.kind().definition(), tracked.name().text()).orElseThrow();
    }

    private ScriptCheck script(Tracked tracked, NodeName node) {
        return new ScriptCheck(definition(tracked, node), confs.of(node), files);
    }

    /** A resource has one interval, so the nodes share the shortest. */
    private String interval(Wanted check) {
        var scripts = check.uses().keySet().stream().map(node -> script(check.first(), node)).toList();
        var shortest = scripts.stream().map(script -> script.interval(findings)).min(Duration::compareTo)
                .filter(least -> least.compareTo(SHORTEST) > 0).orElse(SHORTEST);
        scripts.stream().filter(script -> !script.interval(findings).equals(shortest))
                .forEach(script -> findings.leaveOut(script.definition().keyword(), "'" + check.first().name()
                        + "' runs every " + Durations.text(shortest) + " on all nodes, not every "
                        + Durations.text(script.interval(findings))));
        return Durations.text(shortest);
    }

    private void process(Statement definition, Map<String, String> parameters) {
        var command = definition.last("process").map(Statement::arguments).orElse(List.of());
        if (command.isEmpty()) {
            findings.refuse(definition.keyword(), "'" + definition.argument(0).orElse(definition.keyword())
                    + "' names no process");
            return;
        }
        if (command.getFirst().text().matches("(.*/)?keepalived")) {
            parameters.putAll(ScriptCheck.passing(command.getFirst(), definition, findings));
            return;
        }
        if (command.size() > 1) {
            findings.leaveOut(command.get(1),
                    "the arguments of the process are left out: every process that runs "
                            + command.getFirst()
                            + " counts; use kind=script with pgrep -f to tell them apart");
        }
        parameters.putAll(Map.of("kind", "process", "target", command.getFirst().text()));
        int least = findings.whole(definition, "quorum", 1, 1, 100_000);
        if (least != 1) {
            parameters.put("least", Integer.toString(least));
        }
        definition.last("quorum_max").ifPresent(line -> findings.leaveOut(line.keyword(),
                "'quorum_max' is left out: a check supports only a minimum; use kind=script"));
    }

    private void file(Statement definition, Tracked tracked, Map<String, String> parameters) {
        var path = definition.value("file").map(Word::text).orElse("");
        if (path.isEmpty()) {
            findings.refuse(definition.keyword(), "'" + tracked.name() + "' names no file");
        }
        parameters.putAll(Map.of("kind", "file", "target", path));
        if (tracked.weight() != 0) {
            parameters.put("weight", Integer
                    .toString(tracked.sense() == Sense.REVERSE ? -tracked.weight() : tracked.weight()));
        }
        definition.last("init_file").ifPresent(line -> findings.leaveOut(line.keyword(),
                "'init_file' is left out: a file that is not there counts as 0"));
    }
}
