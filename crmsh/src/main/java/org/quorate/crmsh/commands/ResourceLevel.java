package org.quorate.crmsh.commands;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.crmsh.commands.Command.Arity;

/** {@code crm resource}: the table of its commands. */
final class ResourceLevel implements Level {

    private static final String RESOURCES = "<rsc> [<rsc> ...]";
    private static final String RELOCATION = "<rsc> [<node>] [<lifetime>] [--at <time>] [force]";

    private final Session session;
    private final List<Command> commands;

    ResourceLevel(Session session) {
        this.session = session;
        commands = Stream.of(queries(), changes(), values()).flatMap(List::stream).toList();
    }

    @Override
    public String name() {
        return "resource";
    }

    @Override
    public List<Command> commands() {
        return commands;
    }

    private List<Command> queries() {
        var queries = new ResourceQueries(session);
        return Stream.of(
                Command.of("status", "[<rsc> ...]", Arity.ANY, queries::status).alias("list", "show"),
                Command.of("locate", "[<rsc> ...]", Arity.ANY, queries::locate),
                Command.of("why", "<rsc> [[--node] <node>]", Arity.of(1, 3), queries::why),
                Command.of("constraints", "<rsc>", Arity.of(1, 1), queries::constraints),
                Command.of("operations", "[<rsc>] [<node>]", Arity.of(0, 2), queries::operations),
                Command.of("scores", "", Arity.NONE, queries::scores)).map(Command::withJson).toList();
    }

    private List<Command> changes() {
        var switches = new ResourceSwitches(session);
        var requests = new ResourceRequests(session);
        return List.of(
                setting("start", ResourceSwitches.TARGET_ROLE, "Started"),
                setting("stop", ResourceSwitches.TARGET_ROLE, "Stopped"),
                setting("manage", ResourceSwitches.MANAGED, "true"),
                setting("unmanage", ResourceSwitches.MANAGED, "false"),
                Command.of("maintenance", "<rsc> [on|off]", Arity.of(1, 2), switches::maintenance),
                Command.of("promote", "<rsc>", Arity.of(1, 1), words -> switches.role(words, "Promoted")),
                Command.of("demote", "<rsc>", Arity.of(1, 1), words -> switches.role(words, "Unpromoted")),
                Command.of("restart", RESOURCES, Arity.atLeast(1), requests::restart),
                Command.of("move", RELOCATION, Arity.of(1, 6),
                        words -> new ResourceConstraints(session, words).move()).alias("migrate"),
                Command.of("ban", RELOCATION, Arity.of(1, 6),
                        words -> new ResourceConstraints(session, words).ban()),
                Command.of("clear", "<rsc>", Arity.of(1, 1),
                        words -> new ResourceConstraints(session, words).clear())
                        .alias("unmigrate", "unmove", "unban"),
                Command.of("cleanup", "[<rsc>] [<node>] [force]", Arity.of(0, 3),
                        words -> requests.forget(words, "cleanup")),
                Command.of("refresh", "[<rsc>] [<node>] [force]", Arity.of(0, 3),
                        words -> requests.forget(words, "refresh")).alias("reprobe"));
    }

    private Command setting(String command, String name, String value) {
        return Command.of(command, RESOURCES, Arity.atLeast(1),
                words -> new ResourceSwitches(session).set(words.texts(), name, value));
    }

    private List<Command> values() {
        var values = new ResourceValues(session);
        var tracing = new ResourceTracing(session);
        return List.of(
                Command.of("failcount", "<rsc> show|set|delete <node> [<count>] [<op> [<interval>]]",
                        Arity.of(3, 6), new ResourceFailures(session)::failcount).withJson(),
                Command.of("meta", "<rsc> show|set|delete [<name> [<value>]]", Arity.of(2, 4), values::meta)
                        .withJson(),
                Command.of("param", "<rsc> show|set|delete [<name> [<value>]]", Arity.of(2, 4), values::param)
                        .withJson(),
                Command.of("utilization", "<rsc> show|set|delete [<name> [<number>]]", Arity.of(2, 4),
                        values::utilization).withJson(),
                Command.of("trace", "<rsc> [<op> [<interval>]] [<log-dir>]", Arity.of(1, 4), tracing::trace),
                Command.of("untrace", "<rsc> [<op> [<interval>]]", Arity.of(1, 3), tracing::untrace),
                Command.of("secret", "<rsc> set|stash|unstash|delete|show|check <param> [<value>]",
                        Arity.of(3, 4), new ResourceSecrets(session)::secret));
    }
}
