package org.quorate.crmsh.commands.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.codec.HistoryJson;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.history.HistoryText;
import org.quorate.crmsh.history.TimeWords;
import org.quorate.history.ConfigurationVersion;
import org.quorate.language.Printer;
import org.quorate.model.Configuration;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Suggestion;
import org.quorate.model.text.Table;

/**
 * Finds the commit that wrote each line of an object, its members and the objects that refer to them.
 *
 * @param versions newest first
 */
record Blame(Printer printer, List<ConfigurationVersion> versions, LongFunction<Configuration> content) {

    private record Line(String object, String text) {}

    /** The lines, and the commit of each one that is known. */
    private record Found(List<Line> lines, Map<Line, ConfigurationVersion> authors) {}

    private Found find(String id) {
        var now = versions.isEmpty() ? Configuration.EMPTY : content.apply(versions.getFirst().version());
        var objects = related(now, id);
        var lines = printed(now, objects);
        if (lines.isEmpty()) {
            throw unknown(now, id);
        }
        return new Found(lines, authors(lines, objects));
    }

    Json json(String id) {
        var found = find(id);
        return Json.list(found.lines(),
                line -> Json.object().put("object", line.object()).put("text", line.text().strip())
                        .putUnlessEmpty("change", Optional.ofNullable(found.authors().get(line))
                                .map(HistoryJson::json).orElse(Json.nothing()))
                        .done());
    }

    List<String> lines(String id) {
        var found = find(id);
        var lines = found.lines();
        var authors = found.authors();
        var text = new HistoryText(TimeWords.local());
        var shown = new ArrayList<String>();
        for (var line : lines) {
            var version = Optional.ofNullable(authors.get(line));
            shown.add(String.format(Locale.ROOT, "%4s  %s",
                    version.map(each -> Long.toString(each.version())).orElse("?"),
                    Table.of(" ", 12).row(version.map(HistoryText::author).orElse(""),
                            line.text().replace("\t", "    "))));
        }
        shown.add("");
        versions.stream().filter(authors::containsValue).map(text::line).forEach(shown::add);
        if (!authors.keySet().containsAll(lines)) {
            shown.add("   ?  older than the versions whose content this node has");
        }
        return shown;
    }

    /** Searches backwards for the version that added each line. Stops at a version without stored content. */
    private Map<Line, ConfigurationVersion> authors(List<Line> lines, Set<String> objects) {
        var authors = new HashMap<Line, ConfigurationVersion>();
        var kept = versions.stream().filter(ConfigurationVersion::hasContent)
                .map(ConfigurationVersion::version).collect(Collectors.toSet());
        for (var version : versions) {
            long previous = version.version() - 1;
            if ((previous > 0 && !kept.contains(previous)) || authors.keySet().containsAll(lines)) {
                break;
            }
            if (version.objects().isEmpty() || version.objects().stream().anyMatch(objects::contains)) {
                var before = Set.copyOf(printed(content.apply(previous), objects));
                lines.stream().filter(line -> !before.contains(line))
                        .forEach(line -> authors.putIfAbsent(line, version));
            }
        }
        return authors;
    }

    private static Set<String> related(Configuration configuration, String id) {
        var objects = new HashSet<>(Set.of(id));
        for (var resource : configuration.resources()) {
            var family = Stream.iterate(Optional.of(resource), Optional::isPresent,
                    each -> configuration.containerOf(each.orElseThrow().id()))
                    .map(each -> each.orElseThrow().id().value()).toList();
            if (family.contains(id)) {
                objects.addAll(family);
            }
        }
        configuration.constraints().stream()
                .filter(each -> each.resources().stream().map(ResourceId::value).anyMatch(objects::contains))
                .forEach(each -> objects.add(each.id().value()));
        return objects;
    }

    private List<Line> printed(Configuration configuration, Set<String> objects) {
        return printer.entries(configuration, Printer.Arrangement.SORTED).stream()
                .filter(entry -> objects.contains(name(entry)))
                .flatMap(entry -> entry.text().replace(" \\\n", "\n").lines()
                        .map(line -> new Line(entry.id(), line)))
                .toList();
    }

    /** The name under which a commit lists the object. */
    private static String name(Printer.Entry entry) {
        return switch (entry.keyword()) {
            case "property", "rsc_defaults", "op_defaults" -> entry.keyword();
            case "alert" -> "alerts";
            case "role", "user", "acl_target", "acl_group" -> "acls";
            default -> entry.id();
        };
    }

    private Refusal unknown(Configuration now, String id) {
        var names = printer.entries(now, Printer.Arrangement.SORTED).stream().map(Blame::name).toList();
        return Refusal.because("there is no object '" + id + "'"
                + versions.stream().filter(version -> version.objects().contains(id)).findFirst()
                        .map(last -> "; " + HistoryText.author(last) + " deleted it in version "
                                + last.version())
                        .orElseGet(() -> Suggestion.hint(id, names)));
    }
}
