package org.quorate.cib;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.model.Extras;
import org.quorate.model.OpaqueElement;
import org.quorate.model.Layout;
import org.quorate.model.NvSet;
import org.quorate.model.Score;

/**
 * Reads sets of names and values. {@link ObjectLayouts} keeps the ids that nothing refers to.
 *
 * @param referred the ids that something refers to
 */
record SetReader(Set<String> referred) {

    private static final Set<String> ATTRIBUTES = Set.of("id", "score");

    /** The children of that name as sets. */
    List<NvSet> sets(Element owner, String kind) {
        return owner.children(kind).stream().map(this::set).toList();
    }

    NvSet set(Element element) {
        var reference = element.attribute("id-ref");
        if (reference.isPresent()) {
            return NvSet.reference(reference.get());
        }
        var values = new TreeMap<String, String>();
        var pairIds = new TreeMap<String, String>();
        var kept = new ArrayList<OpaqueElement>();
        var order = new ArrayList<String>();
        for (var child : element.children()) {
            var name = child.attribute("name", "");
            if (child.is("rule")) {
                continue;
            }
            order.add(NvSet.nameOf(child.attributes()));
            if (!isPlain(child) || values.containsKey(name)) {
                kept.add(ForeignCib.foreign(child.is("nvpair") ? kept(child) : child));
                continue;
            }
            values.put(name, child.attribute("value", ""));
            if (referred.contains(child.id())) {
                pairIds.put(name, child.id());
            }
        }
        return new NvSet(kept(element.id()), element.attribute("score").flatMap(Score::parse)
                .orElse(Score.ZERO), new RuleReader(referred).rules(element), values, pairIds,
                new Extras(without(element, ATTRIBUTES), kept,
                        Spellings.ofSetScore(element.attribute("score", "")))
                        .withOrder(Layout.VALUES, order));
    }

    private static boolean isPlain(Element pair) {
        return pair.is("nvpair") && pair.attribute("value").isPresent() && pair.attribute("name").isPresent()
                && pair.attributes().keySet().stream().allMatch(Set.of("id", "name", "value")::contains);
    }

    /** Drops the id of an uninterpreted pair, unless the id is referenced. */
    private Element kept(Element pair) {
        return kept(pair.id()).isEmpty() ? pair.without("id") : pair;
    }

    /** The id if it is referenced, else the empty string. */
    String kept(String id) {
        return referred.contains(id) ? id : "";
    }

    static TreeMap<String, String> without(Element element, Set<String> known) {
        var attributes = new TreeMap<>(element.attributes());
        attributes.keySet().removeAll(known);
        return attributes;
    }

    /** The attributes and children of an element, except the known ones. */
    static Extras extras(Element element, Set<String> attributes, Set<String> children) {
        return new Extras(without(element, attributes), element.children().stream()
                .filter(child -> !children.contains(child.name())).map(ForeignCib::foreign).toList());
    }

    /** Records the order of the children of an element. */
    static Extras ordered(Element element, Extras extras) {
        return extras.withOrder(Layout.PARTS, element.children().stream().map(Element::name).toList());
    }
}
