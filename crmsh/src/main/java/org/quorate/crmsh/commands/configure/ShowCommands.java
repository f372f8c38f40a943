package org.quorate.crmsh.commands.configure;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.quorate.cib.ConfigurationCib;
import org.quorate.codec.Json;
import org.quorate.codec.Redaction;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Keywords;
import org.quorate.crmsh.commands.session.Preference;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.drawing.ConfigurationGraph;
import org.quorate.drawing.DotDrawing;
import org.quorate.drawing.SvgDrawing;
import org.quorate.language.Printer;
import org.quorate.language.Printer.Arrangement;
import org.quorate.language.TextDiff;
import org.quorate.model.Configuration;
import org.quorate.model.OptionKind;
import org.quorate.model.options.OptionCatalog;

/** The commands of {@code configure} that print the configuration, or a fact about it. */
final class ShowCommands {

    private final Session session;
    private final Staging staging;

    ShowCommands(Session session, Staging staging) {
        this.session = session;
        this.staging = staging;
    }

    List<ShellCommand> commands() {
        return List.of(ShellCommand.of("show", "[xml] [<selection> ...]", Arity.ANY, this::show).withJson(),
                ShellCommand.of("diff", "", Arity.NONE, this::diff).withJson(),
                ShellCommand.of("get_property", "[-t|--true] [<name> ...]", Arity.ANY, this::property)
                        .withJson()
                        .alias("get-property", "show-property", "show_property"),
                ShellCommand.of("graph", "[dot [<file> [dot|svg]]]", Arity.of(0, 3), this::graph),
                ShellCommand.of("schema", "[<schema>]", Arity.of(0, 1), this::schema).withJson(),
                ShellCommand.of("upgrade", "[force]", Arity.of(0, 1), this::upgrade));
    }

    private void show(Arguments arguments) {
        if (arguments.texts().equals(List.of("changed"))) {
            diff(arguments);
            return;
        }
        var printer = new Printer(session.agents());
        var obscured = new ObscuredValues(arguments.texts());
        var chosen = ChosenObjects.of(staging.workspace(), obscured.otherWords());
        var arrangement = session.preferences().isOn(Preference.SORT_ELEMENTS)
                ? Arrangement.SORTED
                : Arrangement.AS_DEFINED;
        if (arguments.wantsJson()) {
            var json = chosen.json(printer);
            session.sayHiding(obscured.otherWords().size() < arguments.size()
                    ? new Redaction(obscured::hides).of(json)
                    : json);
        } else {
            chosen.parts(printer, arrangement)
                    .forEach(part -> session.sayConfiguration(obscured.in(part.stripTrailing())));
        }
        chosen.refuseUnknown(printer);
    }

    private void diff(Arguments arguments) {
        session.sayLines(arguments, "diff", changes());
    }

    /** The staged changes, as lines of a diff. */
    List<String> changes() {
        return TextDiff.objects(new Printer(session.agents()), staging.workspace().base(), staging.now());
    }

    private void property(Arguments arguments) {
        var now = staging.now();
        var names = new ArrayList<>(arguments.texts());
        boolean isTest = names.removeAll(List.of("-t", "--true"));
        if (names.isEmpty() && isTest) {
            throw Refusal.usage("get_property: -t needs the name of a cluster option");
        }
        var values = new LinkedHashMap<String, String>();
        if (names.isEmpty() && arguments.wantsJson()) {
            OptionCatalog.PROPERTIES.options().forEach(option -> names.add(option.name()));
        } else if (names.isEmpty()) {
            OptionCatalog.PROPERTIES.options().forEach(option -> session.say(option.name()));
        }
        for (var name : names) {
            OptionCatalog.PROPERTIES.unknown(name).filter(_ -> now.property(name).isEmpty())
                    .ifPresent(why -> {
                        throw Refusal.because(why);
                    });
            var value = OptionCatalog.property(now, name);
            values.put(name, isTest ? Boolean.toString(OptionKind.isTrue(value)) : value);
            if (!arguments.wantsJson()) {
                session.say(values.getOrDefault(name, ""));
            }
        }
        if (arguments.wantsJson()) {
            session.say("properties", Json.texts(values));
        }
    }

    private void graph(Arguments arguments) {
        var file = arguments.maybe(1).orElse("-");
        var format = arguments.maybe(2).orElse(file.endsWith(".svg") ? "svg" : "dot");
        if (!arguments.maybe(0).orElse("dot").equals("dot") || !List.of("dot", "svg").contains(format)) {
            throw Refusal.usage("graph: expected dot [<file> [dot|svg]]; Graphviz has other formats and"
                    + " settings: crm configure graph | dot -Tpng >cluster.png");
        }
        var graph = ConfigurationGraph.of(staging.now());
        ConfigurationFiles.write(session, file,
                format.equals("svg") ? SvgDrawing.draw(graph) : DotDrawing.draw(graph));
    }

    private static String schema() {
        return ConfigurationCib.cib(Configuration.EMPTY).attribute("validate-with", "");
    }

    private void schema(Arguments arguments) {
        if (arguments.size() == 0) {
            session.sayValue(arguments, "schema", schema());
        } else if (!arguments.has(schema())) {
            throw Refusal.because("schema: XML is always saved as " + schema()
                    + "; a CIB of another schema is converted by: configure load xml update FILE");
        }
    }

    private void upgrade(Arguments arguments) {
        Keywords.check("upgrade", arguments.texts(), List.of("force"));
        session.say("nothing to upgrade: an older CIB is converted when it is read");
    }
}
