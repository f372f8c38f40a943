package org.quorate.policy.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.cib.Element;
import org.quorate.policy.cluster.Agent;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.HistoryEntry;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.Recorded;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.policy.cluster.Task;

/**
 * Puts the histories of several nodes into the order in which they are evaluated.
 *
 * <p>Failures are evaluated in the order of the status section. Once a node must be fenced for one resource,
 * later failures on it are ignored.
 *
 * <p>Most histories only say that a resource does not run on a node. They do not affect other resources, so
 * they are evaluated resource by resource. A big cluster has resources times nodes of them. Node by node,
 * each resource would drop out of the processor's cache between two of its histories.
 */
final class HistoryOrder {

    /**
     * @param number its position in the status section
     * @param about the configured resource of that name, looked up before the histories are evaluated
     */
    record NodeHistory(int number, Recorded recorded, Element xml, @Nullable ScheduledResource about) {

        String name() {
            return recorded.name();
        }

        Node node() {
            return recorded.node();
        }
    }

    /** The histories of one resource, or of all members of one group or clone. */
    private static final class Family {

        private final List<NodeHistory> members;
        private boolean isPlain = true;

        Family(int nodes) {
            members = new ArrayList<>(nodes);
        }
    }

    /**
     * A resolved name of the status section. It is looked up once and reused for all nodes.
     *
     * @param place its index among the names
     * @param isAlone whether it depends on no other resource
     */
    private record ResolvedName(int place, String name, @Nullable ScheduledResource about, Agent agent,
            Family family,
            boolean isAlone) {}

    private static final String REMOVED = "";

    private final InstanceFinder finder;
    private final int nodes;
    private final Map<String, Family> families = new LinkedHashMap<>();
    private final Map<String, ResolvedName> byName = new HashMap<>();
    private final List<ResolvedName> resolvedNames = new ArrayList<>();
    /** Equal agents share one object, because it is compared with every history. */
    private final Map<Agent, Agent> agents = new HashMap<>();
    private int next;
    private int count;

    /** @param nodes the number of nodes with histories, to size the lists */
    HistoryOrder(InstanceFinder finder, int nodes) {
        this.finder = finder;
        this.nodes = nodes;
    }

    /** @param isLock whether to keep a history without operations, which may hold a shutdown lock */
    void add(Node node, Element entry, boolean isLock) {
        var meaning = resolve(entry);
        var recorded = new Recorded(node, meaning.name, meaning.agent.named(entry),
                RecordReader.entries(node, entry));
        if (isLock || !recorded.entries().isEmpty()) {
            var family = meaning.family;
            family.members.add(new NodeHistory(count++, recorded, entry, meaning.about));
            family.isPlain = family.isPlain && meaning.isAlone && isPlain(recorded);
        }
    }

    /** Nodes usually list the same resources in the same order, so the next known name is tried first. */
    private ResolvedName resolve(Element entry) {
        var name = entry.id();
        var meaning = next < resolvedNames.size() ? resolvedNames.get(next) : null;
        if (meaning == null || !meaning.name.equals(name)) {
            meaning = byName.get(name);
            if (meaning == null) {
                meaning = lookUp(name, entry);
                byName.put(name, meaning);
                resolvedNames.add(meaning);
            }
        }
        next = meaning.place + 1;
        return meaning;
    }

    private ResolvedName lookUp(String name, Element entry) {
        var about = finder.configured(name).orElse(null);
        var agent = about instanceof Primitive primitive ? primitive.agent() : Agent.of(entry);
        var family = families.computeIfAbsent(about == null ? REMOVED : about.top().id(),
                _ -> new Family(nodes));
        return new ResolvedName(resolvedNames.size(), name, about,
                agents.computeIfAbsent(agent, same -> same),
                family,
                isAlone(about));
    }

    void forEach(Consumer<NodeHistory> action) {
        families.values().stream().filter(family -> !family.isPlain)
                .flatMap(family -> family.members.stream())
                .sorted(Comparator.comparingInt(NodeHistory::number)).forEach(action);
        for (var family : families.values()) {
            if (family.isPlain) {
                family.members.forEach(action);
            }
        }
    }

    /**
     * Whether the resource is independent. Clone instances depend on each other, and a contained resource
     * depends on its container or bundle.
     */
    private static boolean isAlone(@Nullable ScheduledResource about) {
        return about instanceof Primitive resource && !resource.is(Flag.REMOTE_CONNECTION)
                && resource.container().isEmpty() && resource.contained().isEmpty()
                && !(resource.top() instanceof Clone) && resource.top().parent().isEmpty();
    }

    /** Whether the history shows no failure, and no activity on an offline node. */
    private static boolean isPlain(Recorded recorded) {
        for (var entry : recorded.entries()) {
            if (!isPlain(entry)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isPlain(HistoryEntry entry) {
        return ResourceHistory.isAbsent(entry) || switch (entry.task()) {
            case Task.MONITOR, Task.START, Task.STOP -> entry.status() == ExecutionStatus.DONE
                    && entry.exit() == Exit.OK && entry.node().is(Node.Flag.ONLINE);
            default -> false;
        };
    }
}
