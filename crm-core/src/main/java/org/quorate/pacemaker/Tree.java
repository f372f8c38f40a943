package org.quorate.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.quorate.cib.Element;

/**
 * Finds and changes nested elements, as Pacemaker's {@code cibadmin} does. The path to an element is the list
 * of child indexes from the root.
 */
final class Tree {

    private Tree() {}

    static Element at(Element root, List<Integer> path) {
        var element = root;
        for (int child : path) {
            element = element.children().get(child);
        }
        return element;
    }

    /** A copy of the root in which the element at the path is replaced. */
    static Element changed(Element root, List<Integer> path, UnaryOperator<Element> change) {
        if (path.isEmpty()) {
            return change.apply(root);
        }
        var children = new ArrayList<>(root.children());
        int first = path.getFirst();
        children.set(first, changed(children.get(first), path.subList(1, path.size()), change));
        return root.withChildren(children);
    }

    static Element without(Element root, List<Integer> path) {
        return changed(root, path.subList(0, path.size() - 1), parent -> {
            var children = new ArrayList<>(parent.children());
            children.remove((int) path.getLast());
            return parent.withChildren(children);
        });
    }

    /** The path to the first matching element, in document order. */
    static Optional<List<Integer>> find(Element root, Predicate<Element> wanted) {
        if (wanted.test(root)) {
            return Optional.of(List.of());
        }
        for (int child = 0; child < root.children().size(); child++) {
            int number = child;
            var inside = find(root.children().get(child), wanted);
            if (inside.isPresent()) {
                return inside.map(path -> {
                    var whole = new ArrayList<>(List.of(number));
                    whole.addAll(path);
                    return whole;
                });
            }
        }
        return Optional.empty();
    }

    /** Whether both have the same name and id. */
    static boolean isSame(Element one, Element other) {
        return one.is(other.name()) && one.id().equals(other.id());
    }

    /** Whether an element has all the attributes of a sample. */
    static boolean isLike(Element element, Element sample) {
        return element.is(sample.name())
                && element.attributes().entrySet().containsAll(sample.attributes().entrySet());
    }

    /** Merges the attributes and, recursively, the children of the second element into the first. */
    static Element merged(Element known, Element said) {
        var merged = known;
        for (Map.Entry<String, String> attribute : said.attributes().entrySet()) {
            merged = merged.with(attribute.getKey(), attribute.getValue());
        }
        var children = new ArrayList<>(merged.children());
        for (var child : said.children()) {
            var place = place(children, child, said);
            if (place < 0) {
                children.add(child);
            } else {
                children.set(place, merged(children.get(place), child));
            }
        }
        return merged.withChildren(children);
    }

    /**
     * The index of the matching child, or -1. The ids of rules and expressions may be generated when a
     * configuration is written. So a single rule matches a single rule, and an expression matches one with
     * the same test.
     */
    private static int place(List<Element> children, Element child, Element parent) {
        for (int place = 0; place < children.size(); place++) {
            var known = children.get(place);
            var isSame = switch (child.name()) {
                case "rule" -> isSame(known, child)
                        || (known.is("rule") && isOnlyRule(children) && isOnlyRule(parent.children()));
                case "expression" -> isSame(known, child) || (known.is("expression")
                        && known.without("id").attributes().equals(child.without("id").attributes()));
                default -> isSame(known, child);
            };
            if (isSame) {
                return place;
            }
        }
        return -1;
    }

    private static boolean isOnlyRule(List<Element> children) {
        return children.stream().filter(child -> child.is("rule")).count() == 1;
    }
}
