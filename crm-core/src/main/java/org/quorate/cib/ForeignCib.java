package org.quorate.cib;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import org.quorate.model.Extras;
import org.quorate.model.OpaqueElement;
import org.quorate.model.Layout;

/** Converts between XML elements and the elements that the model keeps without interpreting them. */
public final class ForeignCib {

    private ForeignCib() {}

    public static Element element(OpaqueElement foreign) {
        return new Element(foreign.name(), new LinkedHashMap<>(foreign.attributes()),
                foreign.children().stream().map(ForeignCib::element).toList(), foreign.text(),
                foreign.layout().comments());
    }

    public static OpaqueElement foreign(Element element) {
        return new OpaqueElement(element.name(), new java.util.TreeMap<>(element.attributes()),
                element.children().stream().map(ForeignCib::foreign).toList(), element.text());
    }

    /** Adds the extras to an element, and applies the order and the comments of their layout. */
    static Element with(Element element, Extras extras) {
        if (extras.isEmpty() && extras.layout().isEmpty()) {
            return element;
        }
        var attributes = new LinkedHashMap<>(element.attributes());
        attributes.putAll(extras.attributes());
        var children = new ArrayList<>(
                extras.layout().arranged(Layout.PARTS, element.children(), Element::name));
        extras.elements().forEach(kept -> children.add(element(kept)));
        return new Element(element.name(), attributes, children, element.text(), extras.layout().comments());
    }
}
