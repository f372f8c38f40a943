package org.quorate.crmsh.commands.configure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.quorate.cib.ConfigurationCib;
import org.quorate.cib.Element;
import org.quorate.codec.CibXml;
import org.quorate.crmsh.client.ShadowCibs;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Keywords;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.crmsh.simulate.StatusOverlay;
import org.quorate.language.Printer;
import org.quorate.language.TextDiff;
import org.quorate.model.Configuration;
import org.quorate.model.edit.Difference;
import org.quorate.model.text.Suggestion;

/** {@code crm cib}: shadow CIBs, copies of the configuration that do not affect the cluster. */
public final class CibLevel implements Level {

    private static final String LIVE = "live";
    private static final List<String> NEW_WORDS = List.of("withstatus", "force", "--force", "empty");

    private final Session session;
    private final ShadowCibs shadows;
    private final Staging staging;
    private final SimulatedStatus status;
    private final List<ShellCommand> commands;
    /** The name used for an unnamed shadow CIB. Committing that shadow CIB deletes it. */
    private final String temporary = "tmp-" + ProcessHandle.current().pid();

    public CibLevel(Session session, ConfigureLevel configure) {
        this.session = session;
        this.staging = configure.staging();
        this.status = configure.status();
        this.shadows = status.shadows();
        commands = List.of(
                ShellCommand.of("new", "[<cib>] [withstatus] [force] [empty]", Arity.of(0, 4), this::make),
                ShellCommand.of("import", "<file> [<cib>]", Arity.of(1, 2), this::importFile),
                ShellCommand.of("use", "[<cib>|live] [withstatus]", Arity.of(0, 2), this::use),
                ShellCommand.of("list", "", Arity.NONE, words -> session.sayLines(words, "shadows", names()))
                        .withJson(),
                ShellCommand.of("diff", "", Arity.NONE, this::diff).withJson(),
                ShellCommand.of("commit", "[<cib>]", Arity.of(0, 1), this::commit),
                ShellCommand.of("reset", "<cib>", Arity.of(1, 1), this::reset),
                ShellCommand.of("delete", "<cib>", Arity.of(1, 1), words -> delete(words.text(0))));
    }

    @Override
    public String name() {
        return "cib";
    }

    @Override
    public List<ShellCommand> commands() {
        return commands;
    }

    private List<String> names() {
        try {
            return shadows.names();
        } catch (IOException e) {
            throw Refusal.because(shadows.folder() + ": cannot be read (" + e.getMessage() + ")");
        }
    }

    private Path file(String name) {
        return shadows.file(name).filter(_ -> !name.equals(LIVE))
                .orElseThrow(() -> Refusal.usage("'" + name + "' cannot be the name of a shadow CIB"));
    }

    private Path known(String name) {
        if (!names().contains(name)) {
            throw Refusal.because("there is no shadow CIB '" + name + "'" + Suggestion.hint(name, names()));
        }
        return file(name);
    }

    private Configuration live() {
        return session.api().onCluster(() -> Workspace.read(session).configuration());
    }

    /** Staged changes go into the new shadow CIB. */
    private void make(Arguments arguments) {
        var named = arguments.maybe(0).filter(word -> !NEW_WORDS.contains(word));
        var name = named.orElse(temporary);
        Keywords.check("new", arguments.from(named.isPresent() ? 1 : 0), NEW_WORDS);
        if (!arguments.has("force") && !arguments.has("--force")) {
            refuseExisting(name);
        }
        boolean isEmpty = arguments.has("empty");
        if (isEmpty) {
            refuseStaged();
        }
        var configuration = isEmpty ? Configuration.EMPTY : staging.isChanged() ? staging.now() : live();
        write(file(name), arguments.has("withstatus")
                ? StatusOverlay.withConfiguration(status.read(LIVE), ConfigurationCib.element(configuration))
                        .root()
                : ConfigurationCib.cib(configuration));
        session.say("shadow CIB " + name + " is created" + (staging.isChanged() ? " with your changes" : "")
                + " and in use");
        switchTo(name);
    }

    private void refuseExisting(String name) {
        if (names().contains(name) && !staging.isForced()) {
            throw Refusal.because("there is a shadow CIB '" + name + "' already; delete it, or use force");
        }
    }

    /** Staged changes belong to the current CIB and must not end up in another. */
    private void refuseStaged() {
        if (staging.isChanged()) {
            throw Refusal.because("configure has staged changes; 'commit' them, or drop them with 'refresh'");
        }
    }

    private void importFile(Arguments arguments) {
        var source = status.file(arguments.text(0));
        if (arguments.text(0).matches("-?\\d+") && !Files.exists(source)) {
            throw Refusal.because(
                    "import takes a file; a past decision is shown by: crm history transition " + source);
        }
        var name = arguments.maybe(1).orElse(String.valueOf(source.getFileName()).replaceFirst("\\..*", ""));
        refuseStaged();
        refuseExisting(name);
        write(file(name), SimulateCommand.read(source).root());
        switchTo(name);
    }

    /** Adds the version attributes that Pacemaker's tools require. */
    static Element versioned(Element cib) {
        var complete = cib;
        for (var name : List.of("epoch", "num_updates", "admin_epoch")) {
            complete = complete.with(name, cib.attribute(name, "0"));
        }
        return complete;
    }

    private void write(Path file, Element cib) {
        try {
            shadows.write(file, CibXml.write(versioned(cib)));
        } catch (IOException e) {
            throw Refusal.because(file + ": cannot be written (" + e.getMessage() + ")");
        }
    }

    private void use(Arguments arguments) {
        Keywords.check("use", arguments.from(1), List.of("withstatus"));
        refuseStaged();
        switchTo(arguments.maybe(0).orElse(LIVE));
    }

    private void switchTo(String name) {
        if (name.equals(LIVE)) {
            session.workOnCluster();
        } else {
            session.workOn(name, known(name));
        }
        staging.discard();
        status.forget();
    }

    private String inUse() {
        return session.shadow().orElseThrow(
                () -> Refusal.because("no shadow CIB is in use; name one: " + String.join(", ", names())));
    }

    private Configuration shadow(String name) {
        var before = session.shadow();
        session.workOn(name, known(name));
        try {
            return Workspace.read(session).configuration();
        } finally {
            before.ifPresentOrElse(one -> session.workOn(one, file(one)), session::workOnCluster);
        }
    }

    private void diff(Arguments arguments) {
        var wanted = shadow(inUse());
        session.sayLines(arguments, "diff", TextDiff.objects(new Printer(session.agents()), live(), wanted));
    }

    private void commit(Arguments arguments) {
        var name = arguments.maybe(0).orElseGet(this::inUse);
        var wanted = shadow(name);
        refuseStaged();
        session.api().onCluster(() -> Staging.commitAtOnce(session,
                now -> Difference.between(now, Workspace.replacing(now, wanted)), session.message()));
        session.say("committed '" + name + "' to the cluster");
        if (name.equals(temporary)) {
            switchTo(LIVE);
            delete(name);
        }
    }

    private void reset(Arguments arguments) {
        refuseStaged();
        write(known(arguments.text(0)), ConfigurationCib.cib(live()));
    }

    private void delete(String name) {
        if (session.shadow().filter(name::equals).isPresent()) {
            throw Refusal.because(name + " is in use; leave it first: cib use live");
        }
        try {
            Files.delete(known(name));
        } catch (IOException e) {
            throw Refusal.because(name + ": cannot be deleted (" + e.getMessage() + ")");
        }
    }
}
