package org.quorate.compare;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.Installed;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabCommand;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabProcess;
import org.quorate.crmsh.lab.NamespaceSupport;
import org.quorate.crmsh.lab.Output;

/** Debian's Corosync, Pacemaker and crmsh with their default timing. It needs root. */
final class PacemakerStack implements Stack {

    private static final List<Installed> NEEDS = List.of(new Installed("corosync", "corosync"),
            new Installed("pacemakerd", "pacemaker"), new Installed("/usr/share/crmsh", "crmsh"));
    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(60);
    private static final String LOG = "pacemaker.log";

    PacemakerStack(Lab lab) throws IOException {
        Installed.provide("the comparison", NEEDS);
        if (!lab.isolation().equals(new NamespaceSupport.Namespaces(true))) {
            throw new IOException("Pacemaker needs a lab of namespaces and root, because it switches users");
        }
        for (var node : lab.nodes()) {
            var disk = node.seenFromHere(node.disk());
            Files.writeString(disk.resolve("corosync.conf"), corosyncConf(lab.nodes()));
            Files.writeString(disk.resolve("hosts"), hosts(lab.nodes()));
        }
    }

    private static String corosyncConf(List<LabNode> nodes) {
        var text = new StringBuilder("""
                totem {
                    version: 2
                    cluster_name: compare
                }
                quorum {
                    provider: corosync_votequorum
                    two_node: %d
                }
                logging {
                    to_stderr: yes
                    to_syslog: no
                    timestamp: hires
                }
                nodelist {
                """.formatted(nodes.size() == 2 ? 1 : 0));
        for (var node : nodes) {
            text.append("node {\nname: %s\nnodeid: %d\nring0_addr: %s\n}\n".formatted(node.name(),
                    nodes.indexOf(node) + 1, node.address()));
        }
        return text.append("}\n").toString();
    }

    /** crmsh ignores a node whose name does not resolve. */
    private static String hosts(List<LabNode> nodes) {
        var text = new StringBuilder("127.0.0.1 localhost\n");
        nodes.forEach(node -> text.append(node.address()).append(' ').append(node.name()).append('\n'));
        return text.toString();
    }

    @Override
    public LabProcess start(LabNode node) throws IOException {
        var prepared = node.exec("sh", "-c", BundledScript.of(Stack.class, "pacemaker-folders.sh"));
        if (!prepared.succeeded()) {
            throw new IOException("no folders for Pacemaker on " + node.name() + ": " + prepared.text());
        }
        return node.start(LabCommand.of("sh", "-c", BundledScript.of(Stack.class, "pacemaker.sh"))
                .loggingTo(node.disk().resolve(LOG)));
    }

    /** Kills pacemakerd too. It would otherwise wait for Corosync, and the node would count as running. */
    @Override
    public void killDaemon(LabNode node) throws IOException {
        var killed = node.exec("sh", "-c", "kill -KILL $(cat /run/corosync.pid /run/pacemakerd.pid)");
        if (!killed.succeeded()) {
            throw new IOException("no corosync to kill on " + node.name() + ": " + killed.text());
        }
    }

    @Override
    public void afterDeath(LabNode node) {
        // The units of Corosync and Pacemaker run nothing then.
    }

    @Override
    public Output crm(LabNode node, String... words) throws IOException {
        var command = new ArrayList<>(List.of("env", "HOME=/run/home", "/usr/sbin/crm"));
        command.addAll(List.of(words));
        return node.exec(command, COMMAND_LIMIT);
    }

    @Override
    public List<String> statusCommand(LabNode node) {
        return List.of("env", "/usr/sbin/crm_mon", "-1");
    }

    @Override
    public Optional<String> dc(LabNode node) throws IOException {
        var output = node.exec("crmadmin", "--quiet", "--dc_lookup", "--timeout", "1s");
        return Optional.of(output.text().strip()).filter(name -> output.succeeded() && !name.isEmpty());
    }

    @Override
    public boolean isSettled(List<LabNode> members) throws IOException {
        var command = new ArrayList<>(
                List.of("sh", "-c", BundledScript.of(Stack.class, "pacemaker-settled.sh"), "sh"));
        members.stream().map(LabNode::name).sorted().forEach(command::add);
        return members.getFirst().exec(command, COMMAND_LIMIT).succeeded();
    }

    @Override
    public String logTail(LabNode node, int lines) throws IOException {
        var all = Files.readAllLines(node.seenFromHere(node.disk().resolve(LOG)),
                StandardCharsets.ISO_8859_1);
        return String.join("\n", all.subList(Math.max(0, all.size() - lines), all.size()));
    }
}
