package org.quorate.crmsh.commands.session;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.quorate.cib.Element;
import org.quorate.codec.Json;
import org.quorate.display.StatusFailures;

/**
 * The last result of one operation on one node, from the status section of the CIB.
 *
 * @param key such as {@code monitor_10000}
 * @param at when the result last changed, in ISO 8601; empty if not recorded
 */
public record RecordedOperation(String node, String resource, String key, long exit, String at, long tookMs) {

    public static List<RecordedOperation> of(List<Element> nodeStates) {
        var all = new ArrayList<RecordedOperation>();
        for (var node : nodeStates) {
            var resources = node.child("lrm").flatMap(lrm -> lrm.child("lrm_resources"))
                    .map(Element::children).orElse(List.of());
            resources.forEach(resource -> resource.children("lrm_rsc_op").forEach(
                    operation -> all.add(of(node.attribute("uname", ""), resource.id(), operation))));
        }
        return all;
    }

    private static RecordedOperation of(String node, String resource, Element operation) {
        long changed = number(operation, "last-rc-change");
        return new RecordedOperation(node, resource,
                operation.attribute("operation", "") + "_" + number(operation, "interval"),
                number(operation, "rc-code"), changed == 0 ? "" : Instant.ofEpochSecond(changed).toString(),
                number(operation, "exec-time"));
    }

    private static long number(Element element, String name) {
        var text = element.attribute(name, "");
        return text.matches("-?\\d{1,12}") ? Long.parseLong(text) : 0;
    }

    public String line() {
        return resource + " on " + node + ": "
                + (key.equals("monitor_0") ? "probe" : StatusFailures.operation(key)) + ", exit " + exit;
    }

    public String lineWithTimes() {
        return at.isEmpty() ? line() : line() + ", at " + at + ", took " + tookMs + "ms";
    }

    public Json json() {
        return Json.object().put("resource", resource).put("node", node).put("operation", key)
                .put("exit", exit).putUnlessEmpty("at", at).put("took", tookMs + "ms").done();
    }
}
