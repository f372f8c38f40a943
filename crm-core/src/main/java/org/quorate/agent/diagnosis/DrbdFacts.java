package org.quorate.agent.diagnosis;

import java.util.List;
import java.util.regex.Pattern;
import org.quorate.agent.AgentCall;

/**
 * The facts collected on a node to diagnose a DRBD resource.
 *
 * @param node the node's name in the cluster and in {@code uname -n}
 * @param resource the id of the cluster resource
 * @param name the resource's name in DRBD's files
 * @param definition the stdout and stderr of {@code drbdadm dump}
 * @param kernel the last lines of the kernel log
 */
public record DrbdFacts(String node, String resource, String name, String definition, String kernel) {

    private static final Pattern ON = Pattern.compile("(?m)^\\s*on \"?([^\\s\"{]+)\"? *\\{");
    private static final Pattern HANDSHAKE = Pattern.compile("Handshake .*successful");

    /** The name in DRBD's files, from the agent's parameters. */
    public static String name(AgentCall call) {
        return call.parameters().getOrDefault("drbd_resource", "");
    }

    /** Combines the facts in a call with the collected output. */
    public static DrbdFacts of(AgentCall call, String definition, String kernel) {
        return new DrbdFacts(call.meta().getOrDefault("on_node", "this node"), call.resource(), name(call),
                definition, kernel);
    }

    /** The peers in the DRBD resource's definition. */
    List<String> others() {
        return ON.matcher(definition).results().map(found -> found.group(1))
                .filter(other -> !other.equals(node)).distinct().toList();
    }

    /** The kernel log of this resource since the last successful handshake. */
    String sinceHandshake(List<DrbdStatus.Disk> disks) {
        var lines = kernel.lines().filter(line -> line.contains("drbd " + name + ":")
                || line.contains("drbd " + name + " ") || line.contains("drbd " + name + "/")
                || disks.stream().anyMatch(disk -> line.contains("drbd" + disk.minor() + ":"))).toList();
        int from = lines.size();
        while (from > 0 && !HANDSHAKE.matcher(lines.get(from - 1)).find()) {
            from--;
        }
        return String.join("\n", lines.subList(from, lines.size()));
    }

    /** Advice for a disk that is not up to date: where to get the data, and what to do if no peer has it. */
    String withoutTheOthers() {
        var there = others().isEmpty() ? "the machine that has them" : String.join(" or ", others());
        return "start " + there
                + ", and they are copied from there. Only if they are lost there, or both disks"
                + " are new, type on " + node + ": 'drbdadm primary --force " + name + "', then 'drbdadm"
                + " secondary " + name + "'";
    }

    /** The command that makes the cluster retry. */
    String again() {
        return "'crm resource cleanup " + resource + " " + node + "'";
    }
}
