package org.quorate.codec;

import static org.quorate.codec.Json.list;
import static org.quorate.codec.Json.object;
import static org.quorate.codec.Json.texts;

import org.quorate.model.Extras;
import org.quorate.model.OpaqueElement;
import org.quorate.model.Layout;

/** The extras of an object as JSON. */
public final class ExtrasJson {

    /** The maximum nesting depth of elements. */
    private static final int MAX_DEPTH = 100;

    private ExtrasJson() {}

    static Json.Obj json(Extras extras) {
        return object().putUnlessEmpty("attributes", texts(extras.attributes()))
                .putUnlessEmpty("elements", list(extras.elements(), ExtrasJson::json))
                .putUnlessEmpty("layout", LayoutJson.json(extras.layout())).done();
    }

    public static Json.Obj json(OpaqueElement element) {
        return object().put("element", element.name())
                .putUnlessEmpty("attributes", texts(element.attributes()))
                .putUnlessEmpty("children", list(element.children(), ExtrasJson::json))
                .putUnlessEmpty("text", element.text())
                .putUnlessEmpty("layout", LayoutJson.json(element.layout())).done();
    }

    /** The field {@code extras} of an object; none where it is absent. */
    static Extras of(JsonAt in) {
        return in.maybe("extras").map(ExtrasJson::extras).orElse(Extras.NONE);
    }

    private static Extras extras(JsonAt in) {
        in.only("attributes", "elements", "layout");
        return new Extras(in.texts("attributes"), in.list("elements", ExtrasJson::foreign),
                LayoutJson.of(in));
    }

    public static OpaqueElement foreign(JsonAt in) {
        return foreign(in, 0);
    }

    private static OpaqueElement foreign(JsonAt in, int depth) {
        if (depth > MAX_DEPTH) {
            throw in.wrong("elements are nested more than " + MAX_DEPTH + " deep");
        }
        in.only("element", "attributes", "children", "text", "layout");
        return new OpaqueElement(in.text("element"), in.texts("attributes"),
                in.list("children", child -> foreign(child, depth + 1)), in.text("text", ""),
                // Only the objects of a section have a layout.
                depth == 1 ? LayoutJson.of(in) : Layout.NONE);
    }
}
