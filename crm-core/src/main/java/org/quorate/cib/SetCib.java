package org.quorate.cib;

import java.util.ArrayList;
import java.util.List;
import org.quorate.model.OpaqueElement;
import org.quorate.model.Layout;
import org.quorate.model.NvSet;

/** Writes sets of name-value pairs as Pacemaker XML. */
record SetCib(Ids ids) {

    /**
     * The elements of an owner's sets.
     *
     * @param kind of the elements, such as {@code meta_attributes}
     */
    List<Element> elements(String kind, String owner, List<NvSet> sets) {
        return sets.stream().map(set -> element(kind, owner + "-" + kind, set)).toList();
    }

    /** The sets of a section, with a default id. Empty sets are left out. */
    List<Element> named(String kind, String id, List<NvSet> sets) {
        return sets.stream().filter(set -> !set.isRedundant()).map(set -> element(kind, id, set)).toList();
    }

    private Element element(String kind, String otherwise, NvSet set) {
        if (set.reference().isPresent()) {
            return ForeignCib.with(Element.of(kind), set.extras());
        }
        var id = set.id().isEmpty() ? ids.made(otherwise) : ids.given(set.id());
        var children = new ArrayList<>(new RuleCib(ids).elements(id, set.rules()));
        var pairs = new ArrayList<Element>();
        set.values().forEach((name, value) -> {
            var own = set.pairIds().get(name);
            pairs.add(Element.of("nvpair", "id", own == null ? ids.made(id + "-" + name) : ids.given(own),
                    "name", name, "value", value));
        });
        for (var kept : set.extras().elements()) {
            pairs.add(pair(id, kept));
        }
        children.addAll(set.extras().layout().arranged(Layout.VALUES, pairs,
                pair -> NvSet.nameOf(pair.attributes())));
        var element = Element.of(kind, "id", id);
        var scored = Spellings.score(set).map(score -> element.with("score", score)).orElse(element);
        return ForeignCib.with(scored.withChildren(children), set.extras().withElements(List.of()));
    }

    /** Writes an uninterpreted pair. A pair without a value needs an id; a reference does not. */
    private Element pair(String set, OpaqueElement kept) {
        var element = ForeignCib.element(kept);
        var isOwn = kept.name().equals("nvpair") && kept.attribute("id-ref").isEmpty()
                && kept.attribute("id").isEmpty();
        return isOwn ? element.with("id", ids.made(set + "-" + element.attribute("name", ""))) : element;
    }
}
