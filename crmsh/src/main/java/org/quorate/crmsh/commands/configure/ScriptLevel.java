package org.quorate.crmsh.commands.configure;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Keywords;
import org.quorate.crmsh.commands.session.KnownNames;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.crmsh.wizard.Wizard;
import org.quorate.crmsh.wizard.Wizards;
import org.quorate.display.Wrapping;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;
import org.quorate.language.Parsed;
import org.quorate.language.Printer;
import org.quorate.language.Printer.Arrangement;
import org.quorate.model.OptionKind;
import org.quorate.model.text.Table;

/** {@code crm script}: wizards that configure a service from a few parameters. */
public final class ScriptLevel implements Level {

    private static final String PARAMETERS = "<script> [<name>=<value> ...]";

    private final Session session;
    private final Staging staging;
    private final Runnable afterChange;

    /**
     * Works on the staged configuration.
     *
     * @param afterChange commits, unless the shell is inside {@code configure}
     */
    public ScriptLevel(Session session, Staging staging, Runnable afterChange) {
        this.session = session;
        this.staging = staging;
        this.afterChange = afterChange;
    }

    @Override
    public String name() {
        return "script";
    }

    @Override
    public List<ShellCommand> commands() {
        var all = new ArrayList<>(staging.onLatest(List.of(
                ShellCommand.of("list", "[all] [names]", Arity.of(0, 2), this::list).withJson(),
                ShellCommand.of("show", "<script> [all]", Arity.of(1, 2), this::show).withJson().alias(
                        "describe",
                        "info"),
                ShellCommand.of("verify", PARAMETERS, Arity.atLeast(1),
                        words -> print(filled(wizard(words), values(words)))),
                ShellCommand.of("run", PARAMETERS, Arity.atLeast(1), this::run))));
        all.add(ShellCommand.replaced("json",
                "a program gets the same from: crm script list --json, show --json, verify"));
        return all;
    }

    private void list(Arguments arguments) {
        Keywords.check("list", arguments.texts(), List.of("all", "names"));
        if (arguments.wantsJson()) {
            session.say("scripts", Json.list(Wizards.ALL, ScriptLevel::json));
            return;
        }
        Wizards.ALL.forEach(wizard -> session
                .say(arguments.has("names")
                        ? wizard.name()
                        : Table.of(" ", 16).row(wizard.name(), wizard.title())));
    }

    private static Json json(Wizard wizard) {
        return Json.object().put("name", wizard.name()).put("title", wizard.title())
                .put("needs", wizard.needs())
                .put("parameters", Json.list(wizard.inputs(),
                        input -> Json.object().put("name", input.name()).put("help", input.help())
                                .put("required", input.isRequired()).put("default", input.fallback()).done()))
                .done();
    }

    private static Wizard wizard(Arguments arguments) {
        var names = Wizards.ALL.stream().map(Wizard::name).toList();
        KnownNames.check("script", arguments.text(0), names);
        return Wizards.ALL.get(names.indexOf(arguments.text(0)));
    }

    private void show(Arguments arguments) {
        Keywords.check("show", arguments.from(1), List.of("all"));
        var wizard = wizard(arguments);
        if (arguments.wantsJson()) {
            session.say(json(wizard));
            return;
        }
        session.say(wizard.name() + ": " + wizard.title());
        Wrapping.wrap("Needs: ", wizard.needs(), session.screen().traits().width()).forEach(session::say);
        for (var input : wizard.inputs()) {
            session.say("  " + Table.of(" ", 14).row(input.name(), input.help())
                    + (input.isRequired() ? " (required)" : "")
                    + (input.fallback().isEmpty() ? "" : " (default " + input.fallback() + ")"));
        }
    }

    private static Map<String, String> values(Arguments arguments) {
        var values = new LinkedHashMap<String, String>();
        for (var word : arguments.from(1)) {
            var pair = word.split("=", 2);
            if (pair.length < 2 || values.put(pair[0], pair[1]) != null) {
                throw Refusal.usage("'" + word + "': expected NAME=VALUE, each name once");
            }
        }
        return values;
    }

    private void run(Arguments arguments) {
        var wizard = wizard(arguments);
        var values = values(arguments);
        var dryRun = Objects.requireNonNullElse(values.remove("dry_run"), "no");
        Keywords.check("dry_run", List.of(dryRun), List.of("yes", "no", "true", "false"));
        if (session.isAtPrompt() || session.screen().traits().hasKeyboard()) {
            wizard.missing(values).forEach(input -> values.put(input.name(), ask(input)));
        }
        var parsed = filled(wizard, values);
        if (!OptionKind.isTrue(dryRun)) {
            DefinitionCommands.refuseExisting(staging.now(), parsed.edits());
            staging.stageValid(parsed.edits(), problem -> problem);
            staging.expectToRun();
            afterChange.run();
        }
        print(parsed);
    }

    private String ask(Wizard.Input input) {
        var question = input.name() + " (" + input.help() + "): ";
        return (input.isSecret() ? session.askSecret(question) : session.screen().ask(question))
                .orElseThrow(() -> Refusal.because("nothing changed")).strip();
    }

    private static Parsed filled(Wizard wizard, Map<String, String> values) {
        var problems = wizard.problems(values);
        if (!problems.isEmpty()) {
            throw Refusal.of(problems);
        }
        var parsed = CrmLanguage.parse(wizard.text(values), AgentKnowledge.NONE);
        if (!parsed.problems().isEmpty()) {
            throw Refusal.of(parsed.problems());
        }
        return parsed;
    }

    private void print(Parsed parsed) {
        session.sayConfiguration(
                new Printer(AgentKnowledge.NONE).print(parsed.configuration(), Arrangement.AS_DEFINED)
                        .stripTrailing());
    }
}
