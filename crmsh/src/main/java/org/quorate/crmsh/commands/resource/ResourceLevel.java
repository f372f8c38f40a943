package org.quorate.crmsh.commands.resource;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;

/** {@code crm resource}: the table of its commands. */
public final class ResourceLevel implements Level {

    private static final String RESOURCES = "<rsc> [<rsc> ...]";
    private static final String RELOCATION = "<rsc> [<node>] [<lifetime>] [--at <time>] [force]";

    private final Session session;
    private final List<ShellCommand> commands;

    public ResourceLevel(Session session) {
        this.session = session;
        commands = Stream.of(queries(), changes(), values()).flatMap(List::stream).toList();
    }

    @Override
    public String name() {
        return "resource";
    }

    @Override
    public List<ShellCommand> commands() {
        return commands;
    }

    private List<ShellCommand> queries() {
        var queries = new ResourceQueries(session);
        return Stream.of(
                ShellCommand.of("status", "[<rsc> ...]", Arity.ANY, queries::status).alias("list", "show"),
                ShellCommand.of("locate", "[<rsc> ...]", Arity.ANY, queries::locate),
                ShellCommand.of("why", "<rsc> [[--node] <node>]", Arity.of(1, 3), queries::why),
                ShellCommand.of("constraints", "<rsc>", Arity.of(1, 1), queries::constraints),
                ShellCommand.of("operations", "[<rsc>] [<node>]", Arity.of(0, 2), queries::operations),
                ShellCommand.of("scores", "", Arity.NONE, queries::scores)).map(ShellCommand::withJson)
                .toList();
    }

    private List<ShellCommand> changes() {
        var switches = new ResourceSwitches(session);
        var requests = new ResourceRequests(session);
        return List.of(
                setting("start", ResourceSwitches.TARGET_ROLE, "Started"),
                setting("stop", ResourceSwitches.TARGET_ROLE, "Stopped"),
                setting("manage", ResourceSwitches.MANAGED, "true"),
                setting("unmanage", ResourceSwitches.MANAGED, "false"),
                ShellCommand.of("maintenance", "<rsc> [on|off]", Arity.of(1, 2), switches::maintenance),
                ShellCommand.of("promote", "<rsc>", Arity.of(1, 1),
                        words -> switches.role(words, "Promoted")),
                ShellCommand.of("demote", "<rsc>", Arity.of(1, 1),
                        words -> switches.role(words, "Unpromoted")),
                ShellCommand.of("restart", RESOURCES, Arity.atLeast(1), requests::restart),
                ShellCommand.of("move", RELOCATION, Arity.of(1, 6),
                        words -> new ResourceConstraints(session, words).move()).alias("migrate"),
                ShellCommand.of("ban", RELOCATION, Arity.of(1, 6),
                        words -> new ResourceConstraints(session, words).ban()),
                ShellCommand.of("clear", "<rsc>", Arity.of(1, 1),
                        words -> new ResourceConstraints(session, words).clear())
                        .alias("unmigrate", "unmove", "unban"),
                ShellCommand.of("cleanup", "[<rsc>] [<node>] [force]", Arity.of(0, 3),
                        words -> requests.forget(words, "cleanup")),
                ShellCommand.of("refresh", "[<rsc>] [<node>] [force]", Arity.of(0, 3),
                        words -> requests.forget(words, "refresh")).alias("reprobe"));
    }

    private ShellCommand setting(String command, String name, String value) {
        return ShellCommand.of(command, RESOURCES, Arity.atLeast(1),
                words -> new ResourceSwitches(session).set(words.texts(), name, value));
    }

    private List<ShellCommand> values() {
        var values = new ResourceValues(session);
        var tracing = new ResourceTracing(session);
        return List.of(
                ShellCommand.of("failcount", "<rsc> show|set|delete <node> [<count>] [<op> [<interval>]]",
                        Arity.of(3, 6), new ResourceFailures(session)::failcount).withJson(),
                ShellCommand
                        .of("meta", "<rsc> show|set|delete [<name> [<value>]]", Arity.of(2, 4), values::meta)
                        .withJson(),
                ShellCommand
                        .of("param", "<rsc> show|set|delete [<name> [<value>]]", Arity.of(2, 4),
                                values::param)
                        .withJson(),
                ShellCommand.of("utilization", "<rsc> show|set|delete [<name> [<number>]]", Arity.of(2, 4),
                        values::utilization).withJson(),
                ShellCommand.of("trace", "<rsc> [<op> [<interval>]] [<log-dir>]", Arity.of(1, 4),
                        tracing::trace),
                ShellCommand.of("untrace", "<rsc> [<op> [<interval>]]", Arity.of(1, 3), tracing::untrace),
                ShellCommand.of("secret", "<rsc> set|stash|unstash|delete|show|check <param> [<value>]",
                        Arity.of(3, 4), new ResourceSecrets(session)::secret).withJson());
    }
}
