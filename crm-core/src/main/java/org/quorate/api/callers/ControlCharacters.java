package org.quorate.api.callers;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;
import org.quorate.model.text.Printable;

/**
 * Finds control characters in a configuration. They could control a reader's terminal, and XML cannot hold
 * them. A value may have tabs and line feeds, but a name may not.
 */
public final class ControlCharacters {

    private final List<Problem> problems = new ArrayList<>();

    private ControlCharacters() {}

    /** Finds each value and name with a control character, and its location. */
    public static List<Problem> problems(Configuration configuration) {
        var found = new ControlCharacters();
        found.scan(ConfigurationJson.json(configuration), "", "");
        return found.problems;
    }

    /**
     * Checks attribute names. Values may have any character: they are escaped for display and returned
     * unchanged.
     */
    public static void refuseInNames(Collection<String> names) {
        for (var name : names) {
            if (!isPlain(name)) {
                throw new CallRefusal(Reply.INVALID, "attribute " + Printable.line(name),
                        "a name must not contain control characters");
            }
        }
    }

    /** @param object the nearest object that has a name, such as {@code primitive web} */
    private void scan(Json json, String object, String name) {
        switch (json) {
            case Json.Obj(var fields) -> {
                var first = fields.firstEntry();
                var here = first != null && first.getValue() instanceof Json.Text(var id) && isPlain(id)
                        && object.isEmpty() ? first.getKey() + " " + id : object;
                fields.forEach((key, value) -> {
                    if (!isPlain(key)) {
                        found(here, "the name", key);
                    }
                    scan(value, here, key);
                });
            }
            case Json.Arr(var items) -> items.forEach(item -> scan(item, object, name));
            case Json.Text(var text) -> {
                if (!Printable.isText(text)) {
                    found(object + " " + name, "the value", text);
                }
            }
            case Json.Later(var later) -> scan(later.get(), object, name);
            case Json.Whole _,Json.Fraction _,Json.Word _ -> {
                // Numbers and literals contain no control characters.
            }
        }
    }

    private static boolean isPlain(String text) {
        return Printable.line(text).equals(text);
    }

    private void found(String path, String what, String text) {
        problems.add(new Problem(path.strip(), what + " '" + Printable.line(text)
                + "' has a control character; only tabs and line feeds may be in values"));
    }
}
