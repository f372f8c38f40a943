package org.quorate.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.quorate.cib.Cib;
import org.quorate.cib.Element;
import org.quorate.model.text.LeadingNumber;

/**
 * Creates and applies CIB patches in Pacemaker's format 2. Only the configurations are compared, object by
 * object. A changed object is deleted and created again.
 */
final class CibPatch {

    private static final Pattern STEP = Pattern.compile("/([A-Za-z_-]+)(?:\\[@id='([^']*)'\\])?");
    private static final String CONFIGURATION = "/cib/configuration";

    private CibPatch() {}

    // ----- creating a patch

    /** A {@code <diff>} element. It lists no changes if the configurations are equal. */
    static Element between(Cib before, Cib after) {
        var changes = new ArrayList<Element>();
        for (var section : after.configuration().children()) {
            if (before.configuration().child(section.name()).isEmpty()) {
                changes.add(creation(CONFIGURATION, before.configuration().children().size(), section));
            } else {
                compare(before.section(section.name()), section, changes);
            }
        }
        before.configuration().children().stream()
                .filter(section -> after.configuration().child(section.name()).isEmpty())
                .forEach(section -> changes.add(deletion(CONFIGURATION + "/" + section.name())));
        var versions = Element.of("version").withChildren(
                List.of(version("source", before.root()), version("target", after.root())));
        changes.addFirst(versions);
        return Element.of("diff", "format", "2").withChildren(changes);
    }

    private static Element version(String name, Element root) {
        return Element.of(name, "admin_epoch", root.attribute("admin_epoch", "0"), "epoch",
                root.attribute("epoch", "0"), "num_updates", root.attribute("num_updates", "0"));
    }

    private static void compare(Element before, Element after, List<Element> changes) {
        var path = CONFIGURATION + "/" + before.name();
        var kept = before.children().stream().filter(after.children()::contains).toList();
        before.children().stream().filter(object -> !kept.contains(object))
                .forEach(object -> changes.add(deletion(path + "/" + step(object))));
        for (int place = 0; place < after.children().size(); place++) {
            var object = after.children().get(place);
            if (!kept.contains(object)) {
                changes.add(creation(path, place, object));
            }
        }
    }

    private static String step(Element object) {
        return object.id().isEmpty() ? object.name() : object.name() + "[@id='" + object.id() + "']";
    }

    private static Element deletion(String path) {
        return Element.of("change", "operation", "delete", "path", path);
    }

    private static Element creation(String path, int place, Element object) {
        return Element.of("change", "operation", "create", "path", path, "position", Integer.toString(place))
                .withChild(object);
    }

    // ----- applying a patch

    /** Refuses a patch that was made for another version of the configuration. */
    static Element apply(Element root, Element diff) {
        if (!diff.is("diff") || !diff.attribute("format", "").equals("2")) {
            throw new Refused(CrmExit.DATA, "this is not a patch in format 2, as crm_diff creates");
        }
        var source = diff.child("version").flatMap(version -> version.child("source"))
                .map(version -> version.attribute("epoch", "")).orElse("");
        if (!source.isEmpty() && !source.equals(root.attribute("epoch", ""))) {
            throw new Refused(CrmExit.OLD, "the difference is from version " + source
                    + " of the configuration, which is at " + root.attribute("epoch", "") + " by now");
        }
        var changed = root;
        for (var change : diff.children("change")) {
            changed = applied(changed, change);
        }
        return changed;
    }

    private static Element applied(Element root, Element change) {
        var way = way(root, change.attribute("path", ""));
        return switch (change.attribute("operation", "")) {
            case "delete" -> Tree.without(root, way);
            case "create" -> {
                int place = LeadingNumber.parse(change.attribute("position", "")).orElse(0L).intValue();
                yield Tree.changed(root, way, parent -> {
                    var children = new ArrayList<>(parent.children());
                    children.addAll(Math.clamp(place, 0, children.size()), change.children());
                    return parent.withChildren(children);
                });
            }
            case "modify" -> way.isEmpty() ? root : Tree.changed(root, way, known -> modified(known, change));
            default -> throw new Refused(CrmExit.NOT_IMPLEMENTED,
                    "a change '" + change.attribute("operation", "") + "' is not supported");
        };
    }

    private static Element modified(Element known, Element change) {
        var result = change.child("change-result").map(Element::children).orElse(List.of());
        if (result.size() != 1) {
            throw new Refused(CrmExit.DATA, "a change has no result: " + change.attribute("path", ""));
        }
        return result.getFirst().withChildren(known.children());
    }

    private static List<Integer> way(Element root, String path) {
        var steps = STEP.matcher(path);
        var way = new ArrayList<Integer>();
        var element = root;
        int end = 0;
        while (steps.find() && steps.start() == end) {
            end = steps.end();
            if (steps.start() == 0) {
                continue; // the root itself
            }
            var wanted = steps.group(2) == null
                    ? Element.of(steps.group(1))
                    : Element.of(steps.group(1), "id", steps.group(2));
            int child = place(element, wanted);
            way.add(child);
            element = element.children().get(child);
        }
        if (end != path.length()) {
            throw new Refused(CrmExit.DATA, "this path is not understood: " + path);
        }
        return way;
    }

    private static int place(Element parent, Element wanted) {
        for (int place = 0; place < parent.children().size(); place++) {
            if (Tree.isLike(parent.children().get(place), wanted)) {
                return place;
            }
        }
        throw new Refused(CrmExit.OLD, "there is no " + step(wanted) + " any more");
    }
}
