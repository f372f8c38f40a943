package org.quorate.decision.plan;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.decision.actions.Draft;
import org.quorate.decision.actions.Drafts;
import org.quorate.decision.situation.Availability;
import org.quorate.decision.situation.NodeView;
import org.quorate.decision.situation.Observed;
import org.quorate.decision.situation.ResourceView;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.options.OptionCatalog;
import org.quorate.state.Attributes;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work.Run;

/** Finds the node attributes that decide a placement and are about to get their first value on a node. */
public final class FirstChecks {

    /** No value is expected later than this after the last commit, the node's join or the setter's start. */
    static final Duration LONGEST = Duration.ofSeconds(30);

    /** How long after a setter's start its value may still be on its way to the log. */
    static final Duration UNDER_WAY = Duration.ofSeconds(2);

    /**
     * A value that is expected.
     *
     * @param readers the resources that it places
     * @param isKnown whether the setter is known to set it
     * @param unbegun the setter's start, if nothing of the setter is under way yet; at most one
     * @param isLate whether the setter ran elsewhere before this node joined
     */
    record Expected(String attribute, NodeName node, ResourceId setter, Set<ResourceId> readers,
            boolean isKnown, List<Draft> unbegun, boolean isLate) {

        Reason reason() {
            return Reason.of(Reason.Kind.UNKNOWN_STATE, "node", node.value(), "resource", setter.value(),
                    "attribute", attribute, "limit", LONGEST.toSeconds() + " s");
        }
    }

    private final Situation situation;
    private final Drafts drafts;
    private final NodeView node;
    private final NodeStatus status;

    private FirstChecks(Situation situation, Drafts drafts, NodeView node, NodeStatus status) {
        this.situation = situation;
        this.drafts = drafts;
        this.node = node;
        this.status = status;
    }

    static List<Expected> expected(Situation situation, Drafts drafts) {
        var expected = new ArrayList<Expected>();
        var committed = lastCommit(situation.state());
        var readers = PlacingAttributes.readers(situation.configuration());
        for (var node : situation.nodes().values()) {
            var status = situation.state().nodes().get(node.name());
            if (status != null && node.availability() == Availability.AVAILABLE) {
                var checks = new FirstChecks(situation, drafts, node, status);
                if (checks.isWithin(LONGEST, committed) || checks.isWithin(LONGEST, status.since())) {
                    expected.addAll(checks.expected(readers));
                }
            }
        }
        return expected;
    }

    /** Whether the reason says that a resource waits for a first value. */
    public static boolean isReason(Reason reason) {
        return reason.kind() == Reason.Kind.UNKNOWN_STATE && reason.facts().containsKey("attribute");
    }

    static Instant lastCommit(ClusterState state) {
        return state.cib().history().isEmpty() ? Instant.EPOCH : state.cib().history().getLast().at();
    }

    private List<Expected> expected(SortedMap<String, Set<ResourceId>> ofRules) {
        var read = new TreeMap<>(ofRules);
        read.keySet().removeIf(this::isSet);
        boolean usesHealth = !OptionCatalog.property(situation.configuration(), "node-health-strategy")
                .equalsIgnoreCase("none");
        if (read.isEmpty() && !usesHealth) {
            return List.of();
        }
        var setters = new AttributeSetters(situation, node);
        setters.known().stream()
                .filter(name -> usesHealth && PlacingAttributes.isHealth(name) && !isSet(name))
                .forEach(name -> read.put(name, situation.resources().keySet()));
        var expected = new ArrayList<Expected>();
        read.forEach((name, readers) -> setters.of(name).stream()
                .filter(setter -> isComing(setter, name, setters.isKnown(name)))
                .forEach(setter -> expected.add(new Expected(name, node.name(), setter.id(), readers,
                        setters.isKnown(name), unbegun(setter), isLate(setter)))));
        return List.copyOf(expected);
    }

    private boolean isSet(String attribute) {
        return node.facts().attribute(attribute).isPresent();
    }

    /** Whether the setter is about to start here, or has just started and its value is not in force yet. */
    private boolean isComing(ResourceView setter, String attribute, boolean isKnown) {
        var here = setter.history().on(node.name());
        if (here.isEmpty() || !here.get().failures().isEmpty()
                || setter.options().targetRole() == Role.STOPPED) {
            return false;
        }
        var began = began(here.get());
        if (began.isEmpty()) {
            return planned(setter).anyMatch(draft -> draft.work() instanceof Run run
                    && (run.isProbe() || run.isStart()));
        }
        boolean isDampened = Attributes.newest(status.attributes()).containsKey(attribute);
        return (isKnown && isWithin(UNDER_WAY, began.get())) || (isWithin(LONGEST, began.get())
                && (isDampened || planned(setter).anyMatch(FirstChecks::isFirstMonitor)));
    }

    private static boolean isFirstMonitor(Draft draft) {
        return draft.work() instanceof Run run && run.isRecurring();
    }

    private Stream<Draft> planned(ResourceView setter) {
        return drafts.of(setter.id()).stream()
                .filter(draft -> draft.work() instanceof Run run && run.node().equals(node.name()));
    }

    private List<Draft> unbegun(ResourceView setter) {
        return planned(setter).anyMatch(draft -> draft.isCarried()
                || (draft.work() instanceof Run run && run.isProbe()))
                        ? List.of()
                        : planned(setter).filter(draft -> draft.work() instanceof Run run && run.isStart())
                                .toList();
    }

    private boolean isLate(ResourceView setter) {
        return setter.history().on().values().stream().flatMap(observed -> began(observed).stream())
                .anyMatch(began -> began.isBefore(status.since()));
    }

    /** When the resource started there, or was found running; empty if it does not run. */
    private static Optional<Instant> began(Observed observed) {
        var operations = observed.known().operations();
        return Optional.ofNullable(operations.getOrDefault("start_0", operations.get("monitor_0")))
                .filter(_ -> observed.isActive()).map(record -> record.at());
    }

    /** Times come from the clocks of several nodes, so one may lie in the future. */
    private boolean isWithin(Duration limit, Instant of) {
        return Duration.between(of, situation.now()).abs().compareTo(limit) < 0;
    }
}
