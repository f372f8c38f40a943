package org.quorate.language;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.model.Extras;
import org.quorate.model.OpaqueElement;
import org.quorate.model.Layout;

/** Alerts and ACLs. The shell treats them as objects; the configuration keeps their sections verbatim. */
final class KeptObjects {

    static final List<String> SECTIONS = List.of("acls", "alerts");

    private KeptObjects() {}

    static String id(OpaqueElement object) {
        return object.attribute("id").orElse("");
    }

    /** The section of an alert or ACL object; empty for other elements. */
    static Optional<String> section(OpaqueElement object) {
        return object.name().equals("alert")
                ? Optional.of("alerts")
                : Optional.of("acls").filter(_ -> object.name().startsWith("acl_"));
    }

    /** Adds the object to the section, replacing any object of the same kind and id. */
    static OpaqueElement with(OpaqueElement section, OpaqueElement object) {
        var children = new ArrayList<>(section.children());
        children.replaceAll(
                one -> one.name().equals(object.name()) && id(one).equals(id(object)) ? object : one);
        if (!children.contains(object)) {
            children.add(object);
        }
        return section.withChildren(children);
    }

    /** The head line, and the description on a line of its own. */
    static List<String> head(String head, OpaqueElement object) {
        return description(object).isEmpty() ? List.of(head) : List.of(head, description(object).strip());
    }

    /** The object without the ids of its parts, except those that something refers to. */
    static OpaqueElement withoutIds(OpaqueElement object, Predicate<String> isReferred) {
        return object.withLayout(Layout.NONE).withChildren(object.children().stream()
                .map(part -> part.name().startsWith("role") || isReferred.test(id(part))
                        ? part
                        : part.with("id", ""))
                .map(part -> withoutIds(part, isReferred)).toList());
    }

    /** Adds {@code description="..."} if it comes next. */
    static OpaqueElement described(Cursor cursor, OpaqueElement element) {
        return CrmLanguage.description(cursor, Extras.NONE).attribute("description")
                .map(text -> element.with("description", text)).orElse(element);
    }

    /** Prints the description with a leading space; empty if there is none. */
    static String description(OpaqueElement element) {
        return element.attribute("description").map(text -> " description=" + Words.value(text)).orElse("");
    }
}
