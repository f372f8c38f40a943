package org.quorate.language;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.language.CrmLanguage.Source;
import org.quorate.model.Container;
import org.quorate.model.Extras;
import org.quorate.model.Layout;
import org.quorate.model.NvSet;
import org.quorate.model.Part;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Suggestion;

/**
 * Reads {@code bundle ID docker|podman|rkt NAME=VALUE ... [network ... {port-mapping ...}]
 * [storage {storage-mapping ...}] [meta ...] [primitive RSC]}.
 */
final class BundleParser {

    private static final Set<String> KEYWORDS = new TreeSet<>(List.of("docker", "podman", "rkt", "network",
            "storage", "port-mapping", "storage-mapping", "meta", "primitive"));

    private final Cursor cursor;
    private final Source source;
    private final List<SortedMap<String, String>> ports = new ArrayList<>();
    private final List<SortedMap<String, String>> storage = new ArrayList<>();
    private final List<ResourceId> members = new ArrayList<>();
    private final List<NvSet> meta = new ArrayList<>();
    private SortedMap<String, String> options = new TreeMap<>();
    private SortedMap<String, String> network = new TreeMap<>();
    private Layout layout = Layout.NONE;

    BundleParser(Cursor cursor, Source source) {
        this.cursor = cursor;
        this.source = source;
    }

    Optional<Resource> read() {
        var id = PrimitiveParser.id(cursor, source);
        if (id.isEmpty()) {
            cursor.skipRest();
            return Optional.empty();
        }
        var extras = CrmLanguage.description(cursor, Extras.NONE);
        var engine = "";
        var parts = new ArrayList<String>();
        while (!cursor.atEnd()) {
            var keyword = cursor.take();
            var word = keyword.text().toLowerCase(Locale.ROOT);
            parts.add(word.equals("meta") ? Part.META : word);
            switch (word) {
                case "docker", "podman", "rkt" -> {
                    engine = word;
                    options = pairs(word);
                }
                case "network" -> network = pairs(word);
                case "port-mapping" -> ports.add(pairs(word + ports.size()));
                case "storage" -> {
                    // its mappings follow
                }
                case "storage-mapping" -> storage.add(pairs(word + storage.size()));
                case "meta" -> meta.add(new SetParser(cursor, KEYWORDS).read());
                case "primitive" -> member();
                default -> cursor.problem(keyword, "bundle: unexpected '" + keyword + "'"
                        + Suggestion.hint(word, KEYWORDS));
            }
        }
        if (engine.isEmpty()) {
            cursor.problem(cursor.keyword(), "bundle: docker, podman or rkt is missing, with image=NAME");
            return Optional.empty();
        }
        return Optional.of(new Resource.Bundle(id.get(),
                new Container(engine, options, network, ports, storage), members, meta,
                extras.withLayout(layout.withOrder(Layout.PARTS, parts))));
    }

    private void member() {
        cursor.takeId("the id of a primitive").ifPresent(members::add);
        if (!cursor.atEnd() && !cursor.peekIsOneOf(KEYWORDS)) {
            cursor.problem(cursor.take(),
                    "bundle: a primitive is named here only by its id; define it first");
            cursor.skipRest();
        }
    }

    private SortedMap<String, String> pairs(String list) {
        var set = new SetParser(cursor, KEYWORDS).readValues();
        layout = layout.withOrder(list, set.names());
        return set.values();
    }
}
