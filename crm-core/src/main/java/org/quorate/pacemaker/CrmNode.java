package org.quorate.pacemaker;

import java.util.stream.Collectors;
import org.quorate.membership.NodeName;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;
import org.quorate.pacemaker.LocalCluster.Quorum;

/** {@code crm_node}: names, numbers and membership of nodes. */
final class CrmNode {

    static final OptionParser OPTIONS = CommonOptions.parser().flag("name", "-n").flag("list", "-l")
            .flag("partition", "-p").flag("quorum", "-q").flag("cluster-id", "-i").value("name-for-id", "-N")
            .flag("quiet", "-Q").flag("force", "-f").value("remove", "-R");

    private CrmNode() {}

    static ToolStep run(Given given, LocalCluster cluster) {
        if (given.has("remove")) {
            throw new Refused(CrmExit.NOT_IMPLEMENTED,
                    "a node is removed with: crm cluster remove " + given.needed("remove"));
        }
        if (given.has("partition")) {
            return ToolStep.Says
                    .out(cluster.nodes().stream().filter(cluster::isReachable).map(NodeName::value)
                            .collect(Collectors.joining(" ")));
        }
        if (given.has("list")) {
            return new ToolStep.Says(CrmExit.OK, cluster.nodes().stream().map(node -> line(cluster, node))
                    .collect(Collectors.joining()), "");
        }
        if (given.has("quorum")) {
            return ToolStep.Says.out(cluster.quorum() == Quorum.HELD ? "1" : "0");
        }
        if (given.has("cluster-id")) {
            return ToolStep.Says.out(Long.toString(cluster.id(cluster.self())));
        }
        if (given.has("name-for-id")) {
            return ToolStep.Says.out(nameOf(given.needed("name-for-id"), cluster));
        }
        if (given.has("name")) {
            return ToolStep.Says.out(cluster.self().value());
        }
        throw new Refused(CrmExit.USAGE, "one of -n, -l, -p, -q, -i is missing");
    }

    private static String line(LocalCluster cluster, NodeName node) {
        return cluster.id(node) + " " + node + " " + (cluster.isReachable(node) ? "member" : "lost")
                + "\n";
    }

    private static String nameOf(String number, LocalCluster cluster) {
        return cluster.nodes().stream()
                .filter(node -> Long.toString(cluster.id(node)).equals(number))
                .map(NodeName::value).findFirst().orElseThrow(
                        () -> new Refused(CrmExit.NO_SUCH, "there is no node with the number " + number));
    }
}
