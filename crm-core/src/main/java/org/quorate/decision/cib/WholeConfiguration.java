package org.quorate.decision.cib;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.decision.situation.Situation;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Constraint.Kind;
import org.quorate.model.Constraint.Order;
import org.quorate.model.Constraint.ResourceAction;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.Score;
import org.quorate.model.edit.Layouts;
import org.quorate.model.text.EnumWords;
import org.quorate.model.validation.Validation;
import org.quorate.rules.DefaultMonitors;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/**
 * Rewrites the configuration so that {@code policy} reads it as the daemon does. Defaults are filled in,
 * rules in attribute sets are evaluated, and unsupported features are removed.
 *
 * <p>Parameters are removed too, because the history says whether they changed. So are the nodes, because the
 * cluster has more than the configured ones.
 */
final class WholeConfiguration {

    /**
     * Options that are fixed for {@code policy}. The scheduler plans fencing, and writes shutdown locks as
     * locations.
     */
    private static final Map<String, String> FIXED_OPTIONS = Map.of("fencing-enabled", "false",
            "shutdown-lock",
            "false", "have-watchdog", "false", "enable-startup-probes", "true");
    /** Other names of the options in {@link #FIXED_OPTIONS}. */
    private static final List<String> ALIASES = List.of("stonith-enabled");
    private static final String MIGRATE = "allow-migrate";
    /** Meta-attributes that are handled outside {@code policy}, or that not every version supports. */
    private static final Set<String> HIDDEN_FROM_POLICY = Set.of("remote-node", MIGRATE, "requires",
            "provides",
            "isolation", "exclusivity", "grace", "on-lease-loss");

    private final Situation situation;
    private final Set<ResourceId> frozen;

    private WholeConfiguration(Situation situation, Set<ResourceId> frozen) {
        this.situation = situation;
        this.frozen = frozen;
    }

    /** @param frozen the resources to leave alone */
    static Configuration of(Situation situation, Set<ResourceId> frozen) {
        return new WholeConfiguration(situation, frozen).configuration();
    }

    private Configuration configuration() {
        var configured = Validation.withoutCycles(situation.configuration());
        return configured.withNodes(List.of())
                .withResources(configured.resources().stream().map(this::resource).toList())
                .withConstraints(withoutWeaker(configured.constraints()).stream()
                        .map(WholeConfiguration::withoutFencing).map(Layouts.REMOVED::in).toList())
                .withProperties(List.of(properties(configured))).withOpDefaults(List.of())
                .withRscDefaults(configured.rscDefaults().stream()
                        .map(set -> set.withValues(forPolicy(set.values()))).toList())
                .withFencing(List.of());
    }

    /** Of two orders between the same actions only the first would count, so this drops the weaker one. */
    private static List<Constraint> withoutWeaker(List<Constraint> constraints) {
        var mandatory = new HashSet<List<ResourceAction>>();
        for (var constraint : constraints) {
            if (constraint instanceof Order order && order.kind() == Kind.MANDATORY) {
                mandatory.add(List.of(order.first(), order.then()));
            }
        }
        return constraints.stream().filter(constraint -> !(constraint instanceof Order order
                && order.kind() != Kind.MANDATORY
                && mandatory.contains(List.of(order.first(), order.then())))).toList();
    }

    /**
     * Replaces loss-policy=fence with stop. If fencing is possible, the node is already offline in this CIB.
     */
    private static Constraint withoutFencing(Constraint constraint) {
        return constraint instanceof Constraint.Ticket ticket && ticket.lossPolicy().equalsIgnoreCase("fence")
                ? new Constraint.Ticket(ticket.id(), ticket.ticket(), ticket.subject(), "stop",
                        ticket.extras())
                : constraint;
    }

    private static NvSet properties(Configuration configured) {
        var names = new LinkedHashSet<String>();
        configured.properties().forEach(set -> names.addAll(set.values().keySet()));
        var values = new TreeMap<String, String>();
        names.forEach(name -> configured.property(name).ifPresent(value -> values.put(name, value)));
        values.keySet().removeAll(ALIASES);
        values.putAll(FIXED_OPTIONS);
        return NvSet.of(values);
    }

    private Resource resource(Resource resource) {
        return switch (resource) {
            case Resource.Primitive primitive -> primitive(primitive);
            case Resource.Derived derived -> situation.configuration().primitive(derived.id())
                    .<Resource>map(whole -> Resource.Derived.of(derived.template(), primitive(whole)))
                    .orElse(derived);
            case Resource.Group group ->
                new Resource.Group(group.id(), group.members(), List.of(), group.meta(),
                        group.extras());
            case Resource.Clone clone -> new Resource.Clone(clone.id(), clone.member(), clone.form(),
                    List.of(), clone.meta(), clone.extras());
            case Resource.Template(var definition) -> new Resource.Template(
                    definition.withParams(List.of()).withOperations(List.of()).withMeta(List.of()));
            case Resource.Bundle _,Resource.Tag _ -> resource;
        };
    }

    private Resource.Primitive primitive(Resource.Primitive written) {
        var whole = situation.configuration().primitive(written.id()).orElse(written);
        var isMultiplied = situation.configuration().cloneOf(written.id()).isPresent();
        var meta = isMultiplied ? own(whole) : effective(whole);
        var operations = new ArrayList<Operation>();
        whole.operations().stream().filter(operation -> !isForStopped(operation))
                .forEach(operation -> operations.add(operation(whole, operation)));
        DefaultMonitors.of(situation.configuration(), whole)
                .forEach(operation -> operations.add(operation(whole, operation)));
        return new Resource.Primitive(whole.id(), whole.agent(), List.of(), meta, operations,
                whole.utilization(), whole.extras());
    }

    /** Instances inherit the clone's meta-attributes, so no defaults are filled in. */
    private List<NvSet> own(Resource.Primitive primitive) {
        var sets = new ArrayList<NvSet>();
        if (frozen.stream().anyMatch(id -> id.resource().equals(primitive.id()))) {
            sets.add(new NvSet("", Score.INFINITY, List.of(), new TreeMap<>(Map.of("is-managed", "false"))));
        }
        primitive.meta()
                .forEach(set -> sets.add(new NvSet("", set.score(), set.rules(), forPolicy(set.values()))));
        return sets;
    }

    private List<NvSet> effective(Resource.Primitive primitive) {
        var all = situation.attributes().meta(primitive);
        var meta = forPolicy(all);
        if (all.containsKey(MIGRATE)
                && !runsOnATarget(primitive.id()) && !isCalledOff(primitive.id())) {
            meta.put(MIGRATE, all.get(MIGRATE));
        }
        situation.resource(primitive.id()).ifPresent(view -> {
            meta.put("multiple-active", EnumWords.word(view.options().recovery().multipleActive())
                    .replace('-', '_'));
            meta.put("resource-stickiness", view.options().stickiness().toString());
        });
        if (frozen.contains(primitive.id())) {
            meta.put("is-managed", "false");
        }
        return List.of(NvSet.of(meta));
    }

    /** A node that still counts as the target of a migration must not be a source: nobody waits for it. */
    private boolean runsOnATarget(ResourceId id) {
        var status = situation.state().resource(id);
        return status.owners().stream().anyMatch(owner -> owner.isArriving() && !owner.isLost()
                && status.on(owner.node()).activity().mayRun());
    }

    /**
     * Whether the source of a migrate_to in flight has been granted a start since. Only a stop ends that
     * grant, so the migration cannot go on.
     */
    private boolean isCalledOff(ResourceId id) {
        return situation.state().resource(id).owners().stream()
                .anyMatch(owner -> situation.inFlight().stream()
                        .anyMatch(action -> action.work() instanceof Run run && run.task() == Task.MIGRATE_TO
                                && run.resource().equals(id) && owner.is(run.node(), run.incarnation())
                                && owner.isGrantedAfter(action.id())));
    }

    private static SortedMap<String, String> forPolicy(SortedMap<String, String> meta) {
        var told = new TreeMap<>(meta);
        told.keySet().removeAll(HIDDEN_FROM_POLICY);
        return told;
    }

    private static boolean isForStopped(Operation operation) {
        return Role.parse(operation.attributes().getOrDefault("role", "Started"))
                .filter(role -> role == Role.STOPPED).isPresent();
    }

    /**
     * Replaces on-fail=fence. With fencing enabled, policy sees such a failure only if the node cannot be
     * fenced.
     */
    private Operation operation(Resource.Primitive primitive, Operation operation) {
        var attributes = new TreeMap<>(situation.attributes().attributes(primitive, operation));
        if (situation.options().fencing().enabled()
                && attributes.getOrDefault("on-fail", "").equalsIgnoreCase("fence")) {
            attributes.put("on-fail", operation.name().equals("stop") ? "block" : "restart");
        }
        return new Operation(operation.name(), attributes, NvSet.of(Map.of()));
    }
}
