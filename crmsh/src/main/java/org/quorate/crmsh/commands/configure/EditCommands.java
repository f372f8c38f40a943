package org.quorate.crmsh.commands.configure;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.cib.ConfigurationCib;
import org.quorate.cib.ConfigurationReader;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Editor;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.crmsh.editing.XmlParts;
import org.quorate.language.CrmLanguage;
import org.quorate.language.Parsed;
import org.quorate.language.Printer;
import org.quorate.language.Printer.Arrangement;
import org.quorate.language.ProblemLocator;
import org.quorate.model.Configuration;
import org.quorate.model.edit.ConfigurationEdit;

/** {@code configure edit} and {@code configure filter}: another program changes the printed objects. */
final class EditCommands {

    private final Session session;
    private final Staging staging;

    EditCommands(Session session, Staging staging) {
        this.session = session;
        this.staging = staging;
    }

    List<ShellCommand> commands() {
        return List.of(ShellCommand.of("edit", "[xml] [<selection> ...]", Arity.ANY, this::edit),
                ShellCommand.of("filter", "<program> [xml] [<selection> ...]", Arity.atLeast(1),
                        this::filter));
    }

    private Printer printer() {
        return new Printer(session.agents());
    }

    private String text(ChosenObjects chosen) {
        chosen.refuseUnknown(printer());
        return chosen.parts(printer(), Arrangement.AS_DEFINED).stream()
                .map(part -> part.stripTrailing() + "\n")
                .collect(Collectors.joining());
    }

    /** Reopens the editor after an error only if the user confirms. */
    private void edit(Arguments arguments) {
        var editor = new Editor(session);
        var chosen = ChosenObjects.of(staging.workspace(), arguments.texts());
        var suffix = chosen.isXml() ? ".xml" : ".crm";
        var original = text(chosen);
        for (var text = editor.edit(original, suffix); !text.equals(original); text = editor.edit(text,
                suffix)) {
            try {
                stage(chosen, text);
                staging.rememberEdited(text);
                return;
            } catch (Refusal refusal) {
                refusal.lines().forEach(line -> session.screen().errorLine("error: " + line));
                if (!wantsAnotherRound()) {
                    throw Refusal.because("nothing changed");
                }
            }
        }
    }

    private boolean wantsAnotherRound() {
        return !session.options().has(ShellOptions.Flag.NO) && session.screen().traits().hasKeyboard()
                && session.screen().ask("Edit again? (y/n) ")
                        .filter(answer -> !answer.strip().toLowerCase(Locale.ROOT).startsWith("n"))
                        .isPresent();
    }

    private void filter(Arguments arguments) {
        var chosen = ChosenObjects.of(staging.workspace(), arguments.from(1));
        var original = chosen.isXml() ? text(chosen) : text(chosen).replaceAll(" \\\\\n\t+", " ");
        var filtered = new Editor(session).filter(arguments.text(0), original);
        if (filtered.equals(original)) {
            return;
        }
        if (filtered.isBlank() && chosen.terms().isEmpty() && !staging.isForced()) {
            throw Refusal.because("filter: the program printed nothing; to delete everything use: erase");
        }
        stage(chosen, filtered);
    }

    /** Stages the objects of a text in place of the chosen ones. */
    private void stage(ChosenObjects chosen, String text) {
        var entries = chosen.entries(printer(), Arrangement.AS_DEFINED);
        if (chosen.isXml()) {
            staging.stageValid(xmlEdits(entries, text), problem -> problem);
        } else {
            staging.stageValid(textEdits(Set.copyOf(entries), text), ProblemLocator.of(text)::locate);
        }
    }

    private List<ConfigurationEdit> xmlEdits(List<Printer.Entry> chosen, String text) {
        var whole = ConfigurationCib.element(staging.now());
        var edited = ConfigurationFiles.configurationElement("the edited XML",
                text.getBytes(StandardCharsets.UTF_8));
        return staging.workspace().difference(ConfigurationReader.configuration(whole),
                ConfigurationReader.configuration(new XmlParts(chosen).replaced(whole, edited)));
    }

    /** Compares two parsed texts, so that an untouched object keeps the ids that are not printed. */
    private List<ConfigurationEdit> textEdits(Set<Printer.Entry> chosen, String text) {
        var others = new StringBuilder();
        var original = new StringBuilder();
        printer().entries(staging.now(), Arrangement.AS_DEFINED)
                .forEach(entry -> (chosen.contains(entry) ? original : others).append(entry.text())
                        .append('\n'));
        // The text is parsed alone first, so that errors have the editor's line numbers.
        DefinitionCommands.refuseExisting(parse(others.toString()).configuration(), parse(text).edits());
        return staging.workspace().difference(parse(others.toString() + original).configuration(),
                parse(others + text).configuration());
    }

    private Parsed parse(String text) {
        var parsed = CrmLanguage.parse(text, session.agents(),
                () -> Configuration.EMPTY.withNodes(staging.now().nodes()));
        if (!parsed.problems().isEmpty()) {
            throw Refusal.of(parsed.problems());
        }
        return parsed;
    }
}
