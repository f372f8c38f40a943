package org.quorate.crmsh.commands.cluster;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.codec.ClusterReplies.VotersChanged;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.commands.hosts.Hosts;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.model.Problem;
import org.quorate.model.text.EnumWords;
import org.quorate.model.text.IpAddress;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;

/**
 * {@code cluster init} and {@code join}: run {@code quorated setup}, copy each node's folder through ssh and
 * start the daemons. The CA stays in the folder {@code setup} beside the settings of the node that ran init.
 */
final class ClusterBootstrap {

    private static final int LOG_PORT = 7480;
    private static final int HEARTBEAT_PORT = 7481;
    /** The data folder of a node whose settings are in the usual place. */
    static final String DATA = "/var/lib/quorate";
    private static final int FIRST_TOKENS = 2;

    private final Session session;
    private final Hosts hosts;
    private final Path settings;
    private final Path setup;

    ClusterBootstrap(Session session) {
        this.session = session;
        this.hosts = new Hosts(session);
        this.settings = session.place().settings().toAbsolutePath();
        this.setup = settings.resolveSibling("setup");
    }

    void init(Arguments arguments) {
        var options = options(arguments,
                new OptionParser().value("name", "-n").value("node", "--nodes", "-N").value("admin-ip", "-A")
                        .value("arbiter", "--qnetd-hostname").value("transport", "-t").flag("unicast", "-u")
                        .flag("enable-sbd", "-S").value("sbd-device", "-s")
                        .value("ocfs2-device", "--gfs2-device", "-o", "-g").flag("cluster-lvm2", "-C")
                        .value("mount-point", "-m"));
        var here = NewNode.probe(hosts, Hosts.HERE, options.all("interface"), settings);
        var links = options.has("interface") ? here.interfaces() : List.<String>of();
        var nodes = new ArrayList<>(List.of(here));
        options.all("node").stream().flatMap(value -> Arrays.stream(value.strip().split("[ ,;]+")))
                .distinct().filter(host -> !host.replaceFirst(".*@", "").equals(here.name()))
                .forEach(host -> nodes.add(NewNode.probe(hosts, host, links, settings)));
        var words = new ArrayList<>(List.of("quorated", "setup", "--cluster",
                options.text("name").orElse("hacluster"), "--out", setup.toString()));
        nodes.forEach(node -> words.add(node.setupWord()));
        for (var host : options.all("arbiter")) {
            nodes.add(NewNode.probe(hosts, host, links, settings));
            words.addAll(List.of("--arbiter", nodes.getLast().setupWord()));
        }
        confirm(options, "Create a cluster of "
                + nodes.stream().map(NewNode::setupWord).collect(Collectors.joining(" ")) + "?");
        hosts.run(Hosts.HERE, withoutUnusedSetUp() + Hosts.program(words.toArray(String[]::new))).orRefuse()
                .error().lines()
                .forEach(session.screen()::errorLine);
        session.say(setup + " has the key that admits new machines; leave it there until all have joined");
        nodes.forEach(node -> install(Hosts.HERE, node, options));
        start(nodes);
        if (nodes.size() == 1) {
            printTokens();
        }
        options.text("admin-ip")
                .ifPresent(
                        ip -> hosts
                                .run(Hosts.HERE, hosts.crm("configure", "primitive", "admin-ip",
                                        "ocf:quorate:IPaddr", "ip=" + ip, "op", "monitor", "interval=10s"))
                                .orRefuse());
    }

    /**
     * Begins a command line. A mark says that no node has the keys in the folder yet, so after an
     * interruption they can be made anew.
     */
    private String withoutUnusedSetUp() {
        return ("if ! test -e %2$s; then mkdir -p %3$s && : >%1$s; "
                + "elif test -e %1$s; then mv -T %2$s \"$(mktemp -d %2$s.old.XXXXXX)\"; fi; ")
                .formatted(unusedMark(), Hosts.line(setup.toString()),
                        Hosts.line(String.valueOf(setup.getParent())));
    }

    private String unusedMark() {
        return Hosts.line(setup + ".unused");
    }

    /** The cluster runs, whether or not this works. */
    private void printTokens() {
        try {
            TokenCommand.print(session, FIRST_TOKENS, Json.object());
        } catch (Refusal refusal) {
            session.warn(List.of(new Problem("crm cluster token", String.join("; ", refusal.lines()))));
        }
    }

    void join(Arguments arguments) {
        var options = options(arguments,
                new OptionParser().value("cluster-node", "-c").flag("arbiter").value("token"));
        if (options.has("token")) {
            joinWithToken(options);
            return;
        }
        var seed = options.text("cluster-node").orElseThrow(
                () -> Refusal.usage("join: paste a line of 'crm cluster token', or use ssh: -c [USER@]HOST"));
        var here = NewNode.probe(hosts, Hosts.HERE, options.all("interface"), settings);
        hosts.run(seed, Hosts.line("test", "-d", setup.resolve("ca").toString()) + " || { "
                + Hosts.line("echo",
                        "the CA is not in " + setup
                                + "; name the node that ran init, or use: crm cluster add")
                + " >&2; exit 1; }").orRefuse();
        confirm(options, "Join the cluster of " + seed + " as " + here.setupWord() + "?");
        var places = " " + places(here);
        var added = hosts.run(seed, hosts.crm("cluster", "add", "--json", here.name())
                + (options.has("arbiter") ? " arbiter" : "") + places).orRefuse();
        var voter = JsonAt.root(Json.read(added.bytes())).as(VotersChanged.class).awaited().getFirst();
        try {
            hosts.run(seed,
                    Hosts.program("quorated", "setup", "--join", here.name(), "--number",
                            Integer.toString(voter.number()), "--out", setup.toString(),
                            EnumWords.word(voter.kind())) + places)
                    .orRefuse();
        } catch (Refusal refusal) {
            // Remove the new voter again: while it is awaited, it blocks all other voter changes.
            hosts.run(seed, hosts.crm("cluster", "remove", here.name())).orRefuse();
            throw refusal;
        }
        install(seed, here, options);
        start(List.of(here));
    }

    private static String places(NewNode node) {
        return Hosts.line(Stream.concat(Stream.of(node.addresses().getFirst() + ":" + LOG_PORT),
                node.addresses().stream().map(address -> address + ":" + HEARTBEAT_PORT))
                .toArray(String[]::new));
    }

    private void joinWithToken(Given options) {
        var host = Stream.concat(options.words().stream(), options.all("cluster-node").stream())
                .toList();
        if (host.size() != 1) {
            throw Refusal.usage("join: expected HOST --token TOKEN, as 'crm cluster token' prints it");
        }
        var here = NewNode.probe(hosts, Hosts.HERE, options.all("interface"), settings);
        var enrolled = hosts.run(Hosts.HERE,
                Hosts.program("quorated", "enrol", settings.toString(), isUsualPlace() ? DATA : "data",
                        host.getFirst(), watchdog(options).orElse(""), "", here.name(),
                        options.has("arbiter") ? "arbiter" : "node")
                        + " " + places(here),
                options.text("token").orElse("").getBytes(StandardCharsets.UTF_8));
        if (enrolled.exit() != 0) {
            throw Refusal.because("not joined: " + enrolled.error());
        }
        start(List.of(here));
    }

    private boolean isUsualPlace() {
        return settings.equals(DaemonPlace.SETTINGS);
    }

    private static Optional<String> watchdog(Given options) {
        return options.text("watchdog")
                .or(() -> Optional.of("auto").filter(_ -> options.has("enable-sbd")));
    }

    /** Continues a command line, and adds the watchdog to the settings. */
    private String watchdogLine(Given options) {
        return watchdog(options)
                .map(device -> " && " + Hosts.line("echo", "watchdog = " + device) + " >>"
                        + Hosts.line(settings.toString()))
                .orElse("");
    }

    /** Parses the options, and refuses unsupported ones before anything is changed. */
    private Given options(Arguments arguments, OptionParser own) {
        var options = arguments.options(own.flag("yes", "-y").flag("quiet", "-q").value("interface", "-i")
                .value("watchdog", "-w").flag("use-ssh-agent").flag("no-overwrite-sshkey"));
        if (!options.words().isEmpty() && !options.has("token")) {
            throw Refusal.because(options.words().getFirst() + ": " + insteadOf(options.words().getFirst()));
        }
        if (options.has("sbd-device")) {
            throw Refusal.because(insteadOf("sbd") + "; -S sets the watchdog up");
        }
        if (Stream.of("ocfs2-device", "cluster-lvm2", "mount-point").anyMatch(options::has)) {
            throw Refusal.because(insteadOf("ocfs2"));
        }
        if (options.text("admin-ip").filter(ip -> IpAddress.parse(ip).isEmpty()).isPresent()) {
            throw Refusal.usage("-A takes an IP address, such as 10.0.0.100");
        }
        if (options.text("watchdog").filter(device -> !device.matches("auto|/[\\w/.-]+")).isPresent()) {
            throw Refusal.usage("-w takes auto or a device, such as /dev/watchdog0");
        }
        if (!settings.endsWith("quorated.conf")) {
            throw Refusal.usage("the settings file of a new node must be named quorated.conf");
        }
        return options;
    }

    private static String insteadOf(String stage) {
        return switch (stage) {
            case "ssh", "ssh_merge" -> "the cluster itself needs no ssh; install keys with ssh-copy-id";
            case "firewalld" ->
                "open TCP port " + LOG_PORT + " and UDP port " + HEARTBEAT_PORT + " between the nodes";
            case "csync2" -> "the cluster replicates its configuration; for other files: crm cluster copy";
            case "sbd" -> SbdLevel.ADVICE;
            case "qdevice" -> "an arbiter does this job; type there: crm cluster join -c HOST --arbiter";
            case "admin" -> "type: crm configure primitive admin-ip ocf:quorate:IPaddr ip=ADDRESS";
            case "ocfs2", "gfs2" -> "cluster file systems need corosync's DLM; mount a Filesystem resource"
                    + " on one node at a time";
            default -> "there are no stages; leave this word out";
        };
    }

    private void confirm(Given options, String question) {
        if (!options.has("yes") && !session.confirms(question)) {
            throw Refusal.because("nothing done");
        }
    }

    /** Copies a node's folder from the host that made it. */
    private void install(String from, NewNode node, Given options) {
        var source = setup.resolve(node.name()).toString();
        var folder = String.valueOf(settings.getParent());
        var archive = hosts.run(from, Hosts.line("tar", "-C", source, "-cf", "-", ".")).orRefuse();
        var moveData = " && " + Hosts.line("cd", folder) + " && mkdir -p -m 700 " + DATA + " && mv "
                + "data/voter.json " + DATA + " && rmdir data && sed -i 's|^data = data$|data "
                + "= " + DATA + "|' quorated.conf";
        var copied = hosts.run(node.host(),
                Hosts.line("mkdir", "-p", folder) + " && " + Hosts.line("tar", "-C", folder, "-xpf", "-")
                        + " && rm -f " + unusedMark()
                        + (isUsualPlace() ? moveData : "") + watchdogLine(options),
                archive.bytes());
        if (copied.exit() != 0) {
            throw Refusal.because(
                    copied.problem() + "\n  To go on, copy " + setup + "/NODE from " + from + " to " + folder
                            + " on each node that lacks it, then: crm cluster start --all");
        }
    }

    private void start(List<NewNode> nodes) {
        Hosts.refuseFailures(
                hosts.runOnAll(nodes.stream().map(NewNode::host).toList(), hosts.crm("cluster", "start")));
        for (var node : nodes) {
            session.api().waitUntil("member:" + node.name(), session.options().limit());
            session.say(node.name() + " is online");
        }
        if (!Files.exists(Hosts.home().resolve("lib/package-hook")) && !Files.isSymbolicLink(
                Path.of("/etc/systemd/system/multi-user.target.wants/quorated.service"))) {
            session.say("to start at boot, install the unit (man quorated), then: crm cluster enable --all");
        }
    }
}
