package org.quorate.decision.rehearsal;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Durations;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.DrillFault;
import org.quorate.state.Terms;
import org.quorate.state.apply.MonitorFailure;
import org.quorate.state.ownership.Owners;

/**
 * What a drill would do.
 *
 * @param outages how long the clients of each interrupted service would get no answer
 * @param isFenced whether the node would be fenced
 */
public record DrillForecast(List<Fate> fates, SortedMap<ResourceId, Duration> outages, boolean isFenced) {

    /** How long a killed daemon is away: a pause of 2 s, as under systemd, and its start. */
    private static final Duration DAEMON_AWAY = Duration.ofSeconds(4);
    /** A silence lasts this much longer than the takeover should take. */
    private static final Duration MARGIN = Duration.ofSeconds(2);

    /** The kill of a resource's processes. Empty if no monitor would notice it. */
    public static Optional<DrillForecast> ofService(Survival survival, ResourceId resource, NodeName node) {
        var state = survival.state();
        var monitor = state.resource(resource).on(node).operations().entrySet().stream()
                .filter(last -> last.getKey().startsWith("monitor_") && !last.getKey().equals("monitor_0"))
                .map(last -> last.getValue().took()).findFirst();
        var noticed = monitor.orElse(Duration.ZERO).plus(survival.reaction());
        return MonitorFailure.of(state, resource, node, "drill", survival.now())
                .map(failure -> of(survival.afterCommand(failure, noticed, node), _ -> Duration.ZERO));
    }

    /**
     * The other drills. A silent node, and one without a daemon, serves on until its terms end. Without a
     * deadline it does until it is fenced, or until another node draws the clients.
     */
    public static DrillForecast ofNode(Survival survival, DrillFault fault, NodeName node) {
        var state = survival.state();
        var fates = survival.after(List.of(new Loss.Node(node)));
        if (fault == DrillFault.FENCE && fates.stream().noneMatch(Fate::isDown)) {
            // A node that is fenced on request gets no grace, and nobody needs to notice.
            var order = new Command.SetAttributes("drill", node, new TreeMap<>(Map.of("terminate", "true")),
                    survival.now());
            return of(survival.afterCommand(order, Duration.ZERO, node), _ -> Duration.ZERO);
        }
        var timings = Owners.timings(state.configuration());
        // On average the last renewal is half a period old.
        var lease = timings.lease().minus(timings.heartbeatPeriod().dividedBy(2))
                .plus(fault == DrillFault.DAEMON ? timings.guarding() : Duration.ZERO);
        if (fault == DrillFault.DAEMON) {
            fates = fates.stream()
                    .map(fate -> !fate.isDown() && grace(state, fate, node).compareTo(DAEMON_AWAY) >= 0
                            ? new Fate(fate.service(), List.of(node), Optional.empty(), "")
                            : fate)
                    .toList();
        }
        return of(fates, fate -> terms(state, fate, node).anyMatch(terms -> terms.guard().hasDeadline())
                ? lease.plus(grace(state, fate, node))
                : fate.back().map(back -> back.fenced().orElse(back.taken())).orElse(Duration.ZERO));
    }

    /** The outages that a killed daemon adds if it is not back within their services' grace. */
    public SortedMap<ResourceId, Duration> ifLate(Survival survival, NodeName node) {
        var late = new TreeMap<>(ofNode(survival, DrillFault.SILENCE, node).outages());
        late.keySet().removeAll(outages.keySet());
        return late;
    }

    private static Stream<Terms> terms(ClusterState state, Fate fate, NodeName node) {
        return state.configuration().primitivesOf(fate.service()).stream()
                .flatMap(id -> state.resource(id).owners().stream())
                .filter(owner -> owner.node().equals(node)).flatMap(owner -> owner.terms().newest().stream());
    }

    private static Duration grace(ClusterState state, Fate fate, NodeName node) {
        return terms(state, fate, node).map(Terms::grace).reduce(Duration.ZERO, Durations::longer);
    }

    private static DrillForecast of(List<Fate> fates, Function<Fate, Duration> servesUntil) {
        var outages = new TreeMap<ResourceId, Duration>();
        fates.forEach(fate -> fate.back().ifPresent(back -> outages.put(fate.service(),
                Durations.longer(Duration.ZERO, back.after().minus(servesUntil.apply(fate))))));
        return new DrillForecast(fates, outages,
                fates.stream().anyMatch(fate -> fate.back().flatMap(Fate.Back::fenced).isPresent()));
    }

    /** How long a node must be silent for all its services to be taken over. */
    public Duration silence() {
        return fates.stream().flatMap(fate -> fate.back().stream()).map(Fate.Back::after)
                .reduce(Duration.ZERO, Durations::longer).plus(MARGIN);
    }
}
