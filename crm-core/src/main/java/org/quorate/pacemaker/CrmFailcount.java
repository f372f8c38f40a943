package org.quorate.pacemaker;

import org.quorate.model.text.Durations;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;

/** {@code crm_failcount}: how often a resource has failed on a node. */
final class CrmFailcount {

    static final OptionParser OPTIONS = CommonOptions.parser().flag("query", "-G", "--get-value")
            .flag("delete", "-D", "--delete-attr").value("resource", "-r", "--resource-id")
            .value("operation", "-n").value("interval", "-I").value("node", "-N", "--uname", "-U")
            .flag("quiet", "-q", "-Q");

    private static final long INFINITY = 1_000_000;

    private CrmFailcount() {}

    static ToolStep run(Given given, LocalCluster cluster) {
        var node = given.text("node").map(cluster::node).orElse(cluster.self());
        var name = NodeValues.FAIL_COUNT + given.needed("resource") + "#" + given.text("operation")
                .map(operation -> operation + "_" + interval(given)).orElse("");
        if (given.oneOf("query", "delete").equals("delete")) {
            return NodeValues.delete(cluster, node, name);
        }
        long count = 0;
        for (var value : NodeValues.of(cluster, node).entrySet()) {
            if (given.has("operation") ? value.getKey().equals(name) : value.getKey().startsWith(name)) {
                count += value.getValue().equals("INFINITY") ? INFINITY : Long.parseLong(value.getValue());
            }
        }
        var text = count >= INFINITY ? "INFINITY" : Long.toString(count);
        var shown = given.has("operation") ? name : name.substring(0, name.length() - 1);
        return ToolStep.Says
                .out(given.has("quiet") ? text : "scope=status  name=" + shown + " value=" + text);
    }

    private static long interval(Given given) {
        var text = given.text("interval").orElse("0");
        return Durations.parse(text).orElseThrow(
                () -> new Refused(CrmExit.USAGE, "'" + text + "' is not a duration such as 10s"))
                .toMillis();
    }
}
