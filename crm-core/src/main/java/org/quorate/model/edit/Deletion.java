package org.quorate.model.edit;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.FencingLevel;
import org.quorate.model.OpaqueElement;
import org.quorate.model.Problem;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.ResourceSet;
import org.quorate.model.Role;
import org.quorate.model.text.Suggestion;

/** Deletes objects from a configuration, together with the objects that depend on them. */
final class Deletion {

    /** The name of the fencing topology, which has no id. */
    static final String FENCING = "fencing_topology";

    private final Configuration before;
    private final Set<ResourceId> gone = new HashSet<>();

    private Deletion(Configuration before) {
        this.before = before;
    }

    /** Reports the ids that do not exist. */
    static List<Problem> problems(Configuration configuration, List<ResourceId> ids) {
        var known = new TreeSet<String>();
        configuration.resources().forEach(resource -> known.add(resource.id().value()));
        configuration.constraints().forEach(constraint -> known.add(constraint.id().value()));
        configuration.extras().elements().forEach(element -> known.add(nameOf(element)));
        if (!configuration.fencing().isEmpty()) {
            known.add(FENCING);
        }
        return ids.stream().filter(id -> !known.contains(id.value()))
                .map(id -> new Problem("delete " + id, "there is no resource or constraint '" + id + "'"
                        + Suggestion.hint(id.value(), known)))
                .toList();
    }

    /** The id of a kept element, or its name if it has none. */
    static String nameOf(OpaqueElement element) {
        return element.attribute("id").orElse(element.name());
    }

    static Configuration of(Configuration before, List<ResourceId> ids) {
        var deletion = new Deletion(before);
        deletion.gone.addAll(ids);
        return deletion.result();
    }

    private Configuration result() {
        var resources = before.resources().stream().filter(resource -> !gone.contains(resource.id()))
                .toList();
        // Deleting the last member deletes its container, and possibly the container around that.
        List<Resource> kept;
        do {
            kept = resources;
            resources = kept.stream().flatMap(resource -> without(resource).stream()).toList();
        } while (resources.size() < kept.size());
        var constraints = before.constraints().stream()
                .filter(constraint -> !gone.contains(constraint.id()))
                .flatMap(constraint -> without(constraint).stream()).toList();
        return before.withResources(resources).withConstraints(constraints).withFencing(fencing())
                .withExtras(before.extras().withElements(before.extras().elements().stream()
                        .filter(element -> gone.stream().noneMatch(id -> id.value().equals(nameOf(element))))
                        .toList()));
    }

    private Optional<Resource> without(Resource resource) {
        Optional<Resource> left = switch (resource) {
            case Resource.Primitive primitive -> Optional.of(primitive);
            case Resource.Derived derived -> Optional.of(derived);
            case Resource.Template template -> Optional.of(template);
            case Resource.Group group -> unlessEmpty(staying(group.members())).map(group::withMembers);
            case Resource.Clone clone -> unlessEmpty(staying(clone.members())).map(_ -> clone);
            case Resource.Bundle bundle -> Optional.of(new Resource.Bundle(bundle.id(), bundle.container(),
                    staying(bundle.members()), bundle.meta(), bundle.extras()));
            case Resource.Tag tag -> unlessEmpty(tag.objects().stream()
                    .filter(object -> gone.stream().noneMatch(id -> id.value().equals(object))).toList())
                    .map(objects -> new Resource.Tag(tag.id(), objects, tag.extras()));
        };
        if (left.isEmpty()) {
            gone.add(resource.id());
        }
        return left;
    }

    private static <T> Optional<List<T>> unlessEmpty(List<T> list) {
        return list.isEmpty() ? Optional.empty() : Optional.of(list);
    }

    private List<ResourceId> staying(List<ResourceId> members) {
        return members.stream().filter(member -> !gone.contains(member)).toList();
    }

    /** A set constraint stays while enough of its members remain. */
    private Optional<Constraint> without(Constraint constraint) {
        if (constraint.resources().stream().noneMatch(gone::contains)) {
            return Optional.of(constraint);
        }
        return switch (constraint) {
            case Constraint.Location _,Constraint.Colocation _,Constraint.Order _ -> Optional.empty();
            case Constraint.LocationOfMany(var id, var subject, var preference, var extras) ->
                without(subject).map(
                        left -> new Constraint.LocationOfMany(id, left, preference, extras));
            case Constraint.Ticket(var id, var ticket, var subject, var policy, var extras) ->
                without(subject).map(left -> new Constraint.Ticket(id, ticket, left, policy, extras));
            case Constraint.ColocationOfSets(var id, var score, var sets, var extras) ->
                unlessEmpty(without(sets)).filter(Deletion::bindsSeveral)
                        .map(left -> simplified(new Constraint.ColocationOfSets(id, score, left, extras)));
            case Constraint.OrderOfSets(var id, var kind, var sets, var symmetry, var extras) ->
                unlessEmpty(without(sets)).filter(Deletion::bindsSeveral)
                        .map(left -> simplified(
                                new Constraint.OrderOfSets(id, kind, left, symmetry, extras)));
        };
    }

    /** A plain set of two becomes a pair, as in crmsh. In a colocation set the second follows the first. */
    private Constraint simplified(Constraint constraint) {
        var first = constraint.resources().getFirst();
        var second = constraint.resources().getLast();
        if (isInside(first, second) || isInside(second, first)) {
            return constraint;
        }
        if (constraint instanceof Constraint.ColocationOfSets one && isPair(one.sets())) {
            return new Constraint.Colocation(one.id(), one.score(),
                    new Constraint.ResourceRole(second, Role.STARTED),
                    new Constraint.ResourceRole(first, Role.STARTED), one.extras());
        }
        if (constraint instanceof Constraint.OrderOfSets one && isPair(one.sets())) {
            var start = Constraint.OrderedAction.START;
            return new Constraint.Order(one.id(), one.kind(), new Constraint.ResourceAction(first, start),
                    new Constraint.ResourceAction(second, start), one.symmetry(), one.extras());
        }
        return constraint;
    }

    /** A pair may not bind a container to its member. Containers nest two deep at most. */
    private boolean isInside(ResourceId inner, ResourceId outer) {
        return before.containerOf(inner).filter(one -> one.id().equals(outer)).isPresent()
                || before.cloneOf(inner).filter(one -> one.id().equals(outer)).isPresent();
    }

    private static boolean isPair(List<ResourceSet> sets) {
        return sets.size() == 1 && sets.getFirst().members().size() == 2
                && sets.getFirst().options().isEmpty();
    }

    private static boolean bindsSeveral(List<ResourceSet> sets) {
        return sets.stream().mapToInt(set -> set.members().size()).sum() > 1;
    }

    private Optional<Constraint.Subject> without(Constraint.Subject subject) {
        return switch (subject) {
            case Constraint.Subject.One _ -> Optional.empty();
            case Constraint.Subject.Pattern pattern -> Optional.of(pattern);
            case Constraint.Subject.Sets(var sets) ->
                unlessEmpty(without(sets)).map(Constraint.Subject.Sets::new);
        };
    }

    private List<ResourceSet> without(List<ResourceSet> sets) {
        return sets.stream().map(set -> set.withMembers(staying(set.members())))
                .filter(set -> !set.members().isEmpty()).toList();
    }

    private List<FencingLevel> fencing() {
        var levels = new ArrayList<FencingLevel>();
        for (var level : isGone(FENCING) ? List.<FencingLevel>of() : before.fencing()) {
            var devices = level.devices().stream().filter(device -> !isGone(device)).toList();
            if (!devices.isEmpty()) {
                levels.add(new FencingLevel(level.id(), level.target(), level.index(), devices,
                        level.extras()));
            }
        }
        return levels;
    }

    private boolean isGone(String id) {
        return gone.stream().anyMatch(one -> one.value().equals(id));
    }
}
