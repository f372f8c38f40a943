package org.quorate.simulation.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.AgentName;
import org.quorate.model.Claim;
import org.quorate.model.Constraint;
import org.quorate.model.Extras;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.Score;
import org.quorate.model.edit.ConfigurationEdit;

/**
 * The configuration of a simulated cluster. Resources named {@code ip...} and fence devices
 * ({@code fence...}) may run on several machines.
 */
public enum SimulatedCib {

    ONE, ORDERED, GROUP, WITH_SHARED_ADDRESS,
    /** {@code db} runs everywhere, and is promoted on one machine. */
    PROMOTABLE,
    /** Like {@link #PROMOTABLE}, plus a group that is colocated with the promoted instance. */
    WITH_PROMOTED,
    /** {@code db} migrates live, and {@code web} is colocated with it. */
    MIGRATING,
    /** {@code db} is a globally unique clone with two instances, of which one is promoted. */
    INSTANCES;

    /** The basic configurations, which have no promotable clone. */
    public static final List<SimulatedCib> PLAIN = List.of(values()).subList(0, 4);
    static final List<SimulatedCib> PROMOTABLES = List.of(PROMOTABLE, WITH_PROMOTED);

    /** The operation key of the promoted role's monitor. */
    public static final String MONITOR_OF_PROMOTED = "monitor_1000";
    public static final ResourceId DB = new ResourceId("db");
    private static final ResourceId CLONE = new ResourceId("db-clone");
    private static final Map<SimulatedCib, List<ResourceId>> SERVICES = Map.of( //
            ORDERED, List.of(DB, id("web")), MIGRATING, List.of(DB, id("web")), //
            GROUP, List.of(DB, id("fs"), id("web")), WITH_PROMOTED, List.of(DB, id("fs"), id("web")), //
            WITH_SHARED_ADDRESS, List.of(DB, id("ip")), INSTANCES, List.of(id("db:0"), id("db:1")));
    private static final AgentName DUMMY = AgentName.parse("ocf:pacemaker:Dummy").orElseThrow();

    List<ConfigurationEdit> edits() {
        var edits = new ArrayList<ConfigurationEdit>();
        switch (this) {
            case ONE -> edits.add(primitive("db"));
            case ORDERED -> edits.addAll(ordered(Map.of()));
            case MIGRATING -> edits.addAll(ordered(Map.of("allow-migrate", "true")));
            case GROUP -> {
                edits.add(primitive("db"));
                edits.add(primitive("fs"));
                edits.add(primitive("web"));
                edits.add(new ConfigurationEdit.PutResource(new Resource.Group(id("g"),
                        List.of(id("fs"), id("web")), List.of(), List.of())));
            }
            case WITH_SHARED_ADDRESS -> {
                edits.add(primitive("db"));
                edits.add(primitive("ip", Map.of("exclusivity", "at-least-one")));
            }
            case PROMOTABLE -> {
                edits.addAll(promotable(Map.of("promotable", "true")));
                edits.add(preferFirstNodeForPromotion());
            }
            case INSTANCES -> {
                edits.addAll(promotable(Map.of("promotable", "true", "globally-unique", "true", "clone-max",
                        "2")));
                edits.add(preferFirstNodeForPromotion());
            }
            case WITH_PROMOTED -> {
                edits.addAll(promotable(Map.of("promotable", "true", "notify", "true")));
                edits.add(primitive("fs"));
                edits.add(primitive("web"));
                edits.add(new ConfigurationEdit.PutResource(new Resource.Group(id("g"),
                        List.of(id("fs"), id("web")), List.of(), List.of())));
                edits.add(new ConfigurationEdit.PutConstraint(new Constraint.Colocation(id("together"),
                        Score.INFINITY, in("g"), new Constraint.ResourceRole(CLONE, Role.PROMOTED))));
                edits.add(new ConfigurationEdit.PutConstraint(new Constraint.Order(id("first"),
                        Constraint.Kind.MANDATORY,
                        new Constraint.ResourceAction(CLONE, Constraint.OrderedAction.PROMOTE),
                        start("g"), Constraint.Symmetry.SYMMETRICAL)));
            }
        }
        return edits;
    }

    private static ConfigurationEdit preferFirstNodeForPromotion() {
        return new ConfigurationEdit.PutConstraint(new Constraint.Location(id("rather"), CLONE,
                new Constraint.Preference.OfNode(new NodeName("n1"), new Score(50)),
                Extras.NONE.with("role", "Promoted")));
    }

    /** {@code web} runs where {@code db} does, and starts after it. */
    private static List<ConfigurationEdit> ordered(Map<String, String> meta) {
        return List.of(primitive("db", meta), primitive("web"),
                new ConfigurationEdit.PutConstraint(new Constraint.Colocation(id("together"),
                        Score.INFINITY, in("web"), in("db"))),
                new ConfigurationEdit.PutConstraint(new Constraint.Order(id("first"),
                        Constraint.Kind.MANDATORY, start("db"), start("web"),
                        Constraint.Symmetry.SYMMETRICAL)));
    }

    /** The action that makes a machine the resource's owner. */
    public Claim claim(ResourceId resource) {
        if (resource.value().startsWith("ip") || resource.value().startsWith("fence")) {
            return Claim.NOTHING;
        }
        return PROMOTABLES.contains(this) && resource.equals(DB) ? Claim.PROMOTE : Claim.START;
    }

    /** The resources that agents run, without fence devices. */
    public List<ResourceId> services() {
        return SERVICES.getOrDefault(this, List.of(DB));
    }

    /** The resources that must run together with this one, and itself. */
    public List<ResourceId> family(ResourceId resource) {
        return switch (this) {
            case ORDERED, MIGRATING, WITH_PROMOTED ->
                services().contains(resource) ? services() : List.of(resource);
            case GROUP -> services().indexOf(resource) > 0 ? services().subList(1, 3) : List.of(resource);
            case ONE, WITH_SHARED_ADDRESS, PROMOTABLE, INSTANCES -> List.of(resource);
        };
    }

    /** Whether a pause removes an address of the resource, which its start must bring back. */
    public static boolean hasAddress(ResourceId resource) {
        return resource.value().equals("web");
    }

    /** Whether the resource is promotable. */
    public boolean hasRoles(ResourceId resource) {
        return resource.resource().equals(DB) && (PROMOTABLES.contains(this) || this == INSTANCES);
    }

    /** Creates the promotable clone. The monitor of each role has a different interval. */
    private static List<ConfigurationEdit> promotable(Map<String, String> meta) {
        var operations = new ArrayList<>(operations());
        operations.removeLast();
        operations.add(operation("promote", "0", "1500ms"));
        operations.add(operation("demote", "0", "1500ms"));
        operations.add(operation("notify", "0", "700ms"));
        operations.add(monitor("1s", "Promoted"));
        operations.add(monitor("1100ms", "Unpromoted"));
        return List.of(
                new ConfigurationEdit.PutResource(
                        new Resource.Primitive(DB, DUMMY, List.of(), List.of(), operations)),
                new ConfigurationEdit.PutResource(new Resource.Clone(CLONE, DB, Resource.Clone.Form.CLONE,
                        List.of(), List.of(NvSet.of(meta)), Extras.NONE)));
    }

    private static Operation monitor(String interval, String role) {
        return new Operation("monitor",
                new TreeMap<>(Map.of("interval", interval, "timeout", "800ms", "role", role)),
                NvSet.of(Map.of()));
    }

    private static ResourceId id(String name) {
        return new ResourceId(name);
    }

    private static Constraint.ResourceRole in(String name) {
        return new Constraint.ResourceRole(id(name), Role.STARTED);
    }

    private static Constraint.ResourceAction start(String name) {
        return new Constraint.ResourceAction(id(name), Constraint.OrderedAction.START);
    }

    private static ConfigurationEdit primitive(String name) {
        return primitive(name, Map.of());
    }

    private static ConfigurationEdit primitive(String name, Map<String, String> meta) {
        return new ConfigurationEdit.PutResource(new Resource.Primitive(id(name), DUMMY, List.of(),
                meta.isEmpty() ? List.of() : List.of(NvSet.of(meta)),
                operations()));
    }

    /** Uses short timeouts, because a simulated run is short. */
    static List<Operation> operations() {
        return List.of(operation("start", "0", "1500ms"), operation("stop", "0", "1500ms"),
                operation("migrate_to", "0", "1500ms"), operation("migrate_from", "0", "1500ms"),
                operation("monitor", "0", "700ms"), operation("monitor", "1s", "800ms"));
    }

    private static Operation operation(String name, String interval, String timeout) {
        return new Operation(name, new TreeMap<>(Map.of("interval", interval, "timeout", timeout)),
                NvSet.of(Map.of()));
    }
}
