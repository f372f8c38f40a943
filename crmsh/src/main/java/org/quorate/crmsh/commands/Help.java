package org.quorate.crmsh.commands;

import java.util.ArrayList;
import java.util.List;
import org.quorate.crmsh.commands.Vocabulary.Meaning;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Screen;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.display.Paint;
import org.quorate.display.Wrapping;
import org.quorate.model.text.Suggestion;
import org.quorate.model.text.Table;

/** The text of {@code help}. A topic is found like a command, so aliases and abbreviations work. */
final class Help {

    private final Shell shell;
    private final Manual manual = new Manual();
    private final Screen.Traits traits;

    Help(Shell shell) {
        this.shell = shell;
        this.traits = shell.session().screen().traits();
    }

    String on(Level level, List<String> topic) {
        if (topic.isEmpty()) {
            return overview(level);
        }
        var word = topic.getFirst();
        var rest = topic.subList(1, topic.size());
        if (RootLevel.LEVELS.contains(word) && !rest.isEmpty()) {
            return on(shell.level(word), rest);
        }
        var vocabulary = new Vocabulary(level, shell.root());
        var meaning = vocabulary.find(word).orElseThrow(() -> Refusal
                .usage("there is no help on '" + word + "'" + Suggestion.hint(word, vocabulary.names())));
        return switch (meaning) {
            case Meaning.Enter(var name) -> on(shell.level(name), rest);
            case Meaning.BuiltIn(var name) -> section("", name);
            case Meaning.Run(var owner, var command) -> command.advice().map(advice -> wrapped("", advice))
                    .orElseGet(() -> section(owner.name(), command.name()));
        };
    }

    private String section(String level, String name) {
        var section = manual.find(level, name)
                .orElseThrow(() -> Refusal.because("the manual does not describe '" + name + "'"));
        var lines = new ArrayList<>(List.of(strong(section.usage())));
        section.paragraphs().forEach(paragraph -> lines
                .add(Manual.isVerbatim(paragraph) ? "  " + paragraph : wrapped("  ", paragraph)));
        return String.join("\n", lines).stripTrailing();
    }

    private String overview(Level level) {
        var sections = manual.sections(level.name());
        var table = Table.of("  ", Table.widest(sections.stream().map(section -> section.name())));
        var lines = new ArrayList<>(List.of(strong(("crm " + level.name()).strip())));
        for (var section : sections) {
            lines.add(wrapped("  " + table.row(section.name(), ""),
                    section.summary()));
        }
        var replaced = level.commands().stream().filter(command -> command.advice().isPresent())
                .map(ShellCommand::name).toList();
        if (!replaced.isEmpty()) {
            lines.add(wrapped("Done differently from crmsh: ", String.join(", ", replaced)));
        }
        lines.add("More: help <command>, or man " + Manual.pageName(level.name()));
        return String.join("\n", lines);
    }

    private String strong(String text) {
        return new Paint(traits.hasColours()).as(Paint.Tone.STRONG, text);
    }

    private String wrapped(String prefix, String text) {
        return String.join("\n", Wrapping.wrap(prefix, text, traits.width())).stripTrailing();
    }
}
