package org.quorate.crmsh.commands.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.codec.ClusterReplies.Departed;
import org.quorate.codec.ClusterReplies.DepartureEnd;
import org.quorate.codec.Json;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.commands.hosts.DaemonStarter;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.model.text.Durations;
import org.quorate.model.text.EnumWords;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;
import org.quorate.status.NodeLine;
import org.quorate.status.QuorumStatus;

/** {@code crm cluster}: starts and stops daemons, and lists the level's other commands. */
public final class ClusterLevel implements Level {

    /** The timeout for a restart, which waits for running operations. */
    static final Duration RESTART_LIMIT = Duration.ofMinutes(5);
    /** How often a long wait for the daemon says what it waits for. */
    private static final Duration REPORT_EVERY = Duration.ofMinutes(1);
    private static final Duration STATUS_LIMIT = Duration.ofSeconds(5);
    private static final Duration LONGEST = Duration.ofMinutes(10);

    private static final String TIMEOUT = "timeout";
    private static final String SETTINGS = "settings";

    private final Session session;
    private final List<ShellCommand> commands;

    public ClusterLevel(Session session) {
        this.session = session;
        var all = new ArrayList<>(List.of(
                ShellCommand.of("start", "[--all|<node> ...] [--settings <file>]", Arity.ANY, this::start),
                ShellCommand.of("stop", "[--all|<node> ...] [--timeout <time>] [--settings <file>]",
                        Arity.ANY,
                        this::stop),
                ShellCommand.of("restart", "[--all|<node> ...] [--timeout <time>] [--settings <file>]",
                        Arity.ANY,
                        this::restart),
                ShellCommand.of("status", "[--settings <file>]", Arity.of(0, 2), this::status).withJson(),
                ShellCommand.of("health", "[sbd]", Arity.of(0, 2),
                        words -> new ClusterHealth(session).run(words))
                        .withJson(),
                ShellCommand
                        .of("wait", "[[--timeout] <time>] [--settings <file>]", Arity.of(0, 4),
                                this::waitIdle)
                        .alias("wait_for_startup"),
                ShellCommand.of("force-quorum", "[<cluster name>]", Arity.of(0, 1),
                        new ForceQuorumCommand(session)::run),
                ShellCommand.of("init", "[<option> ...]", Arity.ANY,
                        words -> new ClusterBootstrap(session).init(words)),
                ShellCommand.of("join", "<host> --token <token>|-c <host> [<option> ...]", Arity.ANY,
                        words -> new ClusterBootstrap(session).join(words)),
                ShellCommand
                        .of("token", "[<time>] [--arbiter]", Arity.of(0, 2),
                                words -> TokenCommand.run(session, words))
                        .withJson(),
                ShellCommand.of("change-node", "[--name <name>] [-i <interface>|<address>] [<host> --token "
                        + "<token>] [-y]",
                        Arity.ANY,
                        words -> new ChangeNodeCommand(session, () -> leave(session, Optional.empty()))
                                .run(words)),
                ShellCommand.of("backup", "<file>", Arity.of(1, 1), new BackupCommands(session)::backUp),
                ShellCommand.of("restore", "<file>", Arity.of(1, 1), new BackupCommands(session)::restore),
                ShellCommand.replaced("rename",
                        "stop the cluster, change 'cluster =' in quorated.conf on each"
                                + " node, and start it again"),
                ShellCommand.replaced("crash_test",
                        "see a failover with: crm demo; predict one with: crm simulate"
                                + " --live --node-down NODE; cause one with: crm node fence NODE")));
        for (var name : List.of("geo_init", "geo_join", "geo_init_arbitrator")) {
            all.add(ShellCommand.replaced(name,
                    "booth is not set up here. Stretch one cluster over the sites with"
                            + " an arbiter (crm cluster add), or grant tickets by hand (crm site ticket)"));
        }
        all.addAll(new RemoteCommands(session).commands());
        all.addAll(new VoterCommands(session).commands());
        all.addAll(new KeyCommands(session).commands());
        all.add(new LinkCommand(session).command());
        all.add(new WitnessCommand(session).command());
        commands = List.copyOf(all);
    }

    @Override
    public String name() {
        return "cluster";
    }

    @Override
    public List<ShellCommand> commands() {
        return commands;
    }

    private void start(Arguments arguments) {
        var options = arguments.options(new OptionParser().flag("all").value(SETTINGS));
        if (ClusterServices.namesNodes(options)) {
            at(options,
                    there -> new ClusterServices(there, session.options().limit()).start(options.words()));
        } else {
            new DaemonStarter(session).start(settings(options));
        }
    }

    private void stop(Arguments arguments) {
        var options = arguments.options(new OptionParser().flag("all").value(TIMEOUT).value(SETTINGS));
        var given = options.text(TIMEOUT).map(_ -> limit(options, LONGEST));
        if (ClusterServices.namesNodes(options)) {
            var timeout = given.map(time -> List.of("--" + TIMEOUT, Durations.text(time))).orElse(List.of());
            at(options, there -> new ClusterServices(there, given.orElseGet(() -> ShutdownLimit.of(there)))
                    .stop(options.words(), timeout));
            return;
        }
        at(options, there -> leave(there, given));
    }

    private void leave(Session there, Optional<Duration> limit) {
        QuorumForecast.tell(there, forecast(there));
        end(there, "/v1/cluster/stop", () -> Json.object().put("message", session.message()),
                limit.orElseGet(() -> ShutdownLimit.of(there)));
        session.say("this node has left the cluster; quorated has ended");
    }

    private static Optional<String> forecast(Session session) {
        return session.api().onCluster(() -> session.status(STATUS_LIMIT))
                .flatMap(status -> QuorumForecast.afterStopOf(status.source().node(), status));
    }

    /** Restarts only the daemon. Resources keep running. */
    private void restart(Arguments arguments) {
        var options = arguments.options(new OptionParser().flag("all").value(TIMEOUT).value(SETTINGS));
        var limit = limit(options, RESTART_LIMIT);
        if (ClusterServices.namesNodes(options)) {
            at(options, there -> new ClusterServices(there, limit).restart(options.words()));
            return;
        }
        at(options, there -> {
            var starter = new DaemonStarter(there);
            starter.checkUpgrade();
            starter.checkSettings();
            boolean hadQuorum = starter.hasQuorum();
            if (starter.finishRestart(settings(options))) {
                return;
            }
            end(there, "/v1/cluster/restart", Json::object, limit);
            starter.start(settings(options));
            if (hadQuorum) {
                starter.awaitQuorum();
            }
        });
    }

    private static Optional<Path> settings(Given options) {
        return options.text(SETTINGS).map(Path::of);
    }

    /** Runs the work against the daemon that {@code --settings} selects; by default the session's daemon. */
    private void at(Given options, Consumer<Session> work) {
        var settings = settings(options);
        if (settings.isEmpty()) {
            work.accept(session);
            return;
        }
        var place = DaemonPlace.find(settings, session.options().socketFile(), System.getenv());
        try (var there = new Session(session.screen(), session.options(), place)) {
            work.accept(there);
        }
    }

    /** Repeats the request while the daemon is still leaving, because one call waits only briefly. */
    private static CallResult awaitEnd(Session session, String path, Supplier<Json.Fields> body,
            Duration limit) {
        for (var left = limit;; left = left.minus(REPORT_EVERY)) {
            boolean isLast = left.compareTo(REPORT_EVERY) <= 0;
            var wait = isLast ? left : REPORT_EVERY;
            // A call that breaks on a kept connection is repeated, and would find the daemon gone.
            session.api().close();
            var reply = session.api().tryPost(path, body.get().put("wait", Durations.text(wait)), wait);
            if (reply instanceof CallResult.Unreachable(var why) && !left.equals(limit)) {
                // It was leaving a moment ago.
                return new CallResult.Broken(why);
            }
            var leaving = departure(reply).filter(said -> said.ended() == DepartureEnd.LEAVING);
            if (isLast || leaving.isEmpty()) {
                return reply;
            }
            session.say("still leaving: " + String.join("; ", leaving.get().says()));
        }
    }

    private static Optional<Departed> departure(CallResult reply) {
        return reply instanceof CallResult.Done(var said)
                ? Optional.of(said.as(Departed.class))
                : Optional.empty();
    }

    private static void end(Session session, String path, Supplier<Json.Fields> body, Duration limit) {
        var reply = awaitEnd(session, path, body, limit);
        departure(reply).filter(said -> said.ended() != DepartureEnd.LEFT).ifPresent(said -> {
            throw Refusal.because((said.ended() == DepartureEnd.STAYS
                    ? "this node stays in the cluster: "
                    : "still leaving after " + Durations.text(limit) + ": ")
                    + String.join("; ", said.says()));
        });
        // The daemon may exit and close the connection before it replies.
        if (!(reply instanceof CallResult.Broken)) {
            session.api().accept(reply);
        }
        if (!new DaemonStarter(session).waitUntilGone()) {
            throw Refusal.because("the daemon is shutting down, but has not exited yet; its log: "
                    + session.place().log());
        }
    }

    private void waitIdle(Arguments arguments) {
        var options = arguments.options(new OptionParser().value(TIMEOUT).value(SETTINGS));
        if (options.words().size() > (options.text(TIMEOUT).isPresent() ? 0 : 1)) {
            throw Refusal.usage(arguments.command() + ": expected an option, got '"
                    + options.words().getLast() + "'");
        }
        var limit = options.words().stream().findFirst().map(ClusterLevel::limit)
                .orElseGet(() -> limit(options, session.options().limit()));
        at(options, there -> there.api().waitUntil("settled", limit));
    }

    private void status(Arguments arguments) {
        at(onlySettings(arguments),
                arguments.wantsJson()
                        ? there -> there.say(there.clusterStatusJson().value())
                        : ClusterLevel::status);
    }

    private static void status(Session session) {
        var status = session.clusterStatus();
        var source = status.source();
        var quorum = status.quorum();
        session.say("quorated " + source.version() + " runs on " + source.node() + ", cluster "
                + source.cluster());
        session.say("quorum: " + (quorum.isQuorate() ? "yes" : "NO") + ", lease: "
                + Durations.text(quorum.leaseRemaining()) + " left, DC: " + quorum.dc().orElse("none"));
        quorum.voters().forEach(voter -> session.say("  " + voterLine(voter) + status.node(voter.node())
                .flatMap(NodeLine::life).map(NodeLine.Life::version).filter(version -> !version.isEmpty())
                .map(version -> ", version " + version).orElse("")));
        status.touch().links()
                .forEach(link -> session.say("link " + link.number() + " to " + link.peer() + " ("
                        + link.to().host() + "): heartbeat " + EnumWords.word(link.heartbeats()) + ", log "
                        + EnumWords.word(link.log())));
        VoterCommands.underWay(quorum).forEach(session::say);
        session.say("socket: " + session.place().socket());
        session.say("log: " + (source.logFile().isEmpty() ? session.place().log() : source.logFile()));
    }

    /** Shows when a voter was last heard, and which nodes it hears. */
    static String voterLine(QuorumStatus.Vote voter) {
        var heard = voter.heardAgo().map(ago -> "heard " + Durations.text(ago) + " ago")
                .orElse("never heard");
        var hears = voter.hears().orElse(List.of());
        return voter.node() + ": " + (voter.isSelf() ? "this node" : heard)
                + (hears.isEmpty() ? "" : ", hears " + String.join(" ", hears));
    }

    private static Given onlySettings(Arguments arguments) {
        var options = arguments.options(new OptionParser().value(SETTINGS));
        if (!options.words().isEmpty()) {
            throw Refusal.usage(
                    arguments.command() + ": expected an option, got '" + options.words().getFirst() + "'");
        }
        return options;
    }

    private static Duration limit(Given options, Duration otherwise) {
        return options.text(TIMEOUT).map(ClusterLevel::limit).orElse(otherwise);
    }

    private static Duration limit(String word) {
        return Durations.parse(word).filter(limit -> limit.isPositive() && limit.compareTo(LONGEST) <= 0)
                .orElseThrow(() -> Refusal
                        .usage("'" + word + "' is not a time of at most 10min (60s, 2min, ...)"));
    }
}
