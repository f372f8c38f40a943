package org.quorate.crmsh.commands.configure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.cib.Cib;
import org.quorate.cib.ConfigurationReader;
import org.quorate.cib.Element;
import org.quorate.cib.OldSchema;
import org.quorate.codec.CibXml;
import org.quorate.codec.CodecException;
import org.quorate.codec.SavedFile;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Keywords;
import org.quorate.crmsh.commands.session.NamedFiles;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.language.CrmLanguage;
import org.quorate.language.Parsed;
import org.quorate.language.Printer;
import org.quorate.language.Printer.Arrangement;
import org.quorate.language.ProblemLocator;
import org.quorate.model.Configuration;
import org.quorate.model.Limits;
import org.quorate.model.Problem;
import org.quorate.model.Secrets;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdits;
import org.quorate.model.edit.EditResult;
import org.quorate.model.validation.Validation;

/** {@code configure load} and {@code configure save}. */
final class ConfigurationFiles {

    private final Session session;
    private final Staging staging;

    ConfigurationFiles(Session session, Staging staging) {
        this.session = session;
        this.staging = staging;
    }

    List<ShellCommand> commands() {
        return List.of(
                ShellCommand.of("load", "[xml] update|replace|push <file>", Arity.of(2, 3), this::load),
                ShellCommand.of("save", "[xml] [<selection> ...] <file>", Arity.atLeast(1), this::save));
    }

    private void load(Arguments arguments) {
        boolean isXml = arguments.text(0).equals("xml");
        if (isXml != (arguments.size() == 3)) {
            throw Refusal.usage("load: expected [xml] update|replace|push <file>");
        }
        var method = arguments.text(isXml ? 1 : 0);
        Keywords.check("load", List.of(method), List.of("update", "replace", "push"));
        var file = arguments.texts().getLast();
        if (file.matches("(https?|ftp)://.*")) {
            throw Refusal.because("load reads files only; use: curl -fo FILE URL, then load FILE");
        }
        boolean isUpdate = method.equals("update");
        var saved = NamedFiles.readFile(file);
        var read = isXml || saved.kind() == SavedFile.Kind.XML
                ? xml(file, saved)
                : CrmLanguage.parse(saved.text(), session.agents(), () -> isUpdate
                        ? staging.now()
                        : Configuration.EMPTY.withNodes(staging.now().nodes()));
        if (!isUpdate && !staging.isForced() && read.problems().isEmpty() && read.edits().isEmpty()
                && read.nodes().isEmpty() && !staging.now().resources().isEmpty()) {
            throw Refusal.because(file + " defines nothing, so everything would be deleted; use crm -F for "
                    + "that");
        }
        var parsed = staging.forTarget(read);
        var edits = isUpdate
                ? parsed.edits()
                : staging.workspace().difference(staging.now(),
                        Workspace.replacing(staging.now(), parsed.configuration()));
        var problems = new ArrayList<>(parsed.problems());
        if (!staging.isForced() && problems.size() < Limits.ERRORS) {
            problems.addAll(semanticProblems(ProblemLocator.of(saved.text()), parsed, edits));
        }
        if (!problems.isEmpty()) {
            throw Refusal.of(ProblemLocator.inOrder(problems));
        }
        var withoutForeign = new SealedTexts(session).withoutForeign(staging.workspace().after(edits),
                staging.now());
        staging.workspace().stage(Stream.concat(edits.stream(), withoutForeign.stream()).toList());
        staging.expectToRun();
    }

    /** Reads a whole CIB or just a {@code <configuration>} element. */
    static Parsed xml(String file, SavedFile saved) {
        return Parsed.of(ConfigurationReader.configuration(configurationElement(file, saved.bytes())));
    }

    static Element configurationElement(String file, byte[] xml) {
        try {
            var read = CibXml.readElement(xml);
            var element = read.is("cib") ? OldSchema.upgraded(new Cib(read)).root() : read;
            return element.is("configuration")
                    ? element
                    : element.child("configuration").orElseThrow(() -> Refusal.because(file
                            + ": expected a <cib> with a <configuration>, not <" + element.name() + ">"));
        } catch (CodecException e) {
            throw Refusal.because(file + ": " + (e.where().isEmpty() ? "" : e.where() + ": ") + e.what());
        }
    }

    /** Omits problems that are only a consequence of a syntax error in another statement. */
    private List<Problem> semanticProblems(ProblemLocator places, Parsed parsed,
            List<ConfigurationEdit> edits) {
        var problems = new ArrayList<>(staging.agentProblems(parsed.edits()));
        if (ConfigurationEdits.apply(staging.now(), edits) instanceof EditResult.Edited(var result)) {
            problems.addAll(Validation.problems(result));
        }
        problems.removeIf(
                problem -> !parsed.problems().isEmpty() && places.define(ProblemLocator.blamed(problem)));
        var shown = new ArrayList<>(problems.stream().limit(Limits.ERRORS).map(places::locate).toList());
        if (problems.size() > Limits.ERRORS) {
            shown.add(new Problem("the file", "has " + (problems.size() - Limits.ERRORS) + " more errors"));
        }
        return shown;
    }

    private void save(Arguments arguments) {
        var words = arguments.texts();
        var printer = new Printer(session.agents());
        var chosen = ChosenObjects.of(staging.workspace(), words.subList(0, words.size() - 1));
        chosen.refuseUnknown(printer);
        write(session, words.getLast(),
                String.join("\n", chosen.parts(printer, Arrangement.AS_DEFINED)).stripTrailing() + "\n");
    }

    /** Writes to standard output for {@code -}. A new file that holds secrets gets mode 0600. */
    static void write(Session session, String file, String text) {
        if (file.equals("-")) {
            session.say(text.stripTrailing());
            return;
        }
        try {
            if (!Secrets.inText(text).equals(text) && !Files.exists(Path.of(file))) {
                Files.createFile(Path.of(file),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            }
            Files.writeString(Path.of(file), text);
        } catch (IOException | InvalidPathException e) {
            throw Refusal.because(file + ": cannot be written (" + e.getMessage() + ")");
        }
    }
}
