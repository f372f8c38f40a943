package org.quorate.crmsh.commands.configure;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.crmsh.imported.Imported;
import org.quorate.crmsh.imported.SavedText;
import org.quorate.crmsh.lint.Lint;
import org.quorate.language.CrmLanguage;
import org.quorate.language.Printer;
import org.quorate.language.Printer.Arrangement;

/** {@code crm import}: converts files of other cluster managers into an equivalent configuration. */
public final class ImportLevel implements Level {

    private final List<ShellCommand> commands;

    public ImportLevel(Session session) {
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
        if (!imported.problems().isEmpty() && !session.options().has(ShellOptions.Flag.FORCE)) {
            session.warn(imported.leftOut());
            throw Refusal.of(imported.problems());
        }
        var text = new Printer(session.agents()).print(imported.configuration(), Arrangement.AS_DEFINED)
                .stripTrailing();
        try {
            if (arguments.has(LOAD)) {
                session.edit(CrmLanguage.parse(text, session.agents()).edits());
            } else {
                session.sayConfiguration(text);
            }
        } finally {
            report(imported, files, session);
        }
    }

    /**
     * What will behave differently comes last, so that it stays on the screen. Notes look like comments,
     * which do no harm where both outputs are saved together.
     */
    private static void report(Imported imported, Collection<SavedText> files, Session session) {
        imported.notes().forEach(note -> session.screen().errorLine("# " + note));
        if (imported.configuration().nodes().size() == 2) {
            session.screen().errorLine(
                    "# on two machines alone, at-least-one resources always fail over; all others need"
                            + " a fence device, or an arbiter as the third vote: crm help cluster add");
        }
        var differences = new ArrayList<>(imported.problems());
        Lint.findings(imported.configuration(), LintCommand.MACHINE)
                .forEach(finding -> differences.add(SavedText.locate(finding, files)));
        differences.addAll(imported.leftOut());
        if (!differences.isEmpty()) {
            session.screen()
                    .errorLine("# These may behave differently than before:");
        }
        session.warn(differences);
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
