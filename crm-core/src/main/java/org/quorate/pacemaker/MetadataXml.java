package org.quorate.pacemaker;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agent.AgentCatalog;
import org.quorate.agent.AgentCatalog.Lookup;
import org.quorate.agent.AgentMetadata;
import org.quorate.cib.Element;
import org.quorate.cib.ElementText;
import org.quorate.model.AgentName;
import org.quorate.model.OptionKind;
import org.quorate.model.options.Option;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.EnumWords;
import org.quorate.model.text.OptionParser.Given;

/** Writes metadata in the form of OCF 1.0: an agent's, or the options that Pacemaker's daemons list. */
final class MetadataXml {

    /** The cluster runs these for a fence agent, and pcs refuses an operation that is not listed. */
    private static final List<AgentMetadata.Action> OF_EVERY_DEVICE = Stream.of("stop", "start")
            .map(name -> new AgentMetadata.Action(name, Duration.ofSeconds(20), Duration.ZERO, 0, ""))
            .toList();

    private MetadataXml() {}

    static ToolStep ofAgent(AgentName name, AgentCatalog agents) {
        return switch (agents.metadata(name)) {
            case Lookup.Found(var metadata) ->
                says(name.standard().equals("stonith") ? metadata.withActions(OF_EVERY_DEVICE) : metadata);
            case Lookup.Unknown(var why) -> throw new Refused(CrmExit.NO_SUCH, why);
            case Lookup.Unreadable(var why) -> throw new Refused(CrmExit.ERROR, why);
        };
    }

    /** Clients ask each daemon and join the answers, so each cluster option stands in only one. */
    static ToolStep ofDaemon(Given given, Files files) {
        var daemon = files.call().command();
        if (given.words().equals(List.of("version"))) {
            return ToolStep.Says.out("CRM Version: " + Tools.VERSION + " (Quorate)");
        }
        if (!given.words().equals(List.of("metadata"))) {
            throw new Refused(CrmExit.NOT_IMPLEMENTED, "the daemon is quorated; only 'metadata' works");
        }
        var options = daemon.endsWith("fenced")
                ? OptionCatalog.FENCE_DEVICE.options()
                : OptionCatalog.PROPERTIES.options().stream()
                        .filter(option -> daemon.endsWith(daemonOf(option)))
                        .toList();
        var parameters = options.stream()
                .flatMap(option -> Stream.concat(Stream.of(option.name()), option.aliases().stream())
                        .map(name -> new AgentMetadata.Parameter(name, type(option.kind()),
                                option.defaultValue(), "",
                                Set.of(), option.meaning(), option.meaning())))
                .toList();
        return says(
                new AgentMetadata(new AgentName("daemon", "", daemon), Tools.VERSION, "Options", "Options",
                        parameters, List.of()));
    }

    private static String daemonOf(Option option) {
        return switch (option.name()) {
            case "enable-acl" -> "based";
            case "cluster-recheck-interval" -> "controld";
            default -> "schedulerd";
        };
    }

    /** The commit checks the values, so most kinds are text here. */
    static String type(OptionKind kind) {
        return kind instanceof OptionKind.Truth ? "boolean" : "string";
    }

    private static ToolStep says(AgentMetadata metadata) {
        var root = Element.of("resource-agent", "name", metadata.name().type(), "version", metadata.version())
                .withChildren(List.of(Element.of("version").withText("1.0"),
                        text("longdesc", metadata.longText()),
                        text("shortdesc", metadata.shortText()),
                        Element.of("parameters")
                                .withChildren(
                                        metadata.parameters().stream().map(MetadataXml::parameter).toList()),
                        Element.of("actions")
                                .withChildren(
                                        metadata.actions().stream().map(MetadataXml::action).toList())));
        return new ToolStep.Says(CrmExit.OK, ElementText.indented(root), "");
    }

    static Element text(String name, String text) {
        return Element.of(name, "lang", "en").withText(text);
    }

    /** The choices of a {@code select} are not kept, so it becomes a string. */
    private static Element parameter(AgentMetadata.Parameter parameter) {
        var element = Element.of("parameter", "name", parameter.name(), "unique",
                parameter.isUnique() ? "1" : "0",
                "required", parameter.isRequired() ? "1" : "0");
        if (parameter.isDeprecated()) {
            element = element.with("deprecated", "1");
        } else if (!parameter.sameAs().isEmpty()) {
            element = element.with("obsoletes", parameter.sameAs());
        }
        var content = Element.of("content", "type",
                parameter.type().equals("select") ? "string" : parameter.type());
        return element.withChildren(List.of(text("longdesc", parameter.longText()),
                text("shortdesc", parameter.shortText()),
                parameter.defaultValue().isEmpty()
                        ? content
                        : content.with("default", parameter.defaultValue())));
    }

    private static Element action(AgentMetadata.Action action) {
        var element = Element.of("action", "name", action.name());
        if (action.timeout().isPositive()) {
            element = element.with("timeout", seconds(action.timeout()));
        }
        if (action.interval().isPositive()) {
            element = element.with("interval", seconds(action.interval())).with("depth",
                    Integer.toString(action.depth()));
        }
        if (!action.role().isEmpty()) {
            element = element.with("role", action.role());
        }
        for (var condition : action.conditions()) {
            element = element.with(EnumWords.word(condition).replace('-', '_'), "1");
        }
        return element;
    }

    private static String seconds(Duration time) {
        return time.toMillisPart() == 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
    }
}
