package org.quorate.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.quorate.membership.HostPort;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;
import org.quorate.state.NodeStatus;
import org.quorate.state.Voter;

/** The queries of Corosync's commands, for monitoring programs and fence_scsi. */
final class CorosyncTools {

    static final OptionParser QUORUMTOOL = CommonOptions.parser().flag("status", "-s").flag("list", "-l")
            .flag("parsable", "-p").flag("addresses", "-i");
    static final OptionParser CFGTOOL = CommonOptions.parser().flag("status", "-s");
    static final OptionParser CMAPCTL = CommonOptions.parser().value("get", "-g").flag("values", "-b");

    private CorosyncTools() {}

    /** Exits with 2 without quorum. */
    static ToolStep quorum(Given given, Files files) {
        var cluster = files.cluster();
        var voters = files.around().voters();
        var heard = voters.stream().map(Voter::name).filter(files.around().heard()::contains).toList();
        boolean isQuorate = cluster.quorum() == LocalCluster.Quorum.HELD;
        var lines = new ArrayList<String>();
        if (!given.has("list")) {
            lines.addAll(List.of("Quorum information", "------------------",
                    "Date:             " + Report.time(cluster.now(), files.zone()), "Quorum provider:  "
                            + "quorate",
                    "Nodes:            " + heard.size(), "Node ID:          " + cluster.id(cluster.self()),
                    "Ring ID:          " + cluster.state().voters().version(),
                    "Quorate:          " + (isQuorate ? "Yes" : "No"), "", "Votequorum information",
                    "----------------------", "Expected votes:   " + voters.size(),
                    "Highest expected: " + voters.size(), "Total votes:      " + heard.size(),
                    "Quorum:           " + (voters.size() / 2 + 1) + (isQuorate ? "  " : " Activity blocked"),
                    "Flags:            " + (isQuorate ? "Quorate " : ""), ""));
        }
        var device = given.has("parsable");
        lines.addAll(List.of("Membership information", "----------------------",
                "    Nodeid      Votes" + (device ? "    Qdevice" : "") + " Name"));
        heard.forEach(node -> lines.add("%10d          1%s %s%s".formatted(cluster.id(node),
                device ? "         NR" : "", node, node.equals(cluster.self()) ? " (local)" : "")));
        return new ToolStep.Says(isQuorate || given.has("list") ? CrmExit.OK : CrmExit.NOT_QUORATE,
                MonitorText.text(lines), "");
    }

    static ToolStep links(Given given, Files files) {
        if (!given.has("status")) {
            throw new Refused(CrmExit.USAGE, "only -s is supported");
        }
        var cluster = files.cluster();
        var voters = files.around().voters();
        var lines = new ArrayList<>(List.of("Local node ID " + cluster.id(cluster.self()) + ", transport "
                + "quorate"));
        var own = voters.stream().filter(voter -> voter.name().equals(cluster.self()))
                .flatMap(voter -> voter.heartbeats().stream()).toList();
        for (int link = 0; link < own.size(); link++) {
            lines.addAll(List.of("LINK "
                    + "ID " + link + " udp", "\taddr\t= " + host(own.get(link)), "\tstatus:"));
            for (var voter : voters) {
                var word = files.around().isConnected(voter.name(), link) ? "connected" : "disconnected";
                lines.add("\t\tnodeid: %10d:\t%s".formatted(cluster.id(voter.name()),
                        voter.name().equals(cluster.self()) ? "localhost" : word));
            }
        }
        return ToolStep.Says.lines(lines);
    }

    private static String host(String address) {
        return HostPort.parse(address).host();
    }

    /**
     * A node's place in the list is its number, because fence_scsi makes the node's reservation key from that
     * place. It must not change when another node is added.
     */
    static ToolStep keys(Given given, Files files) {
        var keys = new TreeMap<String, String>();
        keys.put("totem.cluster_name", "(str) = " + files.around().cluster());
        for (var voter : files.around().voters()) {
            if (voter.kind() == NodeStatus.Kind.NODE) {
                var node = "nodelist.node." + LocalCluster.number(voter.name());
                keys.put(node + ".name", "(str) = " + voter.name());
                keys.put(node + ".nodeid", "(u32) = " + files.cluster().id(voter.name()));
                keys.put(node + ".ring0_addr", "(str) = " + host(voter.log()));
                keys.put("runtime.members." + files.cluster().id(voter.name()) + ".status",
                        "(str) = " + (files.around().heard().contains(voter.name()) ? "joined" : "left"));
            }
        }
        var wanted = given.text("get").map(List::of).orElse(given.words());
        keys.keySet().removeIf(key -> !wanted.isEmpty() && wanted.stream().noneMatch(key::startsWith));
        if (keys.isEmpty() && given.has("get")) {
            throw new Refused(CrmExit.ERROR, "there is no key " + given.needed("get"));
        }
        return ToolStep.Says
                .lines(keys.entrySet().stream().map(key -> key.getKey() + " " + key.getValue()).toList());
    }
}
