package org.quorate.api.routes;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.quorate.agent.check.CheckSettings;
import org.quorate.api.control.ClusterControl;
import org.quorate.decision.rehearsal.Fate;
import org.quorate.decision.rehearsal.Loss;
import org.quorate.decision.rehearsal.Survival;
import org.quorate.membership.NodeName;
import org.quorate.membership.priority.Threads;
import org.quorate.model.Configuration;
import org.quorate.model.ResourceId;
import org.quorate.state.ClusterState;
import org.quorate.status.ClusterStatus;
import org.quorate.status.Outlook;
import org.slf4j.LoggerFactory;

/** Rehearses one more loss when a verdict is asked for, and keeps the result for the next. Thread-safe. */
public final class Outlooks {

    /** With more resources the rehearsals would delay the caller, so it gets the result of the last ones. */
    private static final int MOST_AT_A_GLANCE = 50;
    /** Such rehearsals take at most a tenth of a processor. */
    private static final int REST_PER_WORK = 9;
    private static final String SEE_SURVIVE = "For what one more loss would do, see: crm survive";

    private final ClusterControl control;
    private final AtomicBoolean isRehearsing = new AtomicBoolean();
    private volatile Rehearsed last = new Rehearsed(-1, List.of(), SEE_SURVIVE, List.of());

    private record Rehearsed(long index, List<NodeName> members, String sentence, List<String> exposed) {}

    public Outlooks(ClusterControl control) {
        this.control = control;
    }

    /** A busy cluster keeps its last warnings, unless its members have changed. */
    public Outlook of(ClusterStatus status) {
        var state = control.state();
        boolean isSettled = status.transition().isSettled();
        if (isSettled && state.position().index() != last.index()
                && state.position().index() == status.source().index()) {
            rehearse(state, status.source().at());
        }
        var known = last;
        boolean holds = status.quorum().isQuorate() && known.members().equals(members(state));
        return new Outlook(isSettled ? known.sentence() : "", holds ? known.exposed() : List.of(),
                control.history().failovers().last().map(
                        one -> new Outlook.LastFailover(one.number(), one.at(), one.cause(), one.outage(),
                                one.isPartial())));
    }

    private void rehearse(ClusterState state, Instant now) {
        var survival = OutlookCalls.survival(control, state, now);
        if (state.configuration().instances().size() <= MOST_AT_A_GLANCE) {
            keep(state, sentence(state.configuration(), survival), survival);
        } else if (isRehearsing.compareAndSet(false, true)) {
            // A virtual thread would keep its carrier from the agents' threads.
            Threads.start(Thread.ofPlatform().name("outlook").daemon()
                    .uncaughtExceptionHandler((_, e) -> LoggerFactory.getLogger(Outlooks.class)
                            .error("the loss of a node could not be rehearsed", e)),
                    () -> keepAndRest(state, survival));
        }
    }

    private void keepAndRest(ClusterState state, Survival survival) {
        long begun = System.nanoTime();
        try {
            keep(state, SEE_SURVIVE, survival);
        } finally {
            LockSupport.parkNanos((System.nanoTime() - begun) * REST_PER_WORK);
            isRehearsing.set(false);
        }
    }

    private void keep(ClusterState state, String sentence, Survival survival) {
        last = new Rehearsed(state.position().index(), members(state), sentence,
                survival.exposed().entrySet().stream().map(node -> "the loss of " + node.getKey()
                        + " would stop " + some(node.getValue())).toList());
    }

    private static List<NodeName> members(ClusterState state) {
        return state.nodes().entrySet().stream().filter(node -> node.getValue().isMember())
                .map(Map.Entry::getKey).toList();
    }

    private static String some(List<ResourceId> services) {
        return services.getFirst() + (services.size() > 1 ? " and " + (services.size() - 1) + " more" : "");
    }

    /** A check serves no client, so it is not missed when its node is. */
    private static boolean isCheck(Configuration configuration, ResourceId id) {
        return configuration.primitivesOf(id).stream()
                .flatMap(member -> configuration.primitive(member).stream())
                .allMatch(primitive -> primitive.agent().equals(CheckSettings.AGENT));
    }

    private static String sentence(Configuration configuration, Survival survival) {
        Function<Loss, List<ResourceId>> stopped = loss -> survival.after(List.of(loss)).stream()
                .filter(Fate::isDown).map(Fate::service).filter(id -> !isCheck(configuration, id)).toList();
        var fatal = survival.losses().stream().filter(loss -> !stopped.apply(loss).isEmpty()).toList();
        if (fatal.isEmpty()) {
            return survival.after(List.of()).isEmpty() ? "" : "Every service would survive one more loss.";
        }
        var down = stopped.apply(fatal.getFirst());
        var same = fatal.stream().filter(loss -> loss.getClass() == fatal.getFirst().getClass())
                .filter(loss -> stopped.apply(loss).contains(down.getFirst()));
        return "The loss of " + same.map(Loss::text).collect(Collectors.joining(" or ")) + " would stop "
                + some(down) + "; see: crm survive";
    }
}
