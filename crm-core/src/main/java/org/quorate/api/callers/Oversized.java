package org.quorate.api.callers;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.Limits;
import org.quorate.model.Problem;
import org.quorate.model.text.Printable;
import org.quorate.state.ClusterState;

/** Finds input that exceeds the {@link Limits}. */
public final class Oversized {

    private static final int SHOWN = 60;
    private static final Set<String> JUNCTIONS = Set.of("and", "or");

    private final List<Problem> problems = new ArrayList<>();

    private Oversized() {}

    /** A configuration that is too large already may still be changed, as long as it does not grow. */
    public static List<Problem> counts(Configuration before, Configuration after) {
        var found = new Oversized();
        found.count("resources", before.resources().size(), after.resources().size(), Limits.RESOURCES);
        found.count("constraints", before.constraints().size(), after.constraints().size(),
                Limits.CONSTRAINTS);
        return found.problems;
    }

    private void count(String what, int before, int after, int limit) {
        if (after > Math.max(before, limit)) {
            problems.add(new Problem("configuration", Limits.exceeded(after, what, limit)));
        }
    }

    public static List<Problem> values(Configuration configuration) {
        var found = new Oversized();
        found.object(ConfigurationJson.json(configuration));
        return found.problems;
    }

    /** Each item of a section is an object of the configuration. */
    private void object(Json configuration) {
        ((Json.Obj) configuration).fields().forEach((section, content) -> {
            for (var item : now(content) instanceof Json.Arr(var items) ? items : List.of(content)) {
                var path = now(item) instanceof Json.Obj(var fields) && !fields.isEmpty()
                        && fields.firstEntry().getValue() instanceof Json.Text(var id)
                                ? fields.firstEntry().getKey() + " " + Limits.shortened(id, SHOWN)
                                : section;
                int before = problems.size();
                long size = scan(item, path, "", 0);
                if (section.equals("resources") && size > Limits.RESOURCE && problems.size() == before) {
                    problems.add(new Problem(path, Limits.exceeded(size, "characters", Limits.RESOURCE)));
                }
            }
        });
    }

    private static Json now(Json json) {
        return json instanceof Json.Later(var later) ? later.get() : json;
    }

    /** Returns the number of characters. */
    private long scan(Json json, String path, String name, int nesting) {
        return switch (now(json)) {
            case Json.Obj(var fields) -> fields.entrySet().stream().mapToLong(field -> {
                var key = field.getKey();
                int depth = nesting
                        + (JUNCTIONS.contains(key) && now(field.getValue()) instanceof Json.Arr ? 1 : 0);
                check(path, "a name", key.length(), Limits.NAME);
                if (depth > Limits.NESTING + 1) {
                    problems.add(new Problem(path, "a rule is nested more than " + Limits.NESTING + " deep"));
                    return 0;
                }
                return key.length() + scan(field.getValue(), path, key, depth);
            }).sum();
            case Json.Arr(var items) ->
                items.stream().mapToLong(item -> scan(item, path, name, nesting)).sum();
            case Json.Text(var text) -> {
                check(path + " " + Limits.shortened(name, SHOWN), "the value", text.length(), Limits.VALUE);
                yield text.length();
            }
            default -> 0;
        };
    }

    private void check(String path, String what, long characters, int limit) {
        if (characters > limit) {
            problems.add(new Problem(path, what + " " + Limits.exceeded(characters, "characters", limit)));
        }
    }

    /** Refuses transient attributes that are too long. Removing one always works. */
    public static void refuseAttributes(ClusterState state, NodeName node, Map<String, String> values) {
        var found = new Oversized();
        var all = new TreeMap<String, String>();
        Optional.ofNullable(state.nodes().get(node)).ifPresent(status -> all.putAll(status.attributes()));
        long before = characters(all);
        values.forEach((name, value) -> {
            if (!value.isEmpty()) {
                var path = "attribute " + Printable.line(Limits.shortened(name, SHOWN));
                found.check(path, "the name", name.length(), Limits.NAME);
                found.check(path, "the value", value.length(), Limits.ATTRIBUTE);
            }
        });
        all.putAll(values);
        all.values().removeIf(String::isEmpty);
        if (found.problems.isEmpty() && characters(all) > before) {
            found.check("node " + node, "the list of transient attributes", characters(all),
                    Limits.ATTRIBUTES);
        }
        if (!found.problems.isEmpty()) {
            throw new CallRefusal(Reply.INVALID, found.problems);
        }
    }

    private static long characters(Map<String, String> values) {
        return values.entrySet().stream().mapToLong(one -> one.getKey().length() + one.getValue().length())
                .sum();
    }
}
