package org.quorate.crmsh.commands.configure;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.quorate.codec.CibXml;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Keywords;
import org.quorate.crmsh.commands.session.KnownNames;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.NamedFiles;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.crmsh.simulate.StatusOverlay;
import org.quorate.model.OptionKind;
import org.quorate.policy.Policy;
import org.quorate.policy.play.ClusterSummary;
import org.quorate.policy.play.SupposedResult;
import org.quorate.policy.play.WhatIf;

/** {@code crm cibstatus}: edits a copy of the status, to simulate how the cluster would respond. */
public final class CibStatusLevel implements Level {

    /** The names of OCF exit codes, in the order of their numbers. */
    private static final List<String> EXITS = List.of("success", "generic", "args", "unimplemented", "perm",
            "installed", "configured", "not_running", "master", "failed_master");
    private static final List<String> OPERATIONS = List.of("probe", "monitor", "start", "stop", "promote",
            "demote", "notify", "migrate_to", "migrate_from");
    private static final List<String> ENDINGS = List.of("done", "timeout", "error");

    private final Session session;
    private final SimulatedStatus status;
    private final List<ShellCommand> commands;

    public CibStatusLevel(Session session, ConfigureLevel configure) {
        this.session = session;
        this.status = configure.status();
        commands = configure.staging().onLatest(List.of(
                ShellCommand.of("load", "<file>|shadow:<cib>|live", Arity.of(1, 1),
                        words -> status.load(words.text(0))),
                ShellCommand.of("save", "[<file>|shadow:<cib>]", Arity.of(0, 1), this::save),
                ShellCommand.of("origin", "", Arity.NONE,
                        words -> session.sayValue(words, "origin", status.origin())).withJson(),
                ShellCommand.of("show", "[changed]", Arity.of(0, 1), this::show).withJson(),
                ShellCommand.of("node", "<node> online|offline|unclean", Arity.of(2, 2), this::node),
                ShellCommand.of("op", "<operation> <rsc> <exit code> [done|timeout|error] [<node>]",
                        Arity.of(3, 5),
                        this::operation),
                ShellCommand.of("quorum", "true|false", Arity.of(1, 1), this::quorum),
                ShellCommand.of("ticket", "<ticket> grant|revoke|activate|standby", Arity.of(2, 2),
                        this::ticket),
                ShellCommand.of("run", SimulatedStatus.USAGE, Arity.ANY, status::run),
                ShellCommand.of("simulate", SimulatedStatus.USAGE, Arity.ANY,
                        words -> status.change(status.simulate(words), words))));
    }

    @Override
    public String name() {
        return "cibstatus";
    }

    @Override
    public List<ShellCommand> commands() {
        return commands;
    }

    /** An existing file keeps its configuration. */
    private void save(Arguments arguments) {
        var target = arguments.maybe(0).orElseGet(status::origin);
        if (target.equals(SimulatedStatus.LIVE)) {
            throw Refusal.because("save: the live status cannot be written; name a file or shadow:<cib>");
        }
        var file = status.file(target).toString();
        var cib = status.cib();
        if (Files.exists(Path.of(file))) {
            cib = StatusOverlay.withConfiguration(cib,
                    ConfigurationFiles.configurationElement(file, NamedFiles.readFile(file).bytes()));
        }
        ConfigurationFiles.write(session, file, CibXml.write(CibLevel.versioned(cib.root())));
    }

    private void show(Arguments arguments) {
        Keywords.check("show", arguments.texts(), List.of("changed"));
        if (arguments.has("changed")) {
            session.sayLines(arguments, "changes", status.changes());
        } else if (arguments.wantsJson()) {
            session.sayHiding(Json.object().put("xml", CibXml.write(status.cib().status())).done());
        } else {
            session.sayConfiguration(CibXml.write(status.cib().status()).stripTrailing());
        }
    }

    private void node(Arguments arguments) {
        Keywords.check("node", arguments.from(1), List.of("online", "offline", "unclean"));
        suppose(arguments, switch (arguments.text(1)) {
            case "online" -> new WhatIf.NodeUp(arguments.text(0));
            case "offline" -> new WhatIf.NodeDown(arguments.text(0));
            default -> new WhatIf.NodeLost(arguments.text(0));
        });
    }

    private void quorum(Arguments arguments) {
        Keywords.check("quorum", arguments.texts(),
                List.of("true", "false", "yes", "no", "on", "off", "1", "0"));
        suppose(arguments, new WhatIf.Quorum(
                OptionKind.isTrue(arguments.text(0)) ? WhatIf.Quorum.State.HELD : WhatIf.Quorum.State.LOST));
    }

    private void ticket(Arguments arguments) {
        Keywords.check("ticket", arguments.from(1), List.of("grant", "revoke", "activate", "standby"));
        suppose(arguments, new WhatIf.Ticket(arguments.text(0), switch (arguments.text(1)) {
            case "revoke" -> WhatIf.Ticket.State.REVOKED;
            case "standby" -> WhatIf.Ticket.State.STANDBY;
            default -> WhatIf.Ticket.State.GRANTED;
        }));
    }

    private void suppose(Arguments arguments, WhatIf change) {
        var cib = status.cib();
        var now = Instant.now();
        change.problem(Policy.read(cib, now)).ifPresent(problem -> {
            throw Refusal.because(problem);
        });
        status.suppose(change, WhatIf.apply(cib, List.of(change), now), arguments);
    }

    private void operation(Arguments arguments) {
        Keywords.check("op",
                List.of(arguments.text(0).replaceFirst("^monitor:\\d{1,9}(ms|s|m)?$", "monitor")),
                OPERATIONS);
        var rest = new ArrayList<>(arguments.from(3));
        var ending = rest.size() == 2 || rest.stream().anyMatch(ENDINGS::contains)
                ? rest.removeFirst()
                : "done";
        Keywords.check("op", List.of(ending), ENDINGS);
        int exit = exitCode(arguments.text(2));
        var cib = status.cib();
        var now = Instant.now();
        var cluster = Policy.read(cib, now);
        var resource = arguments.text(1);
        KnownNames.check("primitive", resource, ClusterSummary.names(cluster));
        var situation = ClusterSummary.of(cluster);
        var nodes = rest.isEmpty()
                ? List.copyOf(situation.resources().getOrDefault(resource, new TreeMap<>()).keySet())
                : rest;
        if (nodes.size() != 1) {
            throw Refusal.because("op: '" + resource + "' runs on " + nodes.size() + " nodes; name the node");
        }
        KnownNames.check("node", nodes.getFirst(), situation.nodes().keySet());
        status.change(new SupposedResult(resource, arguments.text(0), nodes.getFirst(),
                ending.equals("done") ? exit : EXITS.indexOf("generic")).addTo(cib, now), arguments);
    }

    private static int exitCode(String word) {
        if (word.matches("\\d{1,3}")) {
            return Integer.parseInt(word);
        }
        var name = word.replace("promoted", "master");
        Keywords.check("op", List.of(name), EXITS);
        return EXITS.indexOf(name);
    }
}
