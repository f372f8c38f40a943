package org.quorate.crmsh.commands.configure;

import java.util.ArrayList;
import java.util.List;
import org.quorate.crmsh.client.ShadowCibs;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.model.Configuration;

/**
 * {@code crm configure}: changes are staged and take effect with {@code commit}. A single command on the
 * command line is committed at once. Each group of commands has a class of its own.
 */
public final class ConfigureLevel implements Level {

    private final Session session;
    private final Staging staging;
    private final SimulatedStatus status;
    private final CommitCommands commits;
    private final List<ShellCommand> commands;

    public ConfigureLevel(Session session) {
        this.session = session;
        staging = new Staging(session);
        status = new SimulatedStatus(session, staging, ShadowCibs.of(session.environment()));
        commits = new CommitCommands(session, staging);
        var all = new ArrayList<>(new DefinitionCommands(session, staging).commands());
        all.addAll(new ObjectCommands(session, staging).commands());
        all.addAll(new EditCommands(session, staging).commands());
        all.addAll(new ShowCommands(session, staging).commands());
        all.addAll(new ConfigurationFiles(session, staging).commands());
        all.addAll(new ConfiguredAgents(session, staging).commands());
        all.addAll(commits.commands());
        all.add(ShellCommand.of("ptest", SimulatedStatus.USAGE, Arity.ANY, status::run).alias("simulate"));
        commands = staging.onLatest(all);
    }

    @Override
    public String name() {
        return "configure";
    }

    @Override
    public List<ShellCommand> commands() {
        return commands;
    }

    public Staging staging() {
        return staging;
    }

    SimulatedStatus status() {
        return status;
    }

    /** The latest configuration, with the staged changes. */
    public Configuration now() {
        return staging.isChanged() ? staging.now() : Workspace.read(session).configuration();
    }

    public void verify() {
        new CommitCommands(session, new Staging(session)).verify();
    }

    @Override
    public boolean leave() {
        if (session.isAtPrompt() && staging.isChanged()) {
            return commits.askBeforeLeaving();
        }
        finish();
        return true;
    }

    @Override
    public void finish() {
        staging.finish();
    }
}
