package org.quorate.crmsh.commands.configure;

import java.util.List;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.NamedFiles;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.crmsh.heartbeat.Haresources;
import org.quorate.crmsh.imported.SavedText;
import org.quorate.model.Limits;

/**
 * {@code crm import haresources}: prints the configuration, and warns about settings that have no equivalent.
 */
final class HaresourcesCommand {

    static final String USAGE = "<haresources> [<ha.cf>] [--load]";

    /** Heartbeat's files have a few lines. */
    private static final int LONGEST = 1_000_000;

    private final Session session;

    HaresourcesCommand(Session session) {
        this.session = session;
    }

    void run(Arguments arguments) {
        var files = arguments.texts().stream().filter(word -> !word.equals(ImportLevel.LOAD)).toList();
        if (files.isEmpty() || files.size() > 2) {
            throw Refusal.usage("usage: crm import haresources " + USAGE);
        }
        var haresources = read(files.getFirst());
        var haCf = files.size() == 2 ? read(files.getLast()) : new SavedText("ha.cf", "");
        var imported = Haresources.read(haresources, haCf, session.localAgents(), LintCommand.MACHINE);
        ImportLevel.printOrLoad(imported, List.of(haresources, haCf), arguments, session);
    }

    private SavedText read(String file) {
        var text = NamedFiles.read(file);
        if (text.isBlank() && !session.options().has(ShellOptions.Flag.FORCE)) {
            throw Refusal.because(file + ": the file is empty");
        }
        if (text.length() > LONGEST) {
            throw Refusal.because(file + ": " + Limits.exceeded(text.length(), "characters", LONGEST));
        }
        return new SavedText(file, text);
    }
}
