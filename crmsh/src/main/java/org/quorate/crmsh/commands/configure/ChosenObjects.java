package org.quorate.crmsh.commands.configure;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.cib.ConfigurationCib;
import org.quorate.codec.CibXml;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.crmsh.editing.XmlParts;
import org.quorate.language.Printer;
import org.quorate.language.Printer.Arrangement;
import org.quorate.model.Configuration;

/** The objects that show, save, edit and filter work on: all or a {@link Selection}, as text or XML. */
record ChosenObjects(Configuration base, Configuration configuration, List<String> terms, boolean isXml) {

    /** Parses a command's arguments: an optional {@code xml}, then the selection terms. */
    static ChosenObjects of(Workspace workspace, List<String> words) {
        boolean isXml = !words.isEmpty() && words.getFirst().equals("xml");
        return new ChosenObjects(workspace.base(), workspace.now(),
                isXml ? words.subList(1, words.size()) : words, isXml);
    }

    /** The text of each object, or one XML document. */
    List<String> parts(Printer printer, Arrangement arrangement) {
        if (!isXml) {
            return entries(printer, arrangement).stream().map(Printer.Entry::text).toList();
        }
        var cib = ConfigurationCib.cib(configuration);
        return List.of(CibXml.write(terms.isEmpty()
                ? cib
                : cib.withChildren(List.of(new XmlParts(entries(printer, arrangement))
                        .chosen(ConfigurationCib.element(configuration))))));
    }

    List<Printer.Entry> entries(Printer printer, Arrangement arrangement) {
        var committed = terms.contains(Selection.CHANGED)
                ? Set.copyOf(printer.entries(base, arrangement))
                : Set.<Printer.Entry>of();
        var selection = new Selection(terms, configuration, entry -> !committed.contains(entry));
        return printer.entries(configuration, arrangement).stream().filter(selection::takes).toList();
    }

    /**
     * The whole configuration; for a selection, its nodes, resources and constraints, and each object's text.
     */
    Json json(Printer printer) {
        if (terms.isEmpty()) {
            return ConfigurationJson.reply(configuration);
        }
        var entries = entries(printer, Arrangement.SORTED);
        var ids = entries.stream().map(Printer.Entry::id).collect(Collectors.toSet());
        var part = Configuration.EMPTY
                .withNodes(configuration.nodes().stream().filter(node -> ids.contains(node.name().value()))
                        .toList())
                .withResources(configuration.resources().stream()
                        .filter(resource -> ids.contains(resource.id().value())).toList())
                .withConstraints(configuration.constraints().stream()
                        .filter(constraint -> ids.contains(constraint.id().value())).toList());
        return Json.object().putAll(ConfigurationJson.reply(part))
                .put("objects", Json.list(entries, entry -> Json.object().put("id", entry.id())
                        .put("type", entry.keyword()).put("text", entry.text()).done()))
                .done();
    }

    void refuseUnknown(Printer printer) {
        if (!terms.isEmpty()) {
            new Selection(terms, configuration)
                    .refuseUnknown(printer.entries(configuration, Arrangement.SORTED));
        }
    }
}
