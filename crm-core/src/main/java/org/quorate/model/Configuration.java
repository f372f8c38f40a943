package org.quorate.model;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;
import org.quorate.model.Resource.Derived;

/**
 * The configuration section of the CIB. The lists are in order of definition, and their order counts for
 * equality.
 *
 * @param properties cluster options; normally one set
 * @param fencing the levels of the fencing topology
 * @param extras the configuration's own attributes, and uninterpreted elements. These are whole sections such
 *     as {@code acls}, or the unknown children of a known section, wrapped in an element of its name
 * @param foundDetection the failure detection that the cluster has found for itself. No text, CIB or backup
 *     of a configuration has it; only a snapshot of the state does
 */
public record Configuration(List<NodeEntry> nodes, List<Resource> resources, List<Constraint> constraints,
        List<NvSet> properties, Defaults defaults, List<FencingLevel> fencing, Extras extras,
        Optional<Duration> foundDetection) {

    public static final Configuration EMPTY = new Configuration(List.of(), List.of(), List.of(), List.of(),
            List.of(), List.of());

    /** The defaults of resources and of operations. */
    public record Defaults(List<NvSet> resources, List<NvSet> operations) {

        public Defaults {
            resources = List.copyOf(resources);
            operations = List.copyOf(operations);
        }
    }

    public Configuration {
        nodes = List.copyOf(nodes);
        resources = IndexedList.of(resources);
        constraints = IndexedList.of(constraints);
        properties = List.copyOf(properties);
        fencing = List.copyOf(fencing);
    }

    public Configuration(List<NodeEntry> nodes, List<Resource> resources, List<Constraint> constraints,
            List<NvSet> properties, List<NvSet> rscDefaults, List<NvSet> opDefaults) {
        this(nodes, resources, constraints, properties, rscDefaults, opDefaults, List.of(), Extras.NONE);
    }

    public Configuration(List<NodeEntry> nodes, List<Resource> resources, List<Constraint> constraints,
            List<NvSet> properties, List<NvSet> rscDefaults, List<NvSet> opDefaults,
            List<FencingLevel> fencing, Extras extras) {
        this(nodes, resources, constraints, properties, new Defaults(rscDefaults, opDefaults), fencing,
                extras, Optional.empty());
    }

    public List<NvSet> rscDefaults() {
        return defaults.resources();
    }

    public List<NvSet> opDefaults() {
        return defaults.operations();
    }

    private ResourceIndex index() {
        return IndexedList.index(resources, () -> ResourceIndex.of(this));
    }

    public Optional<Resource> resource(ResourceId id) {
        return Optional.ofNullable(index().byId().get(id));
    }

    public Optional<Constraint> constraint(ResourceId id) {
        return constraintIndex().get(id);
    }

    /** The constraints that name a primitive, its group or its clone, in order of definition. */
    public List<Constraint> constraintsOn(ResourceId primitive) {
        return constraintIndex().naming(Stream.concat(Stream.of(primitive, primitive.resource()), Stream
                .concat(containerOf(primitive).stream(), cloneOf(primitive).stream()).map(Resource::id)));
    }

    private ConstraintIndex constraintIndex() {
        return IndexedList.index(constraints, () -> new ConstraintIndex(constraints));
    }

    public Optional<NodeEntry> node(NodeName name) {
        return nodes.stream().filter(n -> n.name().equals(name)).findFirst();
    }

    /**
     * The primitives in order of definition, with templates and references resolved. It includes members of
     * clones, but not members of bundles.
     */
    public List<Resource.Primitive> primitives() {
        return List.copyOf(index().primitives().values());
    }

    /** Like {@link #primitives}, but with one entry for each instance of a globally unique clone. */
    public List<Resource.Primitive> instances() {
        return List.copyOf(index().instances().values());
    }

    /** The members of all groups, clones and bundles. */
    public Set<ResourceId> contained() {
        return index().containers().keySet();
    }

    /** The group, clone or bundle that a resource is a member of. */
    public Optional<Resource> containerOf(ResourceId member) {
        return Optional.ofNullable(index().containers().get(member));
    }

    /** Finds a primitive or a clone instance by id. */
    public Optional<Resource.Primitive> primitive(ResourceId id) {
        var index = index();
        return Optional.ofNullable(index.primitives().getOrDefault(id, index.instances().get(id)));
    }

    /** The group that a primitive is a member of. */
    public Optional<Resource.Group> groupOf(ResourceId member) {
        return containerOf(member).filter(Resource.Group.class::isInstance).map(Resource.Group.class::cast);
    }

    /** The clone that contains the resource, directly or through a group. */
    public Optional<Resource.Clone> cloneOf(ResourceId member) {
        var container = containerOf(member);
        return container.filter(Resource.Group.class::isInstance).flatMap(group -> containerOf(group.id()))
                .or(() -> container).filter(Resource.Clone.class::isInstance)
                .map(Resource.Clone.class::cast);
    }

    /** The outermost container of a resource, or the resource itself if it has none. */
    public ResourceId topOf(ResourceId id) {
        return containerOf(id).map(container -> topOf(container.id())).orElse(id);
    }

    /**
     * The primitives of a resource in order, or their instances in a globally unique clone. For a primitive
     * or an unknown id it is that id.
     */
    public List<ResourceId> primitivesOf(ResourceId id) {
        var members = resource(id).map(Resource::members).orElse(List.of());
        return members.isEmpty()
                ? instancesOf(id)
                : members.stream().flatMap(member -> primitivesOf(member).stream()).toList();
    }

    /** The primitives that a constraint means by this id, which may be a tag or a template. */
    public List<ResourceId> primitivesNamedBy(ResourceId id) {
        return resource(id).map(resource -> switch (resource) {
            case Resource.Tag tag -> tag.objects().stream().filter(ResourceId::isValid).map(ResourceId::new)
                    .filter(object -> resource(object).isPresent() && !object.equals(id))
                    .flatMap(object -> primitivesOf(object).stream()).toList();
            case Resource.Template _ -> resources().stream()
                    .filter(other -> other instanceof Derived derived
                            && derived.template().equals(id))
                    .map(Resource::id).toList();
            case Resource.Primitive _,Derived _,Resource.Group _,Resource.Clone _,Resource.Bundle _ ->
                primitivesOf(id);
        }).orElse(List.of());
    }

    private List<ResourceId> instancesOf(ResourceId primitive) {
        int count = cloneOf(primitive).map(Instances::count).orElse(0);
        return count == 0 || primitive.isInstance()
                ? List.of(primitive)
                : IntStream.range(0, count).mapToObj(primitive::instance).toList();
    }

    /**
     * The value of a cluster option as written; empty when it is not set. Sets with rules do not count here.
     */
    public Optional<String> property(String name) {
        return NvSet.unconditional(properties, name);
    }

    public Configuration withNodes(List<NodeEntry> changed) {
        return new Configuration(changed, resources, constraints, properties, defaults, fencing, extras,
                foundDetection);
    }

    public Configuration withResources(List<Resource> changed) {
        return new Configuration(nodes, changed, constraints, properties, defaults, fencing, extras,
                foundDetection);
    }

    public Configuration withConstraints(List<Constraint> changed) {
        return new Configuration(nodes, resources, changed, properties, defaults, fencing, extras,
                foundDetection);
    }

    public Configuration withProperties(List<NvSet> changed) {
        return new Configuration(nodes, resources, constraints, changed, defaults, fencing, extras,
                foundDetection);
    }

    public Configuration withRscDefaults(List<NvSet> changed) {
        return new Configuration(nodes, resources, constraints, properties,
                new Defaults(changed, opDefaults()), fencing, extras, foundDetection);
    }

    public Configuration withOpDefaults(List<NvSet> changed) {
        return new Configuration(nodes, resources, constraints, properties,
                new Defaults(rscDefaults(), changed), fencing, extras, foundDetection);
    }

    public Configuration withFencing(List<FencingLevel> changed) {
        return new Configuration(nodes, resources, constraints, properties, defaults, changed, extras,
                foundDetection);
    }

    public Configuration withExtras(Extras changed) {
        return new Configuration(nodes, resources, constraints, properties, defaults, fencing, changed,
                foundDetection);
    }

    public Configuration withFoundDetection(Optional<Duration> changed) {
        return new Configuration(nodes, resources, constraints, properties, defaults, fencing, extras,
                changed);
    }
}
