package org.quorate.cib;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.quorate.model.Constraint;
import org.quorate.model.Layout;
import org.quorate.model.NvSet;
import org.quorate.model.Score;
import org.quorate.model.edit.Layouts;

/**
 * Attributes that can be written in several ways with one meaning: a default given or left out, an old role
 * name, a date format. The layout keeps the user's choice. A kept spelling is used only while the element
 * still means the same with it.
 */
public final class Spellings {

    private static final String SCORE = "score";
    private static final List<String> OF_CONSTRAINTS = List.of("kind", SCORE, "symmetrical", "first-action",
            "then-action", "rsc-role", "with-rsc-role");

    private Spellings() {}

    /** Records how a constraint was written. The map holds its XML attributes. */
    public static Constraint recorded(Constraint constraint, Map<String, String> written) {
        var usual = new ConstraintCib(new Ids()).element(constraint);
        var spellings = new TreeMap<String, String>();
        for (var name : OF_CONSTRAINTS) {
            spellings.put(name, written.getOrDefault(name, ""));
            spellings.remove(name, usual.attribute(name, ""));
        }
        return spellings.isEmpty()
                ? constraint
                : Layouts.ofObjects((_, layout) -> layout.withSpellings(spellings)).in(constraint);
    }

    /** Records the score and the dates of a rule. The keys of a child start with its position. */
    static Layout recorded(Element written, Element usual, String prefix, Layout known) {
        var layout = known;
        for (var name : usual.attributes().keySet()) {
            var value = written.attribute(name, "");
            if (!name.equals("id") && !value.equals(usual.attribute(name, ""))) {
                layout = layout.withSpelling(prefix + name, value);
            }
        }
        if (usual.is("date_spec") || usual.is("duration")) {
            layout = layout.withOrder(prefix, written.attributes().keySet())
                    .fitted(prefix, usual.without("id").attributes().keySet());
        }
        for (int i = 0; i < Math.min(written.children().size(), usual.children().size()); i++) {
            var child = written.children().get(i);
            if (child.is(usual.children().get(i).name())) {
                layout = recorded(child, usual.children().get(i), prefix + i + ".", layout);
            }
        }
        return layout;
    }

    /** Applies the spellings of a layout, unless that changes the meaning. */
    static Element applied(Element usual, Layout layout, Function<Element, ?> meaning) {
        if (layout.spellings().isEmpty() && layout.orders().isEmpty()) {
            return usual;
        }
        var written = spelled(usual, layout, "");
        return meaning.apply(written).equals(meaning.apply(usual)) ? written : usual;
    }

    private static Element spelled(Element usual, Layout layout, String prefix) {
        var attributes = new LinkedHashMap<>(layout.arranged(prefix, usual.attributes()));
        var names = new ArrayList<>(usual.without("id").attributes().keySet());
        names.addAll(OF_CONSTRAINTS);
        for (var name : names) {
            var written = layout.spellings().get(prefix + name);
            if (written != null) {
                attributes.put(name, written);
                attributes.remove(name, "");
            }
        }
        var children = new ArrayList<Element>();
        for (var child : usual.children()) {
            children.add(spelled(child, layout, prefix + children.size() + "."));
        }
        return new Element(usual.name(), attributes, children, usual.text(), usual.comments());
    }

    /** A layout that records how the score of a set was spelled. */
    public static Layout ofSetScore(String written) {
        return Score.parse(written)
                .filter(score -> score.equals(Score.ZERO) || !score.toString().equals(written))
                .map(_ -> Layout.NONE.withSpelling(SCORE, written)).orElse(Layout.NONE);
    }

    /** The score of a set as written; empty if it has none. */
    public static Optional<String> score(NvSet set) {
        var written = set.extras().layout().spellings().get(SCORE);
        if (written != null && Score.parse(written).equals(Optional.of(set.score()))) {
            return Optional.of(written);
        }
        return set.score().equals(Score.ZERO) ? Optional.empty() : Optional.of(set.score().toString());
    }
}
