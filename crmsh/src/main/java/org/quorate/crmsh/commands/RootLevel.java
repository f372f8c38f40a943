package org.quorate.crmsh.commands;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.quorate.crmsh.client.Api;
import org.quorate.crmsh.commands.cluster.AccessLevel;
import org.quorate.crmsh.commands.cluster.ClusterLevel;
import org.quorate.crmsh.commands.cluster.CorosyncLevel;
import org.quorate.crmsh.commands.cluster.NodeLevel;
import org.quorate.crmsh.commands.cluster.SbdLevel;
import org.quorate.crmsh.commands.cluster.SiteLevel;
import org.quorate.crmsh.commands.cluster.StatusCommand;
import org.quorate.crmsh.commands.configure.ConfigureLevel;
import org.quorate.crmsh.commands.configure.ImportLevel;
import org.quorate.crmsh.commands.configure.LintCommand;
import org.quorate.crmsh.commands.configure.SimulateCommand;
import org.quorate.crmsh.commands.history.AtCommand;
import org.quorate.crmsh.commands.history.ChangesLevel;
import org.quorate.crmsh.commands.history.HistoryLevel;
import org.quorate.crmsh.commands.history.ReportCommand;
import org.quorate.crmsh.commands.ra.AgentLevel;
import org.quorate.crmsh.commands.rehearsal.DrillCommand;
import org.quorate.crmsh.commands.rehearsal.SurviveCommand;
import org.quorate.crmsh.commands.resource.MaintenanceLevel;
import org.quorate.crmsh.commands.resource.ResourceLevel;
import org.quorate.crmsh.commands.resource.ResourceQueries;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.crmsh.demo.Demo;
import org.quorate.language.Token;

/** The top level of the shell: its own commands, and the table of all other levels. */
public final class RootLevel implements Level {

    public static final Set<String> LEVELS = levels();

    private final Shell shell;
    private final Session session;
    private final List<ShellCommand> commands;

    RootLevel(Shell shell) {
        this.shell = shell;
        this.session = shell.session();
        var status = new StatusCommand(session);
        var simulate = new SimulateCommand(session, java.time.Clock.systemUTC());
        commands = List.of(
                ShellCommand.of("status", "[<form> ...] [--json|--watch]", Arity.ANY, status::run)
                        .alias("st"),
                ShellCommand.of("verify", "[scores]", Arity.of(0, 1), this::verify),
                ShellCommand.of("lint", "[<file>]", Arity.of(0, 1), new LintCommand(session)::run).withJson(),
                ShellCommand.of("simulate", SimulateCommand.USAGE, Arity.ANY, simulate::run),
                ShellCommand.of("survive", "", Arity.NONE, words -> new SurviveCommand(session).run(words))
                        .withJson(),
                ShellCommand.of("drill", DrillCommand.USAGE, Arity.atLeast(2),
                        words -> new DrillCommand(session).run(words)).withJson(),
                new AtCommand(session, this::runApart).command(), new ReportCommand(session).command(),
                ShellCommand.of("demo", "[<option> ...]", Arity.ANY, this::demo));
    }

    private static Set<String> levels() {
        var names = new TreeSet<>(List.of("access", "changes", "cluster", "corosync", "history", "import",
                "maintenance", "node", "options", "ra", "resource", "sbd", "site"));
        names.addAll(ConfigurationLevels.NAMES);

        return Collections.unmodifiableSet(names);
    }

    /** Whether a word names a level, in full or abbreviated. */
    public static boolean isLevel(String word) {
        var names = new TreeSet<>(LEVELS);
        names.addAll(ReleasedWords.of(""));
        return Names.match(word, names, ReleasedWords.of("")) instanceof Names.Match.One(var name)
                && LEVELS.contains(name);
    }

    @Override
    public String name() {
        return "";
    }

    @Override
    public List<ShellCommand> commands() {
        return commands;
    }

    Level makeLevel(String name) {
        return switch (name) {
            case "access" -> new AccessLevel(session);
            case "cluster" -> new ClusterLevel(session);
            case "corosync" -> new CorosyncLevel(session);
            case "changes" -> new ChangesLevel(session);
            case "history" -> new HistoryLevel(session, this::runApart);
            case "import" -> new ImportLevel(session);
            case "maintenance" -> new MaintenanceLevel(session);
            case "node" -> new NodeLevel(session);
            case "options" -> new OptionsLevel(shell);
            case "ra" -> new AgentLevel(session);
            case "resource" -> new ResourceLevel(session);
            case "sbd" -> new SbdLevel(session);
            case "site" -> new SiteLevel(session);
            default -> ConfigurationLevels.make(name, shell);
        };
    }

    private void verify(Arguments arguments) {
        if (arguments.size() > 0) {
            var _ = arguments.choice(0, "scores");
            new ResourceQueries(session).scores(arguments);
        }
        new ConfigureLevel(session).verify();
    }

    private void demo(Arguments arguments) {
        int code = Demo.run(arguments.texts());
        if (code != 0) {
            throw Refusal
                    .alreadyPrinted(code == ExitStatus.USAGE.code() ? ExitStatus.USAGE : ExitStatus.REFUSED);
        }
    }

    private void runApart(UnaryOperator<Api> view, List<String> words) {
        var tokens = words.stream().map(word -> new Token(word, 1, 1)).toList();
        session.api().through(view, () -> new Shell(session).runAtRoot(tokens));
    }
}
