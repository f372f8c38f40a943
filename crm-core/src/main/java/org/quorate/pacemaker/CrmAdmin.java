package org.quorate.pacemaker;

import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;

/** {@code crmadmin}: whether a node's daemon answers, and who is DC. */
final class CrmAdmin {

    static final OptionParser OPTIONS = CommonOptions.parser().value("status", "-S").flag("dc_lookup", "-D")
            .optionalValue("nodes", "-N").flag("pacemakerd", "-P").value("timeout", "-t")
            .flag("bash-export", "-B").flag("quiet", "-q");

    private CrmAdmin() {}

    static ToolStep run(Given given, LocalCluster cluster) {
        return switch (given.oneOf("status", "dc_lookup", "nodes", "pacemakerd")) {
            case "dc_lookup" -> dc(given, cluster);
            case "nodes" -> new ToolStep.Says(CrmExit.OK,
                    MonitorText.text(cluster.nodes().stream().map(node -> given.has("quiet")
                            ? node.value()
                            : "member node: " + node + " (" + cluster.id(node) + ")").toList()),
                    "");
            case "pacemakerd" -> ToolStep.Says.out("Status of pacemakerd: 'Pacemaker is running'");
            default -> status(given, cluster);
        };
    }

    private static ToolStep dc(Given given, LocalCluster cluster) {
        if (cluster.dc().isEmpty()) {
            throw new Refused(CrmExit.NO_SUCH, "no DC is known");
        }
        return ToolStep.Says
                .out(given.has("quiet") ? cluster.dc() : "Designated Controller is: " + cluster.dc());
    }

    /** A reachable member counts as answering, because its heartbeats are recent. */
    private static ToolStep status(Given given, LocalCluster cluster) {
        var node = cluster.node(given.needed("status"));
        if (!cluster.isReachable(node)) {
            throw new Refused(CrmExit.TIMEOUT, "node " + node + " does not answer");
        }
        var state = node.value().equals(cluster.dc()) ? "S_IDLE" : "S_NOT_DC";
        return ToolStep.Says
                .out(given.has("quiet") ? state : "Controller on " + node + " in state " + state + ": ok");
    }
}
