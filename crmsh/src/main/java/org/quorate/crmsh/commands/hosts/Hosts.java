package org.quorate.crmsh.commands.hosts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.crmsh.commands.session.KnownNames;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.model.Problem;
import org.quorate.model.text.Durations;
import org.quorate.model.text.Printable;
import org.quorate.model.text.ShellWord;

/** Runs shell commands on nodes: directly on this one, through ssh on the others. */
public final class Hosts {

    /** The host name for this machine. It works even before the machine has a node name. */
    public static final String HERE = "localhost";

    private static final Pattern HOST = Pattern.compile("(\\w[\\w.-]*@)?[\\w:][\\w.:-]*");
    private static final Duration STATUS_LIMIT = Duration.ofSeconds(5);

    private final Session session;
    private final Duration limit;
    private final List<String> sshOptions;
    private final String self;
    private final List<String> nodes;

    /** The result of a command on one host. */
    public static final class Finished {

        private final String host;
        private final int exit;
        private final byte[] output;
        private final String error;

        Finished(String host, int exit, byte[] output, String error) {
            this.host = host;
            this.exit = exit;
            this.output = output;
            this.error = error;
        }

        public String host() {
            return host;
        }

        public int exit() {
            return exit;
        }

        public byte[] bytes() {
            return output;
        }

        public String text() {
            return new String(output, StandardCharsets.UTF_8);
        }

        public String error() {
            return error;
        }

        public Problem problem() {
            return new Problem(host, "exit " + exit + (error.isEmpty() ? "" : ": " + error));
        }

        public Finished orRefuse() {
            if (exit != 0) {
                throw Refusal.of(List.of(problem()));
            }
            return this;
        }
    }

    public Hosts(Session session) {
        this(session, session.options().limit());
    }

    /**
     * Uses another time limit than the usual one.
     *
     * @param limit how long each command may take
     */
    public Hosts(Session session, Duration limit) {
        this(session, limit, List.of());
    }

    /**
     * Uses more options for ssh.
     *
     * @param sshOptions more arguments for ssh, before the host
     */
    public Hosts(Session session, List<String> sshOptions) {
        this(session, session.options().limit(), sshOptions);
    }

    private Hosts(Session session, Duration limit, List<String> sshOptions) {
        this.sshOptions = List.copyOf(sshOptions);
        this.session = session;
        this.limit = limit;
        var status = session.status(STATUS_LIMIT).filter(told -> !told.source().node().isEmpty());
        if (status.isPresent()) {
            self = status.get().source().node();
            nodes = status.get().quorum().voterNames();
        } else {
            var settings = NodeSettings.read(session.place().settings());
            self = settings.node().orElse(HERE);
            nodes = settings.peers();
        }
    }

    /** Where Quorate is installed. The other nodes have it there too, or on their PATH. */
    public static Path home() {
        var home = System.getProperty("quorate.home", "");
        return Path.of(home.isEmpty() ? "/usr/lib/quorate" : home);
    }

    /** Joins words into a shell command line, quoting them as needed. */
    public static String line(String... words) {
        return Arrays.stream(words).map(ShellWord::of).collect(Collectors.joining(" "));
    }

    /** A command line that runs {@code crm} or {@code quorated}, from QUORATE_BIN if the host sets it. */
    public static String program(String... words) {
        return "PATH=${QUORATE_BIN:-" + line(home() + "/bin") + "}:$PATH " + line(words);
    }

    /** A command line that runs {@code crm} with this shell's settings file, and its longer timeout. */
    public String crm(String... words) {
        var timeout = session.options().limit();
        return program("crm", "--settings", session.place().settings().toAbsolutePath().toString())
                + (timeout.compareTo(ShellOptions.LIMIT) > 0 ? " -t " + Durations.text(timeout) : "") + " "
                + line(words);
    }

    public String self() {
        return self;
    }

    /** The named nodes, or all if none is named. Without a daemon, the node list comes from the settings. */
    public List<String> nodes(List<String> named) {
        if (nodes.isEmpty()) {
            throw Refusal.because("no nodes are known: quorated does not answer, and "
                    + session.place().settings() + " names no peer");
        }
        named.forEach(node -> KnownNames.check("node", node, nodes));
        return named.isEmpty() ? nodes : named.stream().distinct().toList();
    }

    public Finished run(String host, String command) {
        return run(host, command, new byte[0]);
    }

    public Finished run(String host, String command, byte[] input) {
        return runOnAll(List.of(host), command, input).getFirst();
    }

    public List<Finished> runOnAll(List<String> hosts, String command) {
        return runOnAll(hosts, command, new byte[0]);
    }

    /** Runs a command on all hosts at once. The results are in the order of the hosts. */
    public List<Finished> runOnAll(List<String> hosts, String command, byte[] input) {
        var lines = hosts.stream().map(host -> on(host, command)).toList();
        var running = new ArrayList<HostProcess>();
        try {
            for (int i = 0; i < hosts.size(); i++) {
                running.add(new HostProcess(hosts.get(i), lines.get(i), input, session.environment()));
            }
            var results = new ArrayList<Finished>();
            for (var process : running) {
                results.add(process.await(limit));
            }
            return results;
        } catch (IOException e) {
            throw Refusal.because("the command cannot be run: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Refusal.because("interrupted; the command may still run on other nodes");
        } finally {
            running.forEach(HostProcess::close);
        }
    }

    private String on(String host, String command) {
        if (host.equals(self) || host.equals(HERE)) {
            return command;
        }
        if (!HOST.matcher(host).matches()) {
            throw Refusal.usage("'" + host + "' is not [USER@]HOST");
        }
        boolean needsSudo = host.contains("@") && !host.startsWith("root@");
        return "exec ssh " + line(sshOptions.toArray(String[]::new)) + " " + line("-o", "BatchMode=yes", "-o",
                "ConnectTimeout=10", reachable(host),
                needsSudo ? line("sudo", "-n", "sh", "-c", command) : command);
    }

    /** A node's name need not be a host name. Its address in the settings is used then. */
    private String reachable(String host) {
        var known = NodeSettings.read(session.place().settings()).host(host);
        try {
            return known.isEmpty() || InetAddress.getAllByName(host).length > 0 ? host : known.get();
        } catch (UnknownHostException e) {
            return isInSshConfiguration(host) ? host : known.orElse(host);
        }
    }

    private boolean isInSshConfiguration(String host) {
        var file = Path.of(session.environment().getOrDefault("HOME", "/root"), ".ssh/config");
        try (var lines = Files.lines(file)) {
            return lines.map(line -> List.of(line.strip().split("\\s+")))
                    .anyMatch(words -> words.getFirst().equalsIgnoreCase("Host") && words.contains(host));
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }

    /** Prints each host's output under its name. Refuses if the command failed anywhere. */
    public void report(List<Finished> results) {
        for (var result : results) {
            session.say("[" + result.host() + "]");
            result.text().lines().forEach(session::say);
            if (result.exit() == 0 && !result.error().isEmpty()) {
                session.screen().errorLine(Printable.text(result.error()));
            }
        }
        refuseFailures(results);
    }

    public static void refuseFailures(List<Finished> results) {
        var problems = results.stream().filter(result -> result.exit() != 0).map(Finished::problem).toList();
        if (!problems.isEmpty()) {
            throw Refusal.of(problems);
        }
    }
}
