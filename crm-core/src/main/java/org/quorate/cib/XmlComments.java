package org.quorate.cib;

import java.util.List;
import java.util.stream.Stream;

/** Comments in the CIB. As in crmsh, the comments of an object are written inside its element. */
final class XmlComments {

    private static final String HYPHEN = "&#45;";

    private XmlComments() {}

    /** XML forbids two hyphens in a row inside a comment, and one at its end. */
    static String encoded(String comment) {
        return comment.replaceAll("(?<=-)-|-$", HYPHEN).replaceAll("[\\uFFFE\\uFFFF]", "");
    }

    static String decoded(String comment) {
        return comment.replace(HYPHEN, "-");
    }

    /**
     * Gives a child the comments above it if its parent is a section such as {@code resources}.
     *
     * @param pending the comments read so far in the parent; emptied if the child takes them
     */
    static Element adopt(String parent, List<String> pending, Element child) {
        if (pending.isEmpty() || !ObjectLayouts.SECTIONS.contains(parent)) {
            return child;
        }
        var all = Stream.concat(pending.stream(), child.comments().stream()).toList();
        pending.clear();
        return child.withComments(all);
    }
}
