package org.quorate.agents;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentResult;
import org.quorate.agent.Vault;
import org.quorate.executor.LocalExecutor;
import org.quorate.executor.folders.ExecutorSettings;
import org.quorate.model.AgentName;

/**
 * A program that starts resources with addresses, then isolates the node without calling their agents. Its
 * arguments are a folder and the isolating process, {@code daemon} or {@code guardian}. It writes the
 * remaining addresses to a file.
 */
final class IsolationProgram {

    private static final AgentName IPADDR2 = AgentName.ocf("heartbeat", "IPaddr2");
    /** An agent whose addresses do not come from its parameters. */
    private static final AgentName FOREIGN = AgentName.ocf("acme", "service");
    private static final String ADDRESSES = "ip -o addr show dev v0";

    private final Path folder;
    private final ExecutorSettings settings;
    private final LocalExecutor executor;
    private final LinkedBlockingQueue<AgentResult> results = new LinkedBlockingQueue<>();
    private long ticket;

    private IsolationProgram(Path folder) throws Exception {
        this.folder = folder;
        settings = AgentLife.settings(folder, ocfRoot(folder));
        executor = LocalExecutor.open(settings, Vault.NONE,
                new LocalExecutor.Reports(results::add, results::add, (_, _) -> {}));
    }

    /** Creates an OCF root with Debian's agents and one from another provider. */
    private static Path ocfRoot(Path folder) throws Exception {
        var root = folder.resolve("ocf");
        var service = root.resolve("resource.d/acme/service");
        Files.createDirectories(service.getParent());
        var debian = Path.of("/usr/lib/ocf");
        Files.createSymbolicLink(root.resolve("lib"), debian.resolve("lib"));
        Files.createSymbolicLink(root.resolve("resource.d/heartbeat"),
                debian.resolve("resource.d/heartbeat"));
        Files.writeString(service,
                "#!/bin/sh\n[ \"$1\" = start ] || exit 7\n. '" + folder + "'/$OCF_RESOURCE_INSTANCE\n");
        Files.setPosixFilePermissions(service, PosixFilePermissions.fromString("rwxr-xr-x"));
        return root;
    }

    public static void main(String[] arguments) throws Exception {
        var program = new IsolationProgram(Path.of(arguments[0]));
        program.start();
        var resources = List.of("found", "told", "there", "foreign", "named", "plain", "begun", "route",
                "rule");
        switch (arguments[1]) {
            case "daemon" -> program.isolate(resources);
            case "guardian" -> program.callGuardian(resources);
            default -> throw new IllegalArgumentException(arguments[1]);
        }
        program.shell(ADDRESSES + " >left; { ip route; ip rule; } >routes");
        program.executor.processes().killAll();
        program.executor.close();
    }

    private void start() throws Exception {
        shell("ip addr add 10.9.0.19/24 dev v0; ip addr add 10.9.0.20/24 dev v0");
        run("found", AgentAction.MONITOR, IPADDR2, Map.of("ip", "10.9.0.19"));
        run("there", AgentAction.START, IPADDR2, Map.of("ip", "10.9.0.20"));
        run("told", AgentAction.START, IPADDR2, Map.of("ip", "10.9.0.21"));
        Files.writeString(folder.resolve("foreign"),
                "ip addr add 10.9.0.22/24 dev v0; ip addr add fd00:9::22/64 dev v0 nodad");
        run("foreign", AgentAction.START, FOREIGN, Map.of());
        Files.writeString(folder.resolve("exempt"), "ip addr add 10.9.0.23/24 dev v0");
        run("exempt", AgentAction.START, FOREIGN, Map.of());
        shell("ip addr add 10.9.0.24/24 dev v0");
        // The second address of each stands for an administrator's, added during the start.
        Files.writeString(folder.resolve("named"),
                "ip addr add 10.9.0.26/24 dev v0; ip addr add 10.9.0.27/24 dev v0");
        run("named", AgentAction.START, FOREIGN, Map.of("options", "--listen 10.9.0.26/24"));
        Files.writeString(folder.resolve("plain"),
                "ip addr add 10.9.0.28/24 dev v0; ip addr add 10.9.0.29/24 dev v0; "
                        + "touch '" + folder + "/added'; sleep 1000");
        submit("plain", AgentAction.START, FOREIGN, Map.of("address", "10.9.0.28"));
        Awaitility.await().until(() -> Files.exists(folder.resolve("added")));
        run("route", AgentAction.START, AgentName.ocf("heartbeat", "Route"),
                Map.of("destination", "10.99.0.0/24", "device", "v0"));
        shell("ip rule add from 10.98.0.1 table 7; ip rule add from 10.97.0.1 table 7");
        run("rule", AgentAction.MONITOR, AgentName.ocf("quorate", "IPrule"),
                Map.of("rule", "from 10.98.0.1 table 7"));
        Files.writeString(folder.resolve("begun"),
                "ip addr add 10.9.0.25/24 dev v0; touch '" + folder + "/up'; sleep 1000");
        submit("begun", AgentAction.START, FOREIGN, Map.of());
        Awaitility.await().until(() -> Files.exists(folder.resolve("up")));
        shell(ADDRESSES + " >before");
    }

    /** A resource without parameters has {@code isolation=kill}. */
    private void submit(String resource, AgentAction action, AgentName agent,
            Map<String, String> parameters) {
        executor.runner().run(++ticket, new AgentCall(resource, agent, action, new TreeMap<>(parameters),
                new TreeMap<>(parameters.isEmpty() ? Map.of("isolation", "kill") : Map.of()),
                Duration.ofSeconds(60)));
    }

    private void run(String resource, AgentAction action, AgentName agent, Map<String, String> parameters)
            throws Exception {
        submit(resource, action, agent, parameters);
        var result = results.take();
        if (result.outcome().code().number() != 0) {
            throw new IllegalStateException(resource + ": " + result);
        }
    }

    private void isolate(List<String> resources) {
        for (var resource : resources) {
            executor.pauses().kill(resource).join();
        }
    }

    private void callGuardian(List<String> resources) throws Exception {
        Files.writeString(settings.folders().run().resolve("holds"), resources.stream()
                .map(resource -> resource + " kill - 0\n")
                .collect(Collectors.joining("", "0 0 0\n1 0 0\n", "")));
        Files.writeString(settings.folders().run().resolve("deadline"), "1 0 0\n1 0 0\n");
        shell("perl '" + Namespace.GUARDIAN + "' '"
                + settings.folders().run() + "' " + settings.nodeToken() + " - now");
    }

    private void shell(String command) throws Exception {
        int status = new ProcessBuilder("sh", "-c", command).directory(folder.toFile()).inheritIO().start()
                .waitFor();
        if (status != 0) {
            throw new IllegalStateException(command + " ended with " + status);
        }
    }
}
