package org.quorate.crmsh.commands.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.history.ReportArchive;
import org.quorate.crmsh.history.SavedReport;

/** {@code crm report}: collects diagnostic data for someone else to analyse. */
public record ReportCommand(Session session) {

    private static final String SUFFIX = ".tar.gz";

    public ShellCommand command() {
        return ShellCommand.of("report", "[<option> ...] [<dest>]", ShellCommand.Arity.ANY, arguments -> {
            var options = ReportOptions.read(arguments.texts());
            if (options.has(ReportOptions.NODE_FILES)) {
                session.say(Json.mapped(new NodeFiles(session, options).local()));
            } else {
                save(options, () -> new ReportContents(session, options).collect());
            }
        });
    }

    /** Checks the destination before anything is collected. */
    void save(ReportOptions options, Supplier<SortedMap<String, String>> contents) {
        try {
            var folder = Path.of(options.destination().replaceFirst("\\.tar\\.gz$", "")).toAbsolutePath()
                    .normalize();
            var target = options.has("d") ? folder : Path.of(folder + SUFFIX);
            check(options, target);
            var files = contents.get();
            if (options.has("d")) {
                delete(target);
                ReportArchive.spread(target, files);
            } else {
                ReportArchive.pack(target, String.valueOf(folder.getFileName()), files, Instant.now());
            }
            if (options.has("v")) {
                files.keySet().forEach(session::say);
            }
            session.say("The report is saved in " + target);
        } catch (IOException | InvalidPathException e) {
            throw Refusal.because(options.destination() + ": cannot be written (" + e.getMessage() + ")");
        }
    }

    private static void check(ReportOptions options, Path target) {
        var parent = target.resolveSibling("");
        if (!Files.isDirectory(parent) || !Files.isWritable(parent)) {
            throw Refusal.because(parent + " is not a directory that you can write to");
        }
        if (!Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        if (options.has("d") && !(Files.exists(target.resolve(SavedReport.DESCRIPTION))
                && Files.isDirectory(target.resolve("nodes")))) {
            throw Refusal.because(target + " exists and is not a report; name another directory");
        }
        if (!options.has("Z")) {
            throw Refusal.because(target + " exists; name another, or replace it with -Z");
        }
    }

    private static void delete(Path report) throws IOException {
        if (Files.exists(report)) {
            try (var paths = Files.walk(report)) {
                for (var path : paths.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }
}
