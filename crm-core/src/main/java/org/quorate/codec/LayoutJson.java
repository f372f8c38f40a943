package org.quorate.codec;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.quorate.model.Layout;

/**
 * Layouts as JSON. Stored state has a field {@code layout} in each part that has one. Older daemons and
 * shells refuse unknown fields inside a configuration, but ignore them next to it. So edits and API replies
 * carry the layouts in a separate field {@code layouts}, by the JSON pointer of the part.
 */
final class LayoutJson {

    private static final String LAYOUT = "layout";
    private static final String LAYOUTS = "layouts";
    private static final String EXTRAS = "extras";

    private LayoutJson() {}

    static Json.Obj json(Layout layout) {
        if (layout.isEmpty()) {
            return Json.nothing();
        }
        var orders = Json.object();
        layout.orders().forEach((list, names) -> orders.put(list, Json.texts(names)));
        return Json.object().putUnlessEmpty("orders", orders.done())
                .putUnlessEmpty("spellings", Json.texts(layout.spellings()))
                .putUnlessEmpty("ids", Json.texts(layout.ids()))
                .putUnlessEmpty("comments", Json.texts(layout.comments())).done();
    }

    /** Reads the field {@code layout}, which may be absent. */
    static Layout of(JsonAt owner) {
        if (!owner.has(LAYOUT)) {
            return Layout.NONE;
        }
        var in = owner.field(LAYOUT).only("orders", "spellings", "ids", "comments");
        var orders = new TreeMap<String, List<String>>();
        in.maybe("orders").ifPresent(
                all -> all.names().forEach(list -> orders.put(list, all.list(list, JsonAt::text))));
        return new Layout(orders, in.texts("spellings"), in.texts("ids"), in.list("comments", JsonAt::text));
    }

    /** Moves all layouts inside an object to its field {@code layouts}. */
    static Json.Obj separated(Json.Obj whole) {
        var layouts = Json.object();
        var plain = (Json.Obj) separated(whole, "", layouts);
        return Json.object().putAll(plain).putUnlessEmpty(LAYOUTS, layouts.done()).done();
    }

    /** A user's value that is named "layout" is a string, so it stays. */
    private static Json separated(Json json, String pointer, Json.Fields layouts) {
        if (json instanceof Json.Arr(var items)) {
            return each(items, pointer, (item, at) -> separated(item, at, layouts));
        }
        if (!(json instanceof Json.Obj(var fields))) {
            return json;
        }
        var plain = Json.object();
        fields.forEach((name, value) -> {
            if (name.equals(LAYOUT) && value instanceof Json.Obj) {
                layouts.put(pointer, value);
            } else if (name.equals(EXTRAS) && value instanceof Json.Obj) {
                plain.putUnlessEmpty(name, separated(value, pointer + "/" + name, layouts));
            } else {
                plain.put(name, separated(value, pointer + "/" + name, layouts));
            }
        });
        return plain.done();
    }

    /** Reverses {@link #separated}. A layout whose part does not exist is ignored. */
    static JsonAt joined(JsonAt whole) {
        return whole.has(LAYOUTS)
                ? JsonAt.root(joined(whole.object(), "", whole.field(LAYOUTS).object().fields()))
                : whole;
    }

    private static Json joined(Json json, String pointer, Map<String, Json> layouts) {
        if (json instanceof Json.Arr(var items)) {
            return each(items, pointer, (item, at) -> joined(item, at, layouts));
        }
        if (!(json instanceof Json.Obj(var fields))) {
            return json;
        }
        var whole = Json.object();
        var ofExtras = layouts.get(pointer + "/" + EXTRAS);
        if (ofExtras != null) {
            whole.put(EXTRAS, Json.object().put(LAYOUT, ofExtras).done());
        }
        fields.forEach((name, value) -> whole.put(name, joined(value, pointer + "/" + name, layouts)));
        return whole.putUnlessEmpty(LAYOUT, layouts.getOrDefault(pointer, Json.Word.NULL)).done();
    }

    private static Json each(List<Json> items, String pointer, BiFunction<Json, String, Json> change) {
        var changed = new ArrayList<Json>();
        for (var item : items) {
            changed.add(change.apply(item, pointer + "/" + changed.size()));
        }
        return new Json.Arr(changed);
    }
}
