package org.quorate.crmsh.commands.cluster;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.model.Configuration;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;

/** Gives a node another name wherever the configuration certainly means that node. */
record NodeRenaming(String before, String after) {

    /** The entry of the new name gives way to that of the old one. */
    Configuration in(Configuration configuration) {
        var kept = configuration.nodes().stream().filter(node -> !node.name().value().equals(after)).toList();
        var fields = new LinkedHashMap<String, Json>();
        ConfigurationJson.json(configuration.withNodes(kept)).fields().forEach((section, items) -> fields
                .put(section, renamed(items, List.of("nodes", "constraints", "fencing").contains(section))));
        return ConfigurationJson.configuration(JsonAt.root(new Json.Obj(fields)));
    }

    private Json renamed(Json json, boolean namesNodes) {
        return switch (json) {
            case Json.Arr(var items) -> Json.list(items, item -> renamed(item, namesNodes));
            case Json.Obj(var fields) -> {
                var changed = new LinkedHashMap<String, Json>();
                boolean comparesNames = Json.text("#uname").equals(fields.get("compare"));
                fields.forEach((key, value) -> changed.put(key, switch (value) {
                    case Json.Text(var text) when text.equals(before)
                            && key.equals(comparesNames ? "value" : namesNodes ? "node" : "") ->
                        Json.text(after);
                    case Json.Text(var text) when key.equals("pcmk_host_map") ->
                        Json.text(
                                text.replaceAll("(?<![^;\\s])" + Pattern.quote(before) + "(?=[:=])", after));
                    default -> renamed(value, false);
                }));
                yield new Json.Obj(changed);
            }
            default -> json;
        };
    }

    /** The resources that still have the old name in a value. Only the operator knows what it means there. */
    List<ResourceId> leftIn(Configuration configuration) {
        var word = Pattern.compile("(?<![\\w-])" + Pattern.quote(before) + "(?![\\w-])");
        return configuration.resources().stream()
                .filter(resource -> resource instanceof Resource.Primitive primitive
                        && primitive.params().stream()
                                .flatMap(set -> set.values().values().stream()).anyMatch(word.asPredicate()))
                .map(Resource::id).toList();
    }
}
