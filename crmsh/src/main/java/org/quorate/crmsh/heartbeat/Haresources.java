package org.quorate.crmsh.heartbeat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.crmsh.imported.Imported;
import org.quorate.crmsh.imported.SavedText;
import org.quorate.crmsh.imported.Word;
import org.quorate.crmsh.lint.MachineFacts;
import org.quorate.language.AgentKnowledge;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Constraint.OrderedAction;
import org.quorate.model.Constraint.Preference;
import org.quorate.model.Constraint.ResourceAction;
import org.quorate.model.Constraint.ResourceRole;
import org.quorate.model.Expression;
import org.quorate.model.Extras;
import org.quorate.model.NodeEntry;
import org.quorate.model.NvSet;
import org.quorate.model.Problem;
import org.quorate.model.Resource;
import org.quorate.model.Resource.Clone;
import org.quorate.model.Resource.Group;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.Rule;
import org.quorate.model.Score;
import org.quorate.model.text.Suggestion;

/**
 * Imports {@code haresources}. Each line becomes a group that prefers the line's node, starts from left to
 * right and stops in reverse. A DRBD disk becomes a promotable clone. The group then starts on the promoted
 * node, after the promotion.
 */
public final class Haresources {

    private static final Score PREFERENCE = new Score(100);
    /** A stickiness above the node preference, so that a group does not move back. */
    private static final String STAYS = "1000";
    /** The score per reachable ping host. It outweighs the stickiness. */
    private static final int PING_POINTS = 10_000;
    private static final String PING_ATTRIBUTE = "pingd";
    private static final String RUNS_TWICE = "as in Heartbeat without stonith, both nodes run the resources "
            + "while they cannot reach each other; if one of them writes shared data, take out "
            + "exclusivity=at-least-one, and add a witness, a fence device or an arbiter";

    private final HaCf settings;
    private final Primitives primitives;
    private final List<Resource> resources = new ArrayList<>();
    private final List<Constraint> constraints = new ArrayList<>();
    /** Errors in lines and in single resources share this list, which keeps them in line order. */
    private final List<Problem> problems;
    private final Map<String, Word> seen = new TreeMap<>();
    private final Map<String, ResourceId> disks = new TreeMap<>();
    /** The resource or group of each line. */
    private final List<ResourceId> tops = new ArrayList<>();
    private final List<Word> killed = new ArrayList<>();
    private final LinkedHashMap<NodeName, NodeEntry> nodes = new LinkedHashMap<>();

    private Haresources(HaCf settings, AgentKnowledge agents, MachineFacts machine) {
        this.settings = settings;
        this.primitives = new Primitives(agents, machine);
        this.problems = primitives.problems();
        settings.nodes().forEach(this::add);
    }

    /**
     * Returns the configuration equivalent to the two files.
     *
     * @param haCf may be empty
     * @param agents the installed agents; if unknown, every script is assumed to exist
     */
    public static Imported read(SavedText haresources, SavedText haCf, AgentKnowledge agents,
            MachineFacts machine) {
        var settings = HaCf.read(haCf);
        var reader = new Haresources(settings, agents, machine);
        var lines = Lines.of(haresources);
        lines.forEach(reader::line);
        reader.ping();
        var problems = new ArrayList<>(reader.problems);
        if (reader.resources.isEmpty() && problems.isEmpty()) {
            problems.add(new Problem(haresources.name(), "no resource is defined in it; a line is: NODE "
                    + "RESOURCE ..., such as: n1 192.0.2.10/24/eth0 nginx"));
        }
        problems.addAll(settings.problems());
        var leftOut = new ArrayList<>(reader.primitives.leftOut());
        leftOut.addAll(settings.leftOut());
        var data = lines.stream().flatMap(words -> words.stream().skip(1)).map(ResourceItem::of)
                .filter(ScriptAgents::mayKeepData).map(ResourceItem::script).distinct().toList();
        boolean isShared = reader.tookOverWithoutProof() && data.isEmpty();
        if (isShared) {
            reader.tops.forEach(top -> reader.setMeta(top, "exclusivity", "at-least-one"));
            leftOut.add(lines.getFirst().getFirst().problem(RUNS_TWICE));
        } else if (!reader.killed.isEmpty()) {
            leftOut.add(reader.killed.getFirst().problem("as in Heartbeat without stonith, "
                    + reader.killed.stream().map(Word::text).distinct().collect(Collectors.joining(", "))
                    + " will be taken over without fencing, once the lost node has killed the processes; "
                    + "if killing may not be enough, add a fence device and leave out "
                    + "isolation=kill"));
        }
        var configuration = Configuration.EMPTY.withNodes(List.copyOf(reader.nodes.values()))
                .withResources(reader.resources).withConstraints(reader.constraints);
        var notes = configuration.nodes().size() == 2 && !isShared
                ? List.of(new Problem("", reader.noteOnTwoMachines(data)))
                : List.<Problem>of();
        return new Imported(configuration, notes, leftOut, problems);
    }

    /** Two nodes without stonith did. That is kept only if all entries are known to keep no data. */
    private boolean tookOverWithoutProof() {
        return settings.nodes().size() == 2 && settings.fencing() == HaCf.Fencing.NONE && !tops.isEmpty();
    }

    /** @param data the scripts that may keep data */
    private String noteOnTwoMachines(List<String> data) {
        return "two machines: these resources fail over only with a fence device or an arbiter"
                + (tookOverWithoutProof() && disks.isEmpty()
                        ? ", because " + String.join(", ", data) + " may keep data; if a line keeps none, "
                                + "let both nodes run it while they are apart: crm resource meta "
                                + (tops.size() == 1 ? tops.getFirst() : "GROUP")
                                + " set exclusivity at-least-one"
                        : "; an address without data needs neither if it has exclusivity=at-least-one");
    }

    private void add(NodeName node) {
        nodes.putIfAbsent(node, new NodeEntry(node, NvSet.of(Map.of()), List.of(), Extras.NONE));
    }

    private void line(List<Word> words) {
        var first = words.getFirst();
        var items = words.stream().skip(1).map(ResourceItem::of).toList();
        if (HaCf.DIRECTIVES.contains(first.text()) && !first.text().equals("node")) {
            problems.add(first.problem("'" + first.text() + "' is a directive of ha.cf, which is the second "
                    + "file: crm import haresources HARESOURCES HA.CF"));
            return;
        }
        var node = node(first, items);
        int before = problems.size();
        items.forEach(this::refuseDuplicate);
        if (node.isPresent() && before == problems.size()) {
            define(node.get(), items);
        }
    }

    private Optional<NodeName> node(Word word, List<ResourceItem> items) {
        if (!NodeName.isValid(word.text()) || ResourceItem.of(word).isAddress()) {
            problems.add(word.problem("a line must begin with a node name, and '" + word.text()
                    + "' is not one"));
            return Optional.empty();
        }
        if (items.isEmpty()) {
            problems.add(word.problem("'" + word.text() + "' has no resource: a line is NODE RESOURCE ..."));
            return Optional.empty();
        }
        var node = new NodeName(word.text());
        if (!settings.nodes().isEmpty() && !settings.nodes().contains(node)) {
            problems.add(word.problem("ha.cf names no node '" + node + "'"
                    + Suggestion.hint(word.text(),
                            settings.nodes().stream().map(NodeName::value).toList())));
            return Optional.empty();
        }
        add(node);
        return Optional.of(node);
    }

    /**
     * Refuses a duplicate entry. Two groups may share an init script, but not an address or a file system
     * with identical arguments.
     */
    private void refuseDuplicate(ResourceItem item) {
        if (item.arguments().isEmpty() || item.isDisk()) {
            return;
        }
        var before = seen.putIfAbsent(item.script() + item.arguments(), item.word());
        if (before != null) {
            problems.add(item.word().problem("'" + item.word().text() + "' is on line " + before.line()
                    + " already; one resource runs in one place"));
        }
    }

    /**
     * Heartbeat without stonith took over at once. To match that, killing is declared sufficient isolation
     * for scripts. A file system still waits for fencing.
     */
    private Primitive asWithoutFencing(ResourceItem item, Primitive primitive) {
        if (settings.fencing() == HaCf.Fencing.DEVICES || primitive.agent().isOcf()) {
            return primitive;
        }
        killed.add(item.word());
        return primitive.withMeta(List.of(NvSet.of(Map.of("isolation", "kill"))));
    }

    private void define(NodeName node, List<ResourceItem> items) {
        var clones = items.stream().filter(ResourceItem::isDisk).flatMap(item -> disk(item).stream())
                .toList();
        var members = new ArrayList<ResourceId>();
        for (var item : items) {
            if (!item.isDisk()) {
                primitives.make(item).map(made -> asWithoutFencing(item, made)).ifPresent(primitive -> {
                    resources.add(primitive);
                    members.add(primitive.id());
                });
            }
        }
        if (members.isEmpty()) {
            clones.forEach(clone -> constraints.add(location(clone, node,
                    Extras.NONE.with("role", Role.PROMOTED.word()))));
            return;
        }
        var top = members.size() == 1 ? members.getFirst() : group(members);
        tops.add(top);
        setMeta(top, "resource-stickiness", settings.failback() == HaCf.Failback.STAYS ? STAYS : "0");
        constraints.add(location(top, node, Extras.NONE));
        clones.forEach(clone -> follow(top, clone));
    }

    private ResourceId group(List<ResourceId> members) {
        var id = primitives.freeId("g_" + members.getFirst());
        resources.add(new Group(id, members, List.of(), List.of()));
        return id;
    }

    private void setMeta(ResourceId top, String name, String value) {
        resources.replaceAll(resource -> resource.id().equals(top)
                ? resource.withMeta(List.of(resource.meta().stream().findFirst()
                        .orElse(NvSet.of(Map.of())).with(name, value)))
                : resource);
    }

    private Constraint location(ResourceId resource, NodeName node, Extras extras) {
        return new Constraint.Location(primitives.freeId(resource + "-prefers-" + node), resource,
                new Preference.OfNode(node, PREFERENCE), extras);
    }

    private Optional<ResourceId> disk(ResourceItem item) {
        if (item.arguments().size() != 1 || item.arguments().getFirst().isEmpty()) {
            problems.add(item.word().problem("'" + item.word().text()
                    + "' does not name a single DRBD resource: drbddisk::NAME, and NAME as in /etc/drbd.d"));
            return Optional.empty();
        }
        return Optional.of(disks.computeIfAbsent(item.arguments().getFirst(), name -> {
            var disk = primitives.disk(name);
            primitives.leftOut()
                    .add(item.word().problem("DRBD resource '" + name + "' is promoted elsewhere only after"
                            + " its node was fenced; add a fence device or a watchdog before you load this"));
            var clone = primitives.freeId(disk.id() + "-clone");
            resources.add(disk);
            resources.add(new Clone(clone, disk.id(), Clone.Form.CLONE, List.of(),
                    List.of(NvSet.of(Map.of("promotable", "true", "promoted-max", "1", "clone-max", "2",
                            "notify", "true"))),
                    Extras.NONE));
            return clone;
        }));
    }

    private void follow(ResourceId top, ResourceId clone) {
        constraints.add(new Constraint.Colocation(primitives.freeId(top + "-with-" + clone), Score.INFINITY,
                new ResourceRole(top, Role.STARTED), new ResourceRole(clone, Role.PROMOTED)));
        constraints.add(new Constraint.Order(primitives.freeId(top + "-after-" + clone),
                Constraint.Kind.MANDATORY, new ResourceAction(clone, OrderedAction.PROMOTE),
                new ResourceAction(top, OrderedAction.START), Constraint.Symmetry.SYMMETRICAL));
    }

    /** Replaces ipfail: a group moves to a node that reaches more ping hosts, and stays on a tie. */
    private void ping() {
        if (settings.pinged().isEmpty()) {
            return;
        }
        var preferring = constraints.stream().filter(Constraint.Location.class::isInstance)
                .map(Constraint.Location.class::cast).toList();
        var ping = primitives.ping(settings.pinged(), PING_POINTS);
        resources.add(ping);
        resources.add(new Clone(primitives.freeId(ping.id() + "-clone"), ping.id(), Clone.Form.CLONE,
                List.of(), List.of(), Extras.NONE));
        for (var one : preferring) {
            var rule = new Rule("", Score.ZERO, PING_ATTRIBUTE, new Expression.Defined(PING_ATTRIBUTE));
            constraints.add(new Constraint.Location(primitives.freeId(one.resource() + "-with-network"),
                    one.resource(), new Preference.ByRules(List.of(rule)), one.extras()));
        }
    }
}
