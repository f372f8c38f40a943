package org.quorate.decision.plan;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.quorate.decision.situation.ResourceView;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.model.DataPosition;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work;

/** The data positions of the nodes for one promotable resource, and what a promotion would lose. */
final class Replicas {

    /** The prefix of the node attribute with which an operator accepts a loss. */
    private static final String CONSENT = "data-loss-agreed-";
    /** The time after a demotion in which the last transactions and position samples may still arrive. */
    private static final Duration CATCH_UP = Duration.ofSeconds(5);

    private final Situation situation;
    private final ResourceView resource;
    private final String dataLoss;
    private final SortedMap<NodeName, DataPosition> positions = new TreeMap<>();
    /** A hash of all positions, so that consent to one loss does not cover another. */
    private final String fingerprint;
    /** Most agents, such as DRBD's, report no positions. Their promotions must not wait for one. */
    private final boolean arePositionsExpected;

    /**
     * The data that a node lacks.
     *
     * @param transactions how many; {@link Long#MAX_VALUE} if unknown
     */
    record Gap(NodeName node, long transactions, Reason reason) {}

    Replicas(Situation situation, ResourceView resource) {
        this.situation = situation;
        this.resource = resource;
        var meta = situation.attributes().meta(resource.primitive());
        dataLoss = meta.getOrDefault("data-loss", "ask").toLowerCase(Locale.ROOT);
        var said = new StringBuilder();
        situation.state().nodes().forEach((node, status) -> {
            var text = status.attributes().getOrDefault(DataPosition.ATTRIBUTE + resource.id(), "");
            if (situation.state().voters().allow(node)) {
                DataPosition.parse(text).ifPresent(position -> positions.put(node, position));
                said.append(node).append('=').append(text).append(' ');
            }
        });
        fingerprint = UUID.nameUUIDFromBytes(said.toString().getBytes(StandardCharsets.UTF_8)).toString();
        arePositionsExpected = meta.containsKey("data-loss") || !positions.isEmpty();
    }

    boolean mayLoseData() {
        return dataLoss.equals("allow");
    }

    boolean isAgreed(NodeName node) {
        return dataLoss.equals("ask") && situation.node(node)
                .flatMap(view -> view.facts().attribute(CONSENT + resource.id())).filter(fingerprint::equals)
                .isPresent();
    }

    /** Whether an instance is being demoted, or was a moment ago. */
    boolean areCatchingUp() {
        var progress = situation.state().progress();
        return progress.transition().actions().stream()
                .anyMatch(action -> action.work() instanceof Work.Run run && run.task() == Work.Task.DEMOTE
                        && run.resource().equals(resource.id()) && !progress.hasEnded(action))
                || resource.history().on().values().stream()
                        .flatMap(observed -> Stream.ofNullable(observed.known().operations().get("demote_0")))
                        .anyMatch(demoted -> Duration.between(demoted.at(), situation.now()).abs()
                                .compareTo(CATCH_UP) < 0);
    }

    /** Empty if the node has every transaction that any other node is known to have. */
    Optional<Gap> gap(NodeName node) {
        var unknown = Stream.concat(Stream.of(node), resource.history().activeNodes().stream())
                .filter(one -> !positions.containsKey(one)).findFirst();
        if (unknown.isPresent() && arePositionsExpected && !mayLoseData()) {
            return Optional.of(gap(node, Long.MAX_VALUE, Map.of("unknown", unknown.get().value())));
        }
        var own = positions.getOrDefault(node, DataPosition.NOTHING);
        return positions.entrySet().stream().map(other -> {
            long lacks = own.missingFrom(other.getValue());
            return gap(node, lacks, Map.of("lacks", Long.toString(lacks), "holder", other.getKey().value()));
        }).filter(gap -> gap.transactions() > 0).max(Comparator.comparingLong(Gap::transactions));
    }

    private Gap gap(NodeName node, long transactions, Map<String, String> what) {
        var facts = new TreeMap<>(what);
        facts.putAll(Map.of("node", node.value(), "resource", resource.id().value(), "data-loss", dataLoss));
        if (dataLoss.equals("ask")) {
            facts.putAll(Map.of("attribute", CONSENT + resource.id(), "value", fingerprint));
        }
        return new Gap(node, transactions, new Reason(Reason.Kind.DATA_LOSS, facts));
    }
}
