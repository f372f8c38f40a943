package org.quorate.crmsh.commands;

import java.util.List;
import org.quorate.crmsh.heartbeat.Haresources;
import org.quorate.crmsh.imported.SavedText;

/**
 * {@code crm import haresources}: prints the configuration, and warns about settings that have no equivalent.
 */
final class HaresourcesCommand {

    static final String USAGE = "<haresources> [<ha.cf>] [--load]";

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
        return new SavedText(file, NamedFiles.read(file));
    }
}
