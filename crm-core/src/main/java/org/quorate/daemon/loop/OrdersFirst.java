package org.quorate.daemon.loop;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.node.NodeEffect;
import org.quorate.node.isolation.GuardOrders;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds a node's effects back while its guardian's new orders cannot be written, as for lack of descriptors
 * or of room. Nothing is begun and nothing is told to the log meanwhile. So the node is like one whose log
 * lags: the old holds cover all that runs, and the lease still extends them. Only for the loop's thread.
 */
final class OrdersFirst {

    private static final Logger LOG = LoggerFactory.getLogger(OrdersFirst.class);
    static final Duration LONGEST = Duration.ofMinutes(1);
    private static final Duration AGAIN = Duration.ofMillis(100);

    /** Gives the guardian orders. A new base alone needs neither a descriptor nor room. */
    @FunctionalInterface
    interface Desk {

        void write(GuardOrders orders) throws IOException;
    }

    private record Unwritten(GuardOrders orders, long since) {}

    private final Supplier<GuardOrders> inForce;
    private final Desk desk;
    private final Consumer<NodeEffect> performer;
    private final Consumer<String> failed;
    private final List<NodeEffect> waiting = new ArrayList<>();
    private Optional<Unwritten> unwritten = Optional.empty();

    /** @param failed gets the reason when the orders have been unwritten for too long */
    OrdersFirst(Supplier<GuardOrders> inForce, Desk desk, Consumer<NodeEffect> performer,
            Consumer<String> failed) {
        this.inForce = inForce;
        this.desk = desk;
        this.performer = performer;
        this.failed = failed;
    }

    void perform(NodeEffect effect, long now) {
        if (effect instanceof NodeEffect.Instruct(var orders)) {
            write(new Unwritten(orders, unwritten.map(Unwritten::since).orElse(now)), now);
        } else if (unwritten.isPresent()) {
            waiting.add(effect);
        } else {
            performer.accept(effect);
        }
    }

    /** Tries again, and returns when the next attempt is due; {@link Long#MAX_VALUE} if none is needed. */
    long catchUp(long now) {
        unwritten.ifPresent(last -> write(last, now));
        return unwritten.isPresent() ? now + AGAIN.toNanos() : Long.MAX_VALUE;
    }

    private void write(Unwritten next, long now) {
        try {
            desk.write(next.orders());
        } catch (IOException e) {
            var why = "the guardian's orders cannot be written: " + e.getMessage();
            if (unwritten.isEmpty()) {
                LOG.warn("{}; this node keeps what it runs, and begins nothing", why);
            }
            unwritten = Optional.of(next);
            if (now - next.since() >= LONGEST.toNanos() || !extend(next.orders().base())) {
                failed.accept(why);
            }
            return;
        }
        unwritten = Optional.empty();
        waiting.forEach(performer);
        waiting.clear();
    }

    /** There is no base when the incarnation has ended. The old one then stays, as for a dead daemon. */
    private boolean extend(long base) {
        try {
            if (base != GuardOrders.NO_BASE && inForce.get().base() != GuardOrders.NO_BASE) {
                desk.write(new GuardOrders(base, inForce.get().holds()));
            }
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
