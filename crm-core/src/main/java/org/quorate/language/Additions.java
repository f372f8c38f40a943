package org.quorate.language;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.model.Configuration;
import org.quorate.model.Extras;
import org.quorate.model.Layout;
import org.quorate.model.NvSet;
import org.quorate.model.OpaqueElement;
import org.quorate.model.Operation;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdit.PutForeign;
import org.quorate.model.edit.ConfigurationEdit.PutResource;

/** Handles statements that change an object from an earlier statement or from the configuration. */
final class Additions {

    private final Supplier<Configuration> base;
    private final List<ConfigurationEdit> edits;

    /** @param edits the edits parsed so far; modified so that each object appears once */
    Additions(Supplier<Configuration> base, List<ConfigurationEdit> edits) {
        this.base = base;
        this.edits = edits;
    }

    /** Adds an alert or ACL object to its section. Any other element is kept unchanged. */
    void keep(OpaqueElement element) {
        var whole = KeptObjects.section(element).map(name -> KeptObjects.with(section(name), element))
                .orElse(element);
        put(new PutForeign(whole), edit -> edit instanceof PutForeign(var other)
                && KeptObjects.SECTIONS.contains(other.name()) && other.name().equals(whole.name()));
    }

    /** Removes the alert or ACL object with that id. Returns false if there is none. */
    boolean delete(ResourceId id) {
        if (base.get().resource(id).isPresent() || base.get().constraint(id).isPresent()) {
            return false;
        }
        for (var name : KeptObjects.SECTIONS) {
            var section = section(name);
            var others = section.children().stream().filter(one -> !KeptObjects.id(one).equals(id.value()))
                    .toList();
            if (others.size() < section.children().size()) {
                keep(section.withChildren(others));
                return true;
            }
        }
        return false;
    }

    private OpaqueElement section(String name) {
        return Stream
                .concat(edits.stream().filter(PutForeign.class::isInstance)
                        .map(edit -> ((PutForeign) edit).element()),
                        base.get().extras().elements().stream())
                .filter(one -> one.name().equals(name)).findFirst()
                .orElse(OpaqueElement.of(name));
    }

    /** {@code monitor RESOURCE[:ROLE] INTERVAL[:TIMEOUT]}. */
    void monitor(Cursor cursor) {
        if (cursor.rest().size() != 2) {
            cursor.problem(cursor.keyword(), "monitor: expected RESOURCE[:ROLE] INTERVAL[:TIMEOUT]");
            return;
        }
        var named = Qualified.of(cursor, cursor.take());
        var times = cursor.take().text().split(":", 2);
        var attributes = new TreeMap<>(
                Map.of("interval", times[0], "timeout", times.length > 1 ? times[1] : "", "role",
                        named.map(Qualified::qualifier).orElse("")));
        attributes.values().removeIf(String::isEmpty);
        var monitor = new Operation("monitor", attributes, NvSet.of(Map.of()), List.of(), List.of(),
                Extras.NONE.withOrder(Layout.VALUES, List.of("role", "interval", "timeout")));
        named.ifPresent(one -> withMonitor(one.id(), monitor).ifPresentOrElse(
                resource -> put(new PutResource(resource), edit -> defines(edit, one.id())),
                () -> cursor.problem(one.token(), "monitor: there is no primitive '" + one.id() + "'")));
    }

    private static boolean defines(ConfigurationEdit edit, ResourceId id) {
        return edit instanceof PutResource(var resource) && resource.id().equals(id);
    }

    private Optional<Resource> withMonitor(ResourceId id, Operation monitor) {
        UnaryOperator<List<Operation>> more = some -> Stream.concat(some.stream(), Stream.of(monitor))
                .toList();
        return edits.stream().filter(edit -> defines(edit, id)).map(edit -> ((PutResource) edit).resource())
                .findFirst()
                .or(() -> base.get().resource(id)).flatMap(resource -> switch (resource) {
                    case Resource.Primitive one ->
                        Optional.of(one.withOperations(more.apply(one.operations())));
                    case Resource.Derived one ->
                        Optional.of(new Resource.Derived(id, one.template(), one.params(), one.meta(),
                                more.apply(one.operations()), one.utilization(), one.extras()));
                    default -> Optional.empty();
                });
    }

    private void put(ConfigurationEdit edit, Predicate<ConfigurationEdit> isEarlier) {
        if (edits.stream().anyMatch(isEarlier)) {
            edits.replaceAll(one -> isEarlier.test(one) ? edit : one);
        } else {
            edits.add(edit);
        }
    }
}
