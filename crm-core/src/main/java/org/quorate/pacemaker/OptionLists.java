package org.quorate.pacemaker;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.cib.Element;
import org.quorate.model.options.Option;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.OptionParser.Given;

/**
 * {@code --list-options}, by which pcs 0.12 learns the cluster's options and the meta-attributes. The form is
 * that of Pacemaker's schema {@code api/options}: the metadata of OCF 1.1, without actions.
 */
final class OptionLists {

    static final String OPTION = "list-options";

    private OptionLists() {}

    /** @param type the one list that this command has */
    static ToolStep of(String type, OptionCatalog catalog, Given given, Invocation call) {
        if (!given.needed(OPTION).equals(type)) {
            throw new Refused(CrmExit.USAGE,
                    "there is no list '" + given.needed(OPTION) + "'; there is " + type);
        }
        return switch (given.text("output-as").orElse("text")) {
            case "text" -> ToolStep.Says.lines(catalog.options().stream()
                    .map(option -> option.name() + ": " + option.meaning()).toList());
            case "xml" ->
                new ToolStep.Says(CrmExit.OK, ApiResult.text(call, List.of(xml(type, catalog))), "");
            default -> throw new Refused(CrmExit.USAGE, "--output-as must be text or xml");
        };
    }

    /** A script that asks for XML must not get the text of another answer. */
    static void refuseOtherXml(Given given) {
        if (!given.text("output-as").orElse("text").equals("text")) {
            throw new Refused(CrmExit.USAGE, "--output-as works only with --" + OPTION);
        }
    }

    private static Element xml(String type, OptionCatalog catalog) {
        var parameters = catalog.options().stream()
                .flatMap(option -> Stream.concat(Stream.of(option.name()), option.aliases().stream())
                        .map(name -> parameter(name, option)));
        return Element.of("resource-agent", "name", type + "-options", "version", Tools.VERSION)
                .withChildren(List.of(Element.of("version").withText("1.1"),
                        MetadataXml.text("longdesc", "Options"), MetadataXml.text("shortdesc", "Options"),
                        Element.of("parameters").withChildren(parameters.toList())));
    }

    private static Element parameter(String name, Option option) {
        var content = Element.of("content", "type", MetadataXml.type(option.kind()));
        return Element.of("parameter", "name", name, "advanced", "0", "generated", "0")
                .withChildren(List.of(MetadataXml.text("longdesc", option.meaning()),
                        MetadataXml.text("shortdesc", option.meaning()),
                        option.defaultValue().isEmpty()
                                ? content
                                : content.with("default", option.defaultValue())));
    }
}
