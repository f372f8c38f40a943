package org.quorate.crmsh.commands;

import java.util.Collection;
import java.util.List;
import org.quorate.crmsh.commands.ShellCommand.Arity;
import org.quorate.crmsh.imported.Imported;
import org.quorate.crmsh.imported.SavedText;
import org.quorate.crmsh.language.CrmLanguage;
import org.quorate.crmsh.language.Printer;
import org.quorate.crmsh.language.Printer.Arrangement;
import org.quorate.crmsh.lint.Lint;

/** {@code crm import}: converts files of other cluster managers into an equivalent configuration. */
final class ImportLevel implements Level {

    private final List<ShellCommand> commands;

    ImportLevel(Session session) {
        commands = List.of(ShellCommand.of("haresources", HaresourcesCommand.USAGE, Arity.of(1, 3),
                new HaresourcesCommand(session)::run),
                ShellCommand.of("keepalived", KeepalivedCommand.USAGE, Arity.atLeast(1),
                        new KeepalivedCommand(session)::run));
    }

    /** As the last argument, this option commits the imported configuration instead of printing it. */
    static final String LOAD = "--load";

    /**
     * Prints the configuration, or commits it with {@code --load}.
     *
     * @param files the source files of the import
     */
    static void printOrLoad(Imported imported, Collection<SavedText> files, Arguments arguments,
            Session session) {
        var text = text(imported, files, session);
        if (arguments.has(LOAD)) {
            session.edit(CrmLanguage.parse(text, session.agents()).edits());
        } else {
            session.sayConfiguration(text);
        }
    }

    /**
     * Prints the warnings, then returns the configuration in the crm language. Refuses input that was not
     * understood, unless forced.
     */
    private static String text(Imported imported, Collection<SavedText> files, Session session) {
        session.warn(imported.leftOut());
        if (!imported.problems().isEmpty() && !session.options().has(ShellOptions.Flag.FORCE)) {
            throw Refusal.of(imported.problems());
        }
        session.warn(imported.problems());
        session.warn(Lint.findings(imported.configuration(), LintCommand.MACHINE).stream()
                .map(finding -> SavedText.locate(finding, files)).toList());
        return new Printer(session.agents()).print(imported.configuration(), Arrangement.AS_DEFINED)
                .stripTrailing();
    }

    @Override
    public String name() {
        return "import";
    }

    @Override
    public List<ShellCommand> commands() {
        return commands;
    }
}
