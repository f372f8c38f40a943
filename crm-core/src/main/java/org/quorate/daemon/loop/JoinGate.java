package org.quorate.daemon.loop;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.membership.Membership;
import org.quorate.membership.NodeName;
import org.quorate.node.JoinConditions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays this node's request to join until {@link JoinConditions} allows it, and the end of another node's
 * grace while that node is rejoining. Both waits have a limit.
 */
public final class JoinGate {

    private static final Logger LOG = LoggerFactory.getLogger(JoinGate.class);

    private static final Duration LOOK_EVERY = Duration.ofMillis(10);
    /** A node that is still catching up needs the processor for that. */
    private static final Duration LOOK_LATER_EVERY = Duration.ofMillis(100);
    private static final Duration SAY_EVERY = Duration.ofSeconds(30);

    private final NodeName self;
    private final Supplier<? extends Set<NodeName>> newestVoters;
    private final Supplier<Duration> detection;
    private final Membership membership;
    private final BooleanSupplier awaitsPeer;
    private long nextSayAt = Long.MIN_VALUE;
    private volatile boolean waitedInVain;

    /** The result of the wait. */
    enum Readiness {
        READY, NOT_READY
    }

    /** The node does not join while {@code awaitsPeer} holds, whatever it hears. */
    public JoinGate(NodeName self, Supplier<? extends Set<NodeName>> voters, Supplier<Duration> detection,
            Membership membership, BooleanSupplier awaitsPeer) {
        this.awaitsPeer = awaitsPeer;
        this.self = self;
        this.newestVoters = voters;
        this.detection = detection;
        this.membership = membership;
    }

    /**
     * Calls back when the node may join, or at the limit. If it must wait, the call comes from another
     * thread.
     */
    void await(Consumer<Readiness> then) {
        if (isReady()) {
            waitedInVain = false;
            then.accept(Readiness.READY);
            return;
        }
        Thread.ofVirtual().name("admission").start(() -> {
            long end = System.nanoTime() + JoinConditions.LIMIT.toNanos();
            while (!isReady() && System.nanoTime() < end) {
                LockSupport.parkNanos((waitedInVain ? LOOK_LATER_EVERY : LOOK_EVERY).toNanos());
            }
            boolean ready = isReady();
            waitedInVain = !ready;
            if (!isHeard()) {
                say();
            }
            then.accept(ready ? Readiness.READY : Readiness.NOT_READY);
        });
    }

    /** Calls back, from another thread, when the node is silent or its time to rejoin is over. */
    void awaitRejoining(NodeName node, Runnable then) {
        Thread.ofVirtual().name("rejoining").start(() -> {
            long end = System.nanoTime() + JoinConditions.REJOINING.toNanos();
            while (JoinConditions.isRejoining(node, membership.view(), detection.get())
                    && System.nanoTime() < end) {
                LockSupport.parkNanos(LOOK_EVERY.toNanos());
            }
            then.run();
        });
    }

    private boolean isReady() {
        return JoinConditions.isAllowed(self, newestVoters.get(), membership.view(), detection.get())
                && !awaitsPeer.getAsBoolean();
    }

    private boolean isHeard() {
        return JoinConditions.isHeard(self, newestVoters.get(), membership.view());
    }

    private synchronized void say() {
        long now = membership.clock().nanos();
        if (nextSayAt == Long.MIN_VALUE && !newestVoters.get().contains(self)) {
            // A newcomer needs some seconds to be admitted.
            nextSayAt = now + SAY_EVERY.toNanos();
        }
        if (now >= nextSayAt) {
            nextSayAt = now + SAY_EVERY.toNanos();
            var voters = newestVoters.get();
            if (!voters.contains(self)) {
                LOG.warn(
                        "this node does not ask to join: it is not among the voters {} yet; if it is"
                                + " not awaited either (crm cluster status), type 'crm cluster add' on one"
                                + " of them",
                        voters);
                return;
            }
            LOG.warn(
                    "this node does not ask to join: it hears authentic heartbeats "
                            + "from fewer than a majority of the voters {} (is the UDP "
                            + "port open, and are the keys of this cluster?)",
                    voters);
        }
    }
}
