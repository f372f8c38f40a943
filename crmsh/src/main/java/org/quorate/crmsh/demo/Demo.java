package org.quorate.crmsh.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabPlan;
import org.quorate.crmsh.lab.NamespaceSupport;

/**
 * The entry point of {@code crm demo}, which shows a real failover between three local nodes. The nodes and
 * their disks disappear when this process exits, even if it is killed.
 */
public final class Demo {

    private static final int DONE = 0;
    private static final int FAILED = 1;
    private static final int USAGE = 2;
    private static final int PAUSE_MS = 1200;

    private static final String HELP = """
            usage: crm demo [mysql|witness|pair] [--plain] [--no-prompt] [--measure [RUNS]]

            Starts three nodes on this machine, each in its own network namespace, and loads
            config-examples/web-vip. It shows what a client sees when the active node dies, when
            it returns, during a planned move and in a blackout. Then it opens the crm prompt of
            the running cluster, and prints the address of its page. Quitting removes
            everything. It needs no root.

            With mysql: a database on two machines with a kernel and a replicated disk (DRBD)
            each, and an arbiter (config-examples/mysql-drbd). The machine that serves loses its
            power while a client writes; no acknowledged row is lost.

            With witness: the same on two machines only, with a shared disk as their witness.
            That one ends without a prompt.
            With pair: an address on two machines only (config-examples/pair-gateway),
            through a power loss and a pulled cable.

              --plain          plain lines, no pauses, no prompt; the default without a terminal
              --no-prompt      exit instead of opening the prompt
              --measure [RUNS] take the figures of docs/reference/evidence.md instead (20 runs of each;
                               10 of mysql)
            """;

    private Demo() {}

    /** Runs the demo and returns the exit code: 0 for success, 1 for failure, 2 for wrong usage. */
    public static int run(List<String> arguments) {
        var isTerminal = isTerminal();
        try (var display = Display.open(false)) {
            return switch (DemoOptions.parse(arguments)) {
                case DemoOptions.Help() -> {
                    HELP.lines().forEach(display::say);
                    yield DONE;
                }
                case DemoOptions.Wrong(var message) -> {
                    display.say("crm demo: " + message + "; see crm demo --help");
                    yield USAGE;
                }
                case DemoOptions.Measure(var subject, var runs) -> {
                    if (subject == DemoOptions.Subject.MYSQL) {
                        DatabaseStory.measure(display, home(), runs);
                    } else {
                        Measurement.run(display, home(), runs);
                    }
                    yield DONE;
                }
                case DemoOptions.Show(var subject, var looks, var end) -> show(subject,
                        isTerminal && looks == DemoOptions.Looks.AS_ALLOWED, end == DemoOptions.End.PROMPT);
            };
        } catch (IOException e) {
            return failed(e);
        }
    }

    /** Whether stdin and stdout are a terminal. Otherwise JDK 25 returns no console by default. */
    @SuppressWarnings("SystemConsoleNull")
    private static boolean isTerminal() {
        var console = System.console();
        return console != null && console.isTerminal();
    }

    private static int failed(IOException e) {
        try (var display = Display.open(false)) {
            display.say("crm demo: " + e.getMessage());
        }
        return FAILED;
    }

    private static Path home() throws IOException {
        var home = LabCluster.homeOfThisProgram().orElseThrow(() -> new IOException(
                "this crm is not part of a distribution: run ./crm demo in a checkout, or bin/crm demo"));
        if (!Files.isReadable(home.resolve(WebVip.FILE))) {
            throw new IOException(
                    home.resolve(WebVip.FILE) + " is missing: the distribution is not complete");
        }
        return home;
    }

    private static int show(DemoOptions.Subject subject, boolean isLive, boolean wantsPrompt)
            throws IOException {
        var home = home();
        var plan = switch (subject) {
            case WEB -> LabPlan.of("n1", "n2", "n3");
            case PAIR -> LabPlan.of("n1", "n2");
            case MYSQL -> MysqlDrbd.plan();
            case WITNESS -> MysqlDrbd.pair();
        };
        try (var lab = Lab.open(plan)) {
            var cluster = switch (subject) {
                case WEB, PAIR -> play(lab, home, isLive);
                case MYSQL, WITNESS -> DatabaseStory.tell(lab, home, Display.open(isLive));
            };
            // The prompt needs a node that is no virtual machine.
            if (isLive && wantsPrompt && subject != DemoOptions.Subject.WITNESS) {
                explainPrompt(subject, cluster);
                DemoPrompt.open(cluster);
            }
        }
        return DONE;
    }

    private static void explainPrompt(DemoOptions.Subject subject, LabCluster cluster) throws IOException {
        try (var display = Display.open(false)) {
            display.say("");
            display.say(
                    "The cluster is still running. You are on "
                            + DemoPrompt.node(cluster).name()
                            + ". Things to try:");
            var resource = subject == DemoOptions.Subject.MYSQL ? "disk" : "web";
            display.say("  status --watch      resource why " + resource + "      node standby n2      help");
            display.say("  survive             history incident");
            if (subject != DemoOptions.Subject.MYSQL) {
                display.say("Its page; the browser warns once, because the cluster made the certificate:");
                display.say(DemoPage.address(cluster));
            }
            display.say("quit ends the demo and removes the cluster.");
        }
    }

    private static LabCluster play(Lab lab, Path home, boolean isLive) throws IOException {
        boolean isPair = lab.nodes().size() == 2;
        var nodes = isPair ? "two nodes" : "three nodes";
        var service = isPair ? WebVip.ofPair(home, lab) : WebVip.of(home, lab);
        try (var display = Display.open(isLive)) {
            display.heading(
                    "Quorate: " + nodes + ", one service, on this machine");
            introduce(display, nodes, lab.isolation());
            var cluster = LabCluster.setUp(lab,
                    new LabCluster.Plan("demo", home, List.of(), LabCluster.Security.TLS));
            DemoPage.turnOn(cluster);
            display.event("lab", "quorated setup has made keys and settings for n1, n2" + (isPair
                    ? ""
                    : ", n3"));
            List<String> summary;
            try (var stage = new Stage(display, cluster, service)) {
                var story = new WebStory(display, stage, isLive ? PAUSE_MS : 0);
                if (isPair) {
                    story.tellOfPair();
                } else {
                    story.tell();
                }
                summary = story.summary();
            }
            display.table(List.of());
            display.heading("");
            summary.forEach(display::say);
            return cluster;
        }
    }

    private static void introduce(Display display, String nodes, NamespaceSupport isolation) {
        switch (isolation) {
            case NamespaceSupport.Namespaces namespaces ->
                display.event("lab", "a bridge, " + nodes + " and a client in namespaces"
                        + (namespaces.asRoot() ? "" : ", without root"));
            case NamespaceSupport.LoopbackOnly(var reason) -> {
                display.say(reason);
                display.say(
                        "So the nodes are processes on loopback ports, and a Dummy stands in for "
                                + "the address.");
            }
        }
    }
}
