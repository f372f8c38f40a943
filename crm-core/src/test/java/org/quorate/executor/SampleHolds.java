package org.quorate.executor;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.executor.linux.Posix;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.HoldTerms;
import org.quorate.state.Guard;

/** Builds the guardian's orders for tests. */
public final class SampleHolds {

    private SampleHolds() {}

    /** A running resource that follows the lease, with all its deadlines this long after the base. */
    public static Hold of(Guard guard, Duration after) {
        long nanos = after.toNanos();
        return Hold.taken(new HoldTerms(guard, Hold.Holding.START,
                new Hold.Offsets(nanos, nanos, nanos, nanos)));
    }

    /** One that is killed this long after the base, and that its node gives up earlier by the slack. */
    static Hold due(Duration after, Duration slack) {
        long nanos = after.toNanos();
        return Hold.taken(new HoldTerms(Guard.STOP, Hold.Holding.START,
                new Hold.Offsets(nanos - slack.toNanos(), nanos, nanos, Hold.NEVER)));
    }

    /** Orders whose base is this far from now, in whole milliseconds. */
    public static GuardOrders orders(Duration base, Map<String, Hold> holds) {
        var all = new TreeMap<ResourceId, Hold>();
        holds.forEach((resource, hold) -> all.put(new ResourceId(resource), hold));
        return new GuardOrders(Duration.ofMillis(Posix.bootTime().plus(base).toMillis()).toNanos(), all);
    }

    public static Hold in(Hold hold, Hold.Stage stage) {
        return new Hold(hold.terms(), stage, hold.holder());
    }
}
