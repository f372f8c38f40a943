package org.quorate.crmsh.commands.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import org.quorate.codec.ClusterReplies.VotersChanged;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.Suggestion;
import org.quorate.state.Voter;
import org.quorate.status.NodeLine;
import org.quorate.status.QuorumStatus;

/** The commands of {@code crm cluster} that add, remove and replace voters. */
final class VoterCommands {

    private static final String PATH = "/v1/cluster/voters";
    private static final String ARBITER = "arbiter";

    private static final Duration SETTLING = Duration.ofSeconds(10);

    private final Session session;

    VoterCommands(Session session) {
        this.session = session;
    }

    List<ShellCommand> commands() {
        return List.of(
                ShellCommand
                        .of("add", "<node> [arbiter] <log address> <heartbeat address>...", Arity.atLeast(3),
                                this::add)
                        .withJson(),
                ShellCommand.of("remove", "[-F] <node> ...", Arity.atLeast(1), this::remove).alias("delete"),
                ShellCommand.of("replace", "<node> [<log address> <heartbeat address>...]", Arity.atLeast(1),
                        this::replace));
    }

    private void add(Arguments arguments) {
        var name = name(arguments);
        boolean isArbiter = arguments.text(1).equals(ARBITER);
        if (!isArbiter && arguments.text(1).indexOf(':') < 0) {
            throw Refusal.usage("'" + arguments.text(1) + "' is neither 'arbiter' nor an address HOST:PORT"
                    + Suggestion.hint(arguments.text(1), List.of(ARBITER)));
        }
        var places = addresses(arguments, isArbiter ? 2 : 1);
        var said = session.api().post(PATH, request("add", name).put("kind", isArbiter ? ARBITER : "node")
                .put("log", places.getFirst())
                .put("heartbeats", Json.texts(places.subList(1, places.size()))));
        if (arguments.wantsJson()) {
            session.say(said.value());
            return;
        }
        awaited(said.as(VotersChanged.class)).ifPresent(voter -> {
            session.say("voter " + voter.number() + " of node " + name
                    + " is awaited. Make its keys on the machine where the cluster was set up; DIR is "
                    + "the folder that contains ca:");
            session.say("  " + setUp(voter));
            session.say("then copy DIR/" + name + " to " + name + " as /etc/quorate, and type there:");
            session.say("  crm cluster start");
        });
    }

    void remove(Arguments arguments) {
        var options = arguments.options(new OptionParser().value("cluster-node", "-c").flag("force", "-F")
                .flag("yes", "-y").flag("quiet", "-q").flag("qdevice"));
        var names = new LinkedHashSet<>(options.words());
        names.addAll(options.all("cluster-node"));
        if (options.has("qdevice")) {
            session.clusterStatus().nodes().stream().filter(NodeLine::isArbiter)
                    .forEach(node -> names.add(node.name()));
        }
        if (names.isEmpty()) {
            throw Refusal.usage("remove: name the node to remove");
        }
        names.forEach(VoterCommands::checkName);
        for (var name : names) {
            // The change before the first may be that of an interrupted command.
            awaitSettledVoters(name.equals(names.getFirst()) ? SETTLING : session.options().limit());
            if (options.has("force")) {
                stopForRemoval(name);
            }
            remove(name);
        }
    }

    private void stopForRemoval(String name) {
        var status = session.clusterStatus();
        if (name.equals(status.source().node())) {
            throw Refusal.because("a node cannot remove itself; type this on another node");
        }
        if (status.node(name).filter(NodeLine::isMember).isPresent()) {
            if (status.votes() <= status.quorum().majority()) {
                throw Refusal.because(
                        "stopping " + name + " would end the quorum; start or add another voter first");
            }
            new ClusterServices(session, session.options().limit()).stop(List.of(name));
            session.api().waitUntil("gone:" + name, session.options().limit());
        }
    }

    /**
     * Waits until the previous voter change has settled, because voters change one at a time. After a timeout
     * the daemon refuses the next change and gives the reason.
     */
    private boolean awaitSettledVoters(Duration limit) {
        long deadline = System.nanoTime() + limit.toNanos();
        var status = session.clusterStatus();
        while (status.quorum().isSettling() && System.nanoTime() < deadline) {
            status = session.nextStatus(status);
        }
        return !status.quorum().isSettling();
    }

    private void remove(String name) {
        QuorumForecast.tell(session, QuorumForecast.afterRemovalOf(name, session.status()));
        session.api().post(PATH, request("remove", name));
        session.say("node " + name + " is no longer a voter" + (awaitSettledVoters(SETTLING)
                ? ""
                : "; if it runs, leave it on until crm cluster status says that this has settled"));
    }

    private void replace(Arguments arguments) {
        var name = name(arguments);
        var request = request("replace", name);
        if (arguments.size() > 1) {
            var places = addresses(arguments, 1);
            request.put("log", places.getFirst())
                    .put("heartbeats", Json.texts(places.subList(1, places.size())));
        }
        var said = session.api().post(PATH, request).as(VotersChanged.class);
        awaited(said).ifPresent(voter -> {
            session.say("node " + name + " is to return as voter " + voter.number() + ". On " + name + ":");
            if (arguments.size() > 1) {
                session.say("  in /etc/quorate/quorated.conf: "
                        + "peer." + name + " = " + voter.setting());
            }
            session.say("  quorated rejoin --number " + voter.number());
            session.say("  crm cluster start");
            if (said.needsToken()) {
                session.say("If /etc/quorate is lost too, let it join again instead. This prints the "
                        + "line to paste there: crm cluster token");
                return;
            }
            session.say(
                    "If its keys in /etc/quorate are lost too, do not type rejoin. Make new keys on the "
                            + "machine where the cluster was set up; DIR is the folder that contains ca:");
            session.say("  " + setUp(voter));
            session.say("and copy DIR/" + name + " to " + name + " as /etc/quorate");
        });
    }

    private static String setUp(Voter voter) {
        return "quorated setup --join " + voter.name() + " --number " + voter.number()
                + " --out DIR " + voter.setting();
    }

    private static Optional<Voter> awaited(VotersChanged said) {
        return said.awaited().stream().findFirst();
    }

    /** Describes the voter change in progress; empty if there is none. */
    static List<String> underWay(QuorumStatus quorum) {
        var lines = new ArrayList<String>();
        if (quorum.isSettling()) {
            lines.add("the last change of the voters is settling; the next can be made after that");
        }
        quorum.awaited().forEach(voter -> lines.add("voter " + voter.number() + " of " + voter.name()
                + " is awaited at " + voter.log()
                + "; start its daemon there, or cancel that with crm cluster remove " + voter.name()));
        return lines;
    }

    private static Json.Fields request(String how, String node) {
        return Json.object().put("how", how).put("node", node);
    }

    private static String name(Arguments arguments) {
        checkName(arguments.text(0));
        return arguments.text(0);
    }

    private static void checkName(String name) {
        if (!NodeName.isValid(name)) {
            throw Refusal.usage("'" + name + "' is not a node name");
        }
    }

    /** Parses the log address and at least one heartbeat address. */
    private static List<String> addresses(Arguments arguments, int from) {
        var places = arguments.from(from);
        if (places.size() < 2) {
            throw Refusal.usage(arguments.command() + ": expected the address of the log and at least one for"
                    + " heartbeats, each HOST:PORT");
        }
        for (var place : places) {
            try {
                HostPort.parse(place);
            } catch (IllegalArgumentException e) {
                throw Refusal.usage("'" + place + "' is not an address HOST:PORT");
            }
        }
        return places;
    }
}
