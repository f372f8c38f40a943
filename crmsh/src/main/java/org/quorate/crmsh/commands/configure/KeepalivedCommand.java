package org.quorate.crmsh.commands.configure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.NamedFiles;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.imported.SavedText;
import org.quorate.crmsh.keepalived.Keepalived;
import org.quorate.crmsh.keepalived.NodeConfs;
import org.quorate.membership.NodeName;
import org.quorate.model.Problem;

/**
 * {@code crm import keepalived}: prints the configuration, and warns about settings that have no equivalent.
 */
final class KeepalivedCommand {

    static final String USAGE = "<node>=<keepalived.conf> ... [--load]";

    /** The maximum folder depth that is searched for an include pattern. */
    private static final int MAX_DEPTH = 8;
    private static final String WILDCARDS = "*?[{";

    private final Session session;

    KeepalivedCommand(Session session) {
        this.session = session;
    }

    void run(Arguments arguments) {
        var confs = confs(arguments);
        var read = NodeConfs.read(confs, KeepalivedCommand::matching);
        ImportLevel.printOrLoad(Keepalived.read(read, LintCommand.MACHINE), confs.values(), arguments,
                session);
    }

    /** Reads each node's file, in argument order. Reports all errors in arguments and files together. */
    private SequencedMap<NodeName, SavedText> confs(Arguments arguments) {
        var confs = new LinkedHashMap<NodeName, SavedText>();
        var problems = new ArrayList<Problem>();
        for (var word : arguments.texts()) {
            int equals = word.indexOf('=');
            var node = equals < 0 ? word : word.substring(0, equals);
            if (word.equals(ImportLevel.LOAD)) {
                continue;
            }
            if (equals < 0 || !NodeName.isValid(node)) {
                problems.add(new Problem("",
                        "'" + word + "' is not NODE=FILE, such as n1=keepalived.conf; each node"
                                + " has a file of its own"));
                continue;
            }
            var file = word.substring(equals + 1);
            try {
                if (confs.put(new NodeName(node), new SavedText(file, NamedFiles.read(file))) != null) {
                    problems.add(new Problem("", "node " + node + " is named twice"));
                }
            } catch (Refusal refusal) {
                refusal.lines().forEach(line -> problems.add(new Problem("", line)));
            }
        }
        if (!problems.isEmpty()) {
            throw Refusal.of(problems);
        }
        return confs;
    }

    /** The files that match an include pattern, sorted by name. */
    static List<SavedText> matching(String from, String pattern) {
        var folder = Path.of(from).toAbsolutePath().getParent();
        var whole = folder == null ? Path.of(pattern) : folder.resolve(pattern).normalize();
        var begin = whole;
        while (begin.toString().chars().anyMatch(each -> WILDCARDS.indexOf(each) >= 0)
                && begin.getParent() != null) {
            begin = begin.getParent();
        }
        var matcher = FileSystems.getDefault().getPathMatcher("glob:" + whole);
        try (var files = Files.find(begin, MAX_DEPTH,
                (file, attributes) -> attributes.isRegularFile()
                        && (matcher.matches(file) || file.equals(whole)))) {
            return files.sorted().map(KeepalivedCommand::read).toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of();
        }
    }

    private static SavedText read(Path file) {
        try {
            return new SavedText(file.toString(), Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
