package org.quorate.pacemaker;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;

/** The primitives among some resources, counted by agent as {@code crm_mon --brief} prints them. */
record BriefLines(Map<String, List<Primitive>> byAgent) {

    static BriefLines of(Collection<ScheduledResource> resources) {
        return new BriefLines(
                resources.stream().filter(Primitive.class::isInstance).map(Primitive.class::cast)
                        .collect(Collectors.groupingBy(Report::agent, TreeMap::new, Collectors.toList())));
    }

    /** A line for each agent and node. */
    Stream<String> active() {
        return byAgent.keySet().stream().flatMap(agent -> byNode(agent, ""));
    }

    /** The same with the totals, and with the agents that run nowhere. */
    Stream<String> all() {
        return byAgent.entrySet().stream().flatMap(one -> one.getValue().stream().anyMatch(Report::isActive)
                ? byNode(one.getKey(), "/" + one.getValue().size())
                : Stream.of(line("0/" + one.getValue().size(), one.getKey())));
    }

    /** For resources that are listed under their node. */
    Stream<String> withoutNodes() {
        return byAgent.entrySet().stream()
                .map(one -> line(Integer.toString(one.getValue().size()), one.getKey()) + " ");
    }

    private Stream<String> byNode(String agent, String total) {
        return byAgent.getOrDefault(agent, List.of()).stream().flatMap(one -> one.active().stream())
                .collect(Collectors.groupingBy(Node::name, TreeMap::new, Collectors.counting())).entrySet()
                .stream().map(node -> line(node.getValue() + total, agent) + " " + node.getKey());
    }

    private static String line(String count, String agent) {
        return count + "\t(" + agent + "):\tActive";
    }
}
