package org.quorate.codec;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.model.Configuration;

/**
 * Reverts one commit in the current configuration and keeps the later ones. This is a three-way merge, value
 * by value, on the JSON form, so it covers every kind of object. JSON's null stands for "absent".
 */
public final class Reversal {

    private static final Json ABSENT = Json.Word.NULL;
    /**
     * The items of these lists are added or removed only as a whole. In contrast, attribute sets and nodes
     * exist as long as they have a value.
     */
    private static final Set<String> WHOLE_ITEMS = Set.of("resources", "constraints", "ops", "rules", "sets",
            "fencing", "children", "and", "or");

    private final List<String> conflicts = new ArrayList<>();

    /** The result. {@code conflicts} are places that a later commit changed too; they get the old value. */
    public record Reversed(Configuration configuration, List<String> conflicts) {}

    /** One value in three versions: before the commit, after it, and now. */
    private record Versions(Json before, Json after, Json now) {

        boolean areAll(Class<? extends Json> kind) {
            return Stream.of(before, after, now)
                    .allMatch(each -> each.equals(ABSENT) || kind.isInstance(each));
        }
    }

    private Reversal() {}

    public static Reversed of(Configuration before, Configuration after, Configuration now) {
        var reversal = new Reversal();
        var merged = reversal.merge("", "", new Versions(ConfigurationJson.json(before),
                ConfigurationJson.json(after), ConfigurationJson.json(now)));
        return new Reversed(ConfigurationJson.configuration(JsonAt.root(merged)),
                List.copyOf(reversal.conflicts));
    }

    private Json merge(String path, String field, Versions versions) {
        if (versions.before().equals(versions.after()) || versions.before().equals(versions.now())) {
            return versions.now();
        }
        if (versions.after().equals(versions.now())) {
            return versions.before();
        }
        if (versions.areAll(Json.Arr.class) && !isReordered(versions)) {
            return new Json.Arr(List.copyOf(mergeParts(path, _ -> field, versions).values()));
        }
        boolean comesOrGoes = List.of(versions.before(), versions.after(), versions.now()).contains(ABSENT);
        if (versions.areAll(Json.Obj.class) && !(comesOrGoes && WHOLE_ITEMS.contains(field))
                && !field.equals("expression")) {
            var fields = mergeParts(path, name -> name, versions);
            if (comesOrGoes && !field.equals("values")) {
                keepIdentity(versions.now().equals(ABSENT) ? versions.before() : versions.now(), fields);
            }
            return new Json.Obj(fields);
        }
        if (path.contains(" extras layout ")) {
            // A difference in layout alone is not a conflict.
            return versions.now();
        }
        conflicts.add(path.strip());
        return versions.before();
    }

    /**
     * Keeps the id, score and rules of a set or node that survives because it holds a value from a later
     * commit.
     */
    private static void keepIdentity(Json whole, SequencedMap<String, Json> fields) {
        parts(whole).forEach((name, value) -> {
            if (value instanceof Json.Text || name.equals("rules")) {
                fields.putIfAbsent(name, value);
            } else if (name.equals("values") && value instanceof Json.Obj) {
                fields.putIfAbsent(name, Json.nothing());
            }
        });
    }

    private SequencedMap<String, Json> mergeParts(String path, UnaryOperator<String> field,
            Versions versions) {
        var before = parts(versions.before());
        var after = parts(versions.after());
        var now = parts(versions.now());
        var keys = new ArrayList<>(now.keySet());
        var previous = "";
        for (var key : before.keySet()) {
            if (!now.containsKey(key)) {
                keys.add(keys.indexOf(previous) + 1, key);
            }
            previous = key;
        }
        var merged = new LinkedHashMap<String, Json>();
        for (var key : keys) {
            var label = path.isEmpty() || key.equals("values") ? "" : key.replaceFirst("#\\d+$", "");
            var value = merge(path.stripTrailing() + " " + label, field.apply(key),
                    new Versions(before.getOrDefault(key, ABSENT), after.getOrDefault(key, ABSENT),
                            now.getOrDefault(key, ABSENT)));
            if (!value.equals(ABSENT)) {
                merged.put(key, value);
            }
        }
        return merged;
    }

    /** Whether the commit changed the order in a list of names, such as the members of a group. */
    private static boolean isReordered(Versions versions) {
        var before = parts(versions.before()).values().stream().filter(Json.Text.class::isInstance).toList();
        var after = parts(versions.after()).values().stream().filter(Json.Text.class::isInstance).toList();
        return !before.stream().filter(after::contains).toList()
                .equals(after.stream().filter(before::contains).toList());
    }

    /** The fields of an object, or the items of a list by their names. */
    private static SequencedMap<String, Json> parts(Json value) {
        if (value instanceof Json.Obj(var fields)) {
            return fields;
        }
        var parts = new LinkedHashMap<String, Json>();
        var seen = new HashMap<String, Integer>();
        if (value instanceof Json.Arr(var items)) {
            items.forEach(
                    item -> parts.put(name(item) + "#" + seen.merge(name(item), 1, Integer::sum), item));
        }
        return parts;
    }

    /** An object is named by its first field, as in {@code primitive web}, and by its id or interval. */
    private static String name(Json item) {
        if (item instanceof Json.Obj(var fields) && !fields.isEmpty()
                && fields.firstEntry().getValue() instanceof Json.Text(var name)) {
            var attributes = parts(fields.getOrDefault("attributes", ABSENT));
            var detail = attributes.getOrDefault(fields.containsKey("op") ? "interval" : "id", ABSENT);
            return (fields.firstEntry().getKey() + " " + name + " " + name(detail)).strip();
        }
        return item instanceof Json.Text(var text) ? text : "";
    }
}
