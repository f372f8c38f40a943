package org.quorate.decision;

import java.util.Map;
import java.util.Optional;
import org.quorate.model.ResourceId;
import org.quorate.state.work.Reason;

/** Suggests a remedy for a reason: a command to run, or an event to wait for. */
final class Remedies {

    /** Why a removed resource keeps a possible owner. */
    static final String UNTIL_PROBED = "it is stopped once that node is online and not in maintenance";

    private Remedies() {}

    static Optional<String> of(Reason reason, ResourceId resource) {
        var facts = reason.facts();
        var node = facts.getOrDefault("node", "?");
        // Commands do not take the instance number of a clone.
        var named = facts.getOrDefault("resource", resource.value()).replaceFirst(":\\d+$", "");
        return switch (reason.kind()) {
            case NODE_STANDBY -> Optional.of(facts.containsKey("operation")
                    ? "crm resource cleanup " + named + " " + node
                    : "crm node online " + node);
            case NODE_LOST, NODE_ABSENT -> Optional.of("start node " + node + " (crm cluster start there)");
            case NODE_LEAVING -> Optional.of("start node " + node + " again once it has left");
            case TARGET_ROLE -> Optional.of(facts.containsKey("option")
                    ? "crm configure property " + facts.get("option") + "=false"
                    : "crm resource start " + named);
            case LOCATION, COLOCATION, ORDER -> Optional.of(facts.containsKey("dependent")
                    ? "see crm resource why " + facts.get("dependent") + " " + node
                    : "change or delete constraint "
                            + facts.getOrDefault("constraint", facts.getOrDefault("group", "?")));
            case GROUP -> Optional.of("see crm resource why " + facts.getOrDefault("with", "?"));
            // The text of a refusal has its remedy, so that the status shows it too.
            case THRESHOLD, BLOCKED, FAILED -> facts.containsKey("refused")
                    ? Optional.empty()
                    : Optional.of("fix the cause, then crm resource cleanup " + named + " " + node);
            case FENCING -> facts.containsKey("spared")
                    ? Optional.empty()
                    : Optional.of(fencing(facts, node, named));
            case UNMANAGED -> Optional.of(switch (facts.getOrDefault("scope", "node")) {
                case "cluster" -> "crm configure property maintenance-mode=false";
                case "resource" -> "crm resource manage " + named;
                default -> "crm node ready " + node;
            });
            case ASYMMETRIC -> Optional.of("crm configure location with a score for " + node);
            case HEALTH -> Optional.of("repair node " + node + ", or set allow-unhealthy-nodes for " + named);
            case DATA_LOSS -> Optional.of((facts.containsKey("unknown")
                    ? "let ocf:quorate:MysqlPosition run on " + facts.get("unknown")
                    : "let " + node + " catch up, or bring " + facts.get("holder") + " back")
                    + "; or accept the loss: crm resource "
                    + (facts.containsKey("attribute")
                            ? "promote " + named
                            : "meta " + named + " set data-loss allow"));
            case TICKET -> Optional.of("grant ticket " + facts.getOrDefault("ticket", "?"));
            case CAPACITY -> Optional.of("free capacity on " + node);
            case SHUTDOWN_LOCK -> Optional.of("start node " + facts.getOrDefault("to", "?")
                    + ", or crm resource cleanup " + named);
            case DISCOVERY ->
                Optional.of("crm configure location with resource-discovery=exclusive for " + node);
            case INSTANCE_LIMIT -> Optional.of("raise " + facts.getOrDefault("limit", "clone-max"));
            case CONTAINER -> Optional.of("see crm resource why " + facts.getOrDefault("container", "?"));
            case UNKNOWN_STATE -> Optional.of(facts.containsKey("limit")
                    ? "wait for that, at most " + facts.get("limit")
                    : "wait for the probe on " + node);
            case STICKINESS, MOVE, BETTER_NODE -> Optional.of("crm resource move " + named);
            case POSSIBLE_OWNER -> Optional.of(possibleOwner(facts.getOrDefault("why", ""), node));
            case NOT_RUNNING, NO_NODE, TOO_MANY, REMOVED, WATCH, CHANGED, RESTART, NODE_FREE, PROMOTION_SCORE,
                    ROLE ->
                Optional.empty();
        };
    }

    private static String fencing(Map<String, String> facts, String node, String resource) {
        if (facts.containsKey("paused")) {
            return "repair the fence device, then wait or try at once with crm resource cleanup " + resource
                    + "; or, when " + node + " is certainly off, crm node confirm-dead " + node;
        }
        if (facts.getOrDefault("why", "").equals("it is being fenced")) {
            return "wait until " + node + " has been fenced";
        }
        return "configure a fence device that covers " + node + " (crm configure primitive ... stonith:...);"
                + " or, when " + node + " is certainly off, crm node confirm-dead " + node
                + "; for the next time also: 'watchdog = auto' in quorated.conf on each node, or meta "
                + "isolation=kill if killing its processes is enough";
    }

    private static String possibleOwner(String why, String node) {
        if (why.equals(UNTIL_PROBED)) {
            return "wait for that; or, when " + node + " is certainly off, crm node confirm-dead " + node;
        }
        if (why.contains("left alone")) {
            return "end the maintenance; or, when " + node + " is certainly off, crm node confirm-dead "
                    + node;
        }
        if (why.contains("has a grace")) {
            return "wait; or, when " + node + " is certainly off, crm node confirm-dead " + node;
        }
        return why.contains("under way") ? "wait for the start on " + node : "crm node ready " + node;
    }
}
