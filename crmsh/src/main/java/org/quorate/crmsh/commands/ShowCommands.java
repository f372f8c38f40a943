package org.quorate.crmsh.commands;

import java.util.ArrayList;
import java.util.List;
import org.quorate.cib.ConfigurationCib;
import org.quorate.crmsh.commands.ShellCommand.Arity;
import org.quorate.crmsh.drawing.ConfigurationGraph;
import org.quorate.crmsh.drawing.DotDrawing;
import org.quorate.crmsh.drawing.SvgDrawing;
import org.quorate.crmsh.language.Printer;
import org.quorate.crmsh.language.Printer.Arrangement;
import org.quorate.model.Configuration;
import org.quorate.model.OptionCatalog;
import org.quorate.model.OptionKind;

/** The commands of {@code configure} that print the configuration, or a fact about it. */
final class ShowCommands {

    private final Session session;
    private final Staging staging;

    ShowCommands(Session session, Staging staging) {
        this.session = session;
        this.staging = staging;
    }

    List<ShellCommand> commands() {
        return List.of(ShellCommand.of("show", "[xml] [<selection> ...]", Arity.ANY, this::show),
                ShellCommand.of("diff", "", Arity.NONE, _ -> diff()),
                ShellCommand.of("get_property", "[-t|--true] [<name> ...]", Arity.ANY, this::property)
                        .alias("get-property", "show-property", "show_property"),
                ShellCommand.of("graph", "[dot [<file> [dot|svg]]]", Arity.of(0, 3), this::graph),
                ShellCommand.of("schema", "[<schema>]", Arity.of(0, 1), this::schema),
                ShellCommand.of("upgrade", "[force]", Arity.of(0, 1), this::upgrade));
    }

    private void show(Arguments arguments) {
        if (arguments.texts().equals(List.of("changed"))) {
            diff();
            return;
        }
        var printer = new Printer(session.agents());
        var obscured = new ObscuredValues(arguments.texts());
        var chosen = ChosenObjects.of(staging.workspace(), obscured.otherWords());
        var arrangement = session.preferences().isOn(Preference.SORT_ELEMENTS)
                ? Arrangement.SORTED
                : Arrangement.AS_DEFINED;
        chosen.parts(printer, arrangement)
                .forEach(part -> session.sayConfiguration(obscured.in(part.stripTrailing())));
        chosen.refuseUnknown(printer);
    }

    void diff() {
        TextDiff.objects(new Printer(session.agents()), staging.workspace().base(), staging.now())
                .forEach(session::sayConfiguration);
    }

    private void property(Arguments arguments) {
        var now = staging.now();
        var names = new ArrayList<>(arguments.texts());
        boolean isTest = names.removeAll(List.of("-t", "--true"));
        if (names.isEmpty() && isTest) {
            throw Refusal.usage("get_property: -t needs the name of a cluster option");
        }
        if (names.isEmpty()) {
            OptionCatalog.PROPERTIES.options().forEach(option -> session.say(option.name()));
        }
        for (var name : names) {
            OptionCatalog.PROPERTIES.unknown(name).filter(_ -> now.property(name).isEmpty())
                    .ifPresent(why -> {
                        throw Refusal.because(why);
                    });
            var value = OptionCatalog.property(now, name);
            session.say(isTest ? Boolean.toString(OptionKind.isTrue(value)) : value);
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
            session.say(schema());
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
