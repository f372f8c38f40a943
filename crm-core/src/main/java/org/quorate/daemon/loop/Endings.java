package org.quorate.daemon.loop;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.quorate.agent.NeedsReset;
import org.quorate.executor.LocalExecutor;
import org.quorate.model.ResourceId;
import org.quorate.node.NodeEffect;
import org.quorate.node.NodeEvent;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.KillableAgents;
import org.quorate.state.ClusterState;
import org.quorate.state.Guard;
import org.quorate.state.PossibleOwner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out whether the running resources would end by the deadlines of their holds. Thread-safe. */
public final class Endings {

    private static final Logger LOG = LoggerFactory.getLogger(Endings.class);

    private final LocalExecutor executor;
    private final Supplier<GuardOrders> orders;
    private final Supplier<ClusterState> state;
    private final Inbox inbox;
    /** The resources that a monitor has reported, while their holds still have a deadline. */
    private final Set<ResourceId> reported = ConcurrentHashMap.newKeySet();

    public Endings(LocalExecutor executor, Supplier<GuardOrders> orders, Supplier<ClusterState> state,
            Inbox inbox) {
        this.executor = executor;
        this.orders = orders;
        this.state = state;
        this.inbox = inbox;
    }

    /** A member of a group may share the watchdog's terms and not need the watchdog itself. */
    public NeedsReset need(String resource) {
        var hold = orders.get().holds().get(new ResourceId(resource));
        if (hold == null || hold.guard() != Guard.WATCHDOG || endsByKilling(resource)) {
            return NeedsReset.NEVER;
        }
        return switch (hold.holding()) {
            case INSTANCE -> NeedsReset.NEVER;
            case START, PROMOTED_INSTANCE -> NeedsReset.STARTED;
            case PROMOTION -> NeedsReset.PROMOTED;
        };
    }

    /** A new daemon has not looked yet, so what the log knows counts too. */
    private boolean endsByKilling(String resource) {
        var id = new ResourceId(resource);
        return !executor.escapes().has(resource) && isKillable(id).orElse(false) && state.get().resource(id)
                .owners().stream().noneMatch(owner -> owner.isProtectedBy(PossibleOwner.Protection.RESET));
    }

    /** What the configuration says; empty if it no longer has the resource. */
    private Optional<Boolean> isKillable(ResourceId resource) {
        var now = state.get();
        var effective = new EffectiveAttributes(now.configuration(), Instant.now());
        return now.definition(resource).map(primitive -> primitive.isFenceDevice()
                || KillableAgents.isKillable(primitive, effective.options(primitive)));
    }

    /** Answers on another thread, because arming the watchdog takes a while. */
    void examine(NodeEffect.Examine asked) {
        Thread.ofVirtual().name("examine").start(() -> inbox.accept(new NodeEvent.Examined(asked.basedOn(),
                asked.resources().stream().filter(this::isUnguarded).collect(Collectors.toSet()))));
    }

    /** Called by an agent's thread that found the service running without a tracked process. */
    public void escaped(String resource) {
        var id = new ResourceId(resource);
        if (!reported.contains(id) && isUnguarded(id) && reported.add(id)) {
            inbox.accept(new NodeEvent.Escaped(id));
        }
    }

    /** Call when the orders have changed. A resource that gets a deadline again is reported again. */
    void follow(GuardOrders changed) {
        reported.removeIf(resource -> !hasDeadline(changed, resource));
    }

    private static boolean hasDeadline(GuardOrders orders, ResourceId resource) {
        var hold = orders.holds().get(resource);
        return hold != null && hold.guard().hasDeadline();
    }

    private boolean isUnguarded(ResourceId resource) {
        if (!hasDeadline(orders.get(), resource)) {
            return false;
        }
        var doubt = executor.escapes().prove(resource.value(), isKillable(resource).orElse(true));
        executor.confinement().keep(resource.value());
        if (need(resource.value()) != NeedsReset.NEVER) {
            return !arm(resource);
        }
        doubt.ifPresent(found -> LOG.warn("killing would not end {}, because {}", resource, found.text()));
        return doubt.isPresent();
    }

    private boolean arm(ResourceId resource) {
        try {
            executor.armFor(resource.value());
            return true;
        } catch (IOException e) {
            LOG.warn("a takeover of {} needs fencing: {}", resource, e.getMessage());
            return false;
        }
    }
}
