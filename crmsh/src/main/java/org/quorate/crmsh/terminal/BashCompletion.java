package org.quorate.crmsh.terminal;

import java.util.List;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.commands.LiveKnowledge;
import org.quorate.crmsh.commands.Shell;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.completion.Completion;
import org.quorate.crmsh.completion.CursorPosition;

/** {@code crm --compgen LINE}: prints the completions for the end of a bash command line, one per line. */
final class BashCompletion {

    private BashCompletion() {}

    /** A word that is complete ends with a blank. Words that bash would interpret are left out. */
    static ExitStatus run(String typed, PlainScreen screen) {
        var words = List.of(typed.stripLeading().split("\\s+", -1));
        if (words.size() < 2 || !(CommandLine
                .parse(words.subList(1, words.size() - 1)) instanceof CommandLine.Result.Run(var line))) {
            return ExitStatus.DONE;
        }
        var place = DaemonPlace.find(line.options().settingsFile(), line.options().socketFile(),
                System.getenv());
        try (var session = new Session(screen, line.options(), place)) {
            var shell = new Shell(session);
            var status = Crm.useShadow(line, shell);
            new Completion(new LiveKnowledge(session, shell))
                    .complete(new CursorPosition("", line.words(), words.getLast())).stream()
                    .filter(candidate -> candidate.text().matches("[-\\p{L}\\d_.,:=/@+]+"))
                    .forEach(candidate -> screen.line(candidate.text() + (candidate.isWhole() ? " " : "")));
            return status;
        }
    }
}
