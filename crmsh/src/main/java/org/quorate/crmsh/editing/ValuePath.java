package org.quorate.crmsh.editing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.cib.ConfigurationReader;
import org.quorate.cib.Element;
import org.quorate.model.Problem;
import org.quorate.model.edit.EditResult;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.Suggestion;

/**
 * Sets the one value that a path names: {@code id.name}, {@code id.op.name} or {@code id.op.interval.name}.
 * It works on the XML form, where every kind of object has the same shape.
 */
public final class ValuePath {

    private static final Set<String> SETS = Set.of("instance_attributes", "meta_attributes", "utilization");
    private static final Set<String> FIXED = Set.of("id", "uname");

    private ValuePath() {}

    /** An attribute of an element, and the paths that name it relative to its object. */
    private record Slot(Element element, String attribute, List<String> paths) {}

    /** Sets the value without validating the result. Fails unless the path names exactly one value. */
    public static EditResult set(Element configuration, String path, String value) {
        // Ids may contain dots, so use the longest matching id.
        var object = all(configuration).filter(one -> !name(one).isEmpty() && !one.name().endsWith("_ref"))
                .filter(one -> path.startsWith(name(one) + "."))
                .max(Comparator.comparingInt(one -> name(one).length()));
        if (object.isEmpty()) {
            return impossible(path, "expected ID.NAME or ID.OPERATION[.INTERVAL].NAME of an existing object");
        }
        var rest = path.substring(name(object.get()).length() + 1);
        var slots = slots(object.get());
        var found = slots.stream().filter(slot -> slot.paths().contains(rest)).toList();
        if (found.isEmpty()) {
            return impossible(path, name(object.get()) + " has no value '" + rest + "'"
                    + Suggestion.hint(rest, slots.stream().flatMap(slot -> slot.paths().stream()).toList()));
        }
        if (found.size() > 1) {
            return impossible(path, "this matches " + found.size() + " values; name the interval of an"
                    + " operation (ID.monitor.10s.timeout), or use: configure edit " + name(object.get()));
        }
        var changed = ConfigurationReader.configuration(replaced(configuration, found.getFirst(), value));
        // The reader keeps an element that it does not understand as a foreign one.
        return changed.constraints().size() < ConfigurationReader.configuration(configuration).constraints()
                .size()
                        ? impossible(path, "'" + value + "' is not valid here")
                        : new EditResult.Edited(changed);
    }

    private static EditResult impossible(String path, String why) {
        return new EditResult.Impossible(List.of(new Problem("set " + path, why)));
    }

    private static Stream<Element> all(Element element) {
        return Stream.concat(Stream.of(element), element.children().stream().flatMap(ValuePath::all));
    }

    private static String name(Element element) {
        return element.attribute("uname", element.id());
    }

    private static List<Slot> slots(Element object) {
        var slots = new ArrayList<Slot>();
        Stream.concat(Stream.of(object), object.children().stream().filter(set -> SETS.contains(set.name())))
                .flatMap(set -> set.children("nvpair").stream())
                .forEach(pair -> slots.add(new Slot(pair, "value", List.of(pair.attribute("name", "")))));
        for (var name : object.attributes().keySet()) {
            if (!FIXED.contains(name) && slots.stream().noneMatch(slot -> slot.paths().contains(name))) {
                slots.add(new Slot(object, name, List.of(name)));
            }
        }
        object.children("operations").stream().flatMap(operations -> operations.children("op").stream())
                .forEach(operation -> slots.addAll(operationSlots(operation)));
        return slots;
    }

    private static List<Slot> operationSlots(Element operation) {
        var action = operation.attribute("name", "");
        var interval = operation.attribute("interval", "0");
        var seconds = interval.replaceFirst("(?<=\\d)s$", "");
        var starts = List.of(action, action + "." + interval, action + "." + seconds);
        return OptionCatalog.OPERATION.options().stream().map(option -> new Slot(operation, option.name(),
                starts.stream().map(start -> start + "." + option.name()).toList())).toList();
    }

    private static Element replaced(Element element, Slot slot, String value) {
        if (!element.equals(slot.element())) {
            return element.withChildren(
                    element.children().stream().map(child -> replaced(child, slot, value)).toList());
        }
        var changed = element.with(slot.attribute(), value);
        // An operation's generated id contains its interval, so it must be generated again.
        return slot.attribute().equals("interval") ? changed.without("id") : changed;
    }
}
