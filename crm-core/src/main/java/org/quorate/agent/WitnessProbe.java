package org.quorate.agent;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;
import org.quorate.model.WitnessAgents;

/**
 * One step with which a node tries a witness before it is configured. It travels as the call of an inquiry.
 *
 * @param id the same for all steps of one command
 * @param boots the id of each data node's boot, by the node's name
 * @param isForced whether other data, or another cluster's witness, may be overwritten
 */
public record WitnessProbe(String id, Step step, FenceDevice device, SortedMap<String, String> boots,
        boolean isForced) {

    /** No resource can have this id, so no configuration can pose as a step. */
    private static final String RESOURCE = "witness probe";
    private static final String STEP = "step";
    private static final String BOOT = "boot.";

    /** The steps, in order. Every node takes one before any takes the next. */
    public enum Step {
        /** Writes nothing. */
        INSPECT,
        /** One node formats the disks, or creates the object. */
        PREPARE,
        /** Writes to the node's mailbox, and tries a stale condition. */
        SIGN,
        /** Looks for the signatures of all nodes. */
        CONFIRM,
        /** Takes back what the node has written, after a step has failed. */
        UNDO
    }

    /**
     * Has every node take every step, and returns the first failure. They take turns, so that two never claim
     * the same slot.
     *
     * @param taken why that node has failed in that step, if it has
     */
    public Optional<String> takeAll(BiFunction<NodeName, WitnessProbe, Optional<String>> taken) {
        var nodes = boots.keySet().stream().map(NodeName::new).toList();
        for (var next : EnumSet.range(Step.INSPECT, Step.CONFIRM)) {
            for (var node : next == Step.PREPARE ? nodes.subList(0, 1) : nodes) {
                var why = taken.apply(node, at(next));
                if (why.isPresent()) {
                    return Optional.of("on " + node + ": " + why.get() + nodes.reversed().stream()
                            .filter(_ -> next != Step.INSPECT)
                            .flatMap(writer -> taken.apply(writer, at(Step.UNDO))
                                    .map(left -> "; a write of " + writer + " may be left: " + left).stream())
                            .collect(Collectors.joining()));
                }
            }
        }
        return Optional.empty();
    }

    private WitnessProbe at(Step next) {
        return new WitnessProbe(id, next, device, boots, isForced);
    }

    public AgentCall call() {
        var meta = new TreeMap<>(Map.of(STEP, step.name(), "id", id, "force", Boolean.toString(isForced)));
        boots.forEach((node, boot) -> meta.put(BOOT + node, boot));
        return new AgentCall(RESOURCE, WitnessAgents.OWN, AgentAction.VALIDATE_ALL, device.parameters(), meta,
                Duration.ofMinutes(1));
    }

    /** Empty for any other call. */
    public static Optional<WitnessProbe> of(AgentCall call) {
        var boots = new TreeMap<String, String>();
        call.meta().subMap(BOOT, BOOT + Character.MAX_VALUE)
                .forEach((name, boot) -> boots.put(name.substring(BOOT.length()), boot));
        return Stream.of(Step.values())
                .filter(step -> call.resource().equals(RESOURCE) && step.name().equals(call.meta().get(STEP)))
                .findFirst()
                .map(step -> new WitnessProbe(call.meta().getOrDefault("id", ""), step,
                        new FenceDevice(call.resource(), call.agent().type(), call.parameters()), boots,
                        Boolean.parseBoolean(call.meta().get("force"))));
    }
}
