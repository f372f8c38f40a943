package org.quorate.crmsh.commands.cluster;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.codec.ClusterReplies.JoinLine;
import org.quorate.codec.Json;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.commands.configure.Staging;
import org.quorate.crmsh.commands.hosts.DaemonStarter;
import org.quorate.crmsh.commands.hosts.Hosts;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.model.Problem;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.text.OptionParser;

/** {@code cluster change-node}: this node leaves, and joins again under another name or address. */
final class ChangeNodeCommand {

    private static final Duration INVITE_LIMIT = Duration.ofMinutes(1);
    private static final Duration ENROL_LIMIT = Duration.ofMinutes(2);
    private static final String WITH_TOKEN = "repeat the command with HOST --token TOKEN, as 'crm cluster "
            + "token' prints them on another node";

    private final Session session;
    private final Runnable stop;
    private final Hosts hosts;
    /** This file exists from before the command stops the daemon until it has started it again. */
    private final Path mark;
    private final Map<String, String> settings;

    /** Where to join, and the token for it. */
    private record Ticket(String host, String token) {}

    /** @param stop makes this node leave the cluster */
    ChangeNodeCommand(Session session, Runnable stop) {
        this.session = session;
        this.stop = stop;
        mark = Path.of(session.place().settings().toAbsolutePath() + ".changing");
        hosts = new Hosts(session, ENROL_LIMIT);
        settings = DaemonPlace.values(session.place().settings());
    }

    void run(Arguments arguments) {
        var options = arguments.options(new OptionParser().value("name", "-n").value("interface", "-i")
                .value("token").flag("yes", "-y"));
        var before = settings.getOrDefault("node", "");
        var was = List.of(settings.getOrDefault("peer." + before, "").strip().split("\\s+", -1));
        if (was.size() < 3) {
            throw Refusal.because("this machine is no node: " + session.place().settings() + " does not name "
                    + "it");
        }
        var name = options.text("name").orElse(before);
        var place = place(was, options.all("interface"));
        if (!NodeName.isValid(name) || options.words().size() != (options.has("token") ? 1 : 0)) {
            throw Refusal.usage(NodeName.isValid(name)
                    ? "change-node: expected --name NAME or -i INTERFACE|ADDRESS; a HOST needs --token"
                    : "'" + name + "' is not a node name");
        }
        if (name.equals(before) && place.equals(was) && !options.has("token")) {
            // An interrupted command may have written the new settings.
            if (options.has("name") || options.has("interface")) {
                startIfInterrupted(name);
            }
            if (!DaemonStarter.answers(session.place()) || !finish(name)) {
                session.say("this node is " + name + " at " + place.get(1) + "; change that with --name or "
                        + "-i");
            }
            return;
        }
        if (!options.has("yes") && !session.confirms("Services move away from this node, and the keys "
                + "in the cluster's setup folder may stop working. Make " + before + " " + name + " "
                + "at " + place.get(1) + "?")) {
            throw Refusal.because("nothing was done");
        }
        change(before, name, place,
                options.text("token").map(token -> new Ticket(options.words().getFirst(), token)));
    }

    /** The kind and the addresses, with the ports that they had. */
    private List<String> place(List<String> was, List<String> wanted) {
        if (wanted.isEmpty()) {
            return was;
        }
        if (wanted.size() != was.size() - 2) {
            throw Refusal.usage("this cluster has " + (was.size() - 2) + " heartbeat links; give -i once for "
                    + "each");
        }
        var addresses = NewNode.addresses(hosts, wanted);
        return Stream.concat(Stream.of(was.getFirst()), IntStream.range(1, was.size())
                .mapToObj(
                        at -> addresses.get(Math.max(0, at - 2)) + ":" + HostPort.parse(was.get(at)).port()))
                .toList();
    }

    private void change(String before, String name, List<String> place, Optional<Ticket> given) {
        if (given.isEmpty()) {
            startIfInterrupted(before);
        }
        boolean wasRunning = DaemonStarter.answers(session.place());
        if (wasRunning && !name.equals(before)
                && session.clusterStatus().quorum().voterNames().contains(name)) {
            throw Refusal.because("the name " + name + " is taken; nothing was done");
        }
        var ticket = given.orElseGet(this::invitation);
        var enrolment = Hosts.line(Stream.concat(
                Stream.of(session.place().settings().toAbsolutePath().toString(),
                        settings.getOrDefault("data", "data"), ticket.host(), "", before, name),
                place.stream()).toArray(String[]::new));
        if (wasRunning) {
            enrol("--check " + enrolment, ticket, "This node goes on as before.");
        }
        hosts.run(Hosts.HERE, ": >" + Hosts.line(mark.toString())).orRefuse();
        if (wasRunning) {
            stop.run();
        }
        enrol(enrolment, ticket, "To go on as before: crm cluster start. Or " + WITH_TOKEN);
        new DaemonStarter(session).start(Optional.empty());
        session.api().waitUntil("member:" + name, session.options().limit());
        session.say(name + " is online at " + place.get(1));
        finish(name);
    }

    /** A daemon that somebody has stopped on purpose stays off. */
    private void startIfInterrupted(String name) {
        if (Files.notExists(mark) || DaemonStarter.answers(session.place())) {
            return;
        }
        try {
            new DaemonStarter(session).start(Optional.empty());
            session.api().waitUntil("member:" + name, session.options().limit());
        } catch (Refusal refusal) {
            throw Refusal.because(String.join("\n", refusal.lines()) + "\n  To go on, " + WITH_TOKEN);
        }
    }

    private void enrol(String words, Ticket ticket, String otherwise) {
        var enrolled = hosts.run(Hosts.HERE, Hosts.program("quorated", "enrol") + " " + words,
                ticket.token().getBytes(StandardCharsets.UTF_8));
        if (enrolled.exit() != 0) {
            throw Refusal.because("not changed: " + enrolled.error() + "\n  " + otherwise);
        }
    }

    private Ticket invitation() {
        var reply = session.api().tryPost("/v1/cluster/token", Json.object().put("elsewhere", true),
                INVITE_LIMIT);
        try {
            var said = session.api().accept(reply).as(JoinLine.class);
            return new Ticket(said.host(), said.token());
        } catch (Refusal refusal) {
            throw Refusal.because(String.join("; ", refusal.lines()) + "\n  This node goes on as before. "
                    + "Or " + WITH_TOKEN);
        }
    }

    /**
     * Puts the new name into the configuration, which also ends the node's standby. False if that is done.
     */
    private boolean finish(String name) {
        var _ = mark.toFile().delete();
        var staging = new Staging(session);
        var former = staging.now().node(new NodeName(name))
                .map(node -> node.attributes().values().get("quorate-renamed-from"));
        former.map(old -> new NodeRenaming(old, name)).ifPresent(renaming -> {
            var wanted = renaming.in(staging.now());
            staging.workspace().stage(List.of(new ConfigurationEdit.Replace(wanted)));
            staging.commit(true, "cluster change-node --name " + name);
            session.warn(renaming.leftIn(wanted).stream().map(id -> new Problem("resource " + id,
                    "still names " + renaming.before() + "; change that if it means this node")).toList());
        });
        return former.isPresent();
    }
}
