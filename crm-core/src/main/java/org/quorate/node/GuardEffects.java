package org.quorate.node;

import java.util.List;
import org.quorate.node.isolation.Hold;

/** Turns changes of the holds and of the lease into orders for the guardian. */
final class GuardEffects {

    private GuardEffects() {}

    /**
     * New orders go before the other effects, so that nothing starts or resumes unguarded. They also replace
     * what an earlier daemon left, once that is taken over. Only then does a stop get more time.
     */
    static void instruct(LocalState before, LocalState after, List<NodeEffect> effects) {
        var orders = after.holds().orders();
        if (!before.self().inheritance().equals(after.self().inheritance())
                || !orders.equals(before.holds().orders())) {
            effects.addFirst(new NodeEffect.Instruct(orders));
        }
        after.holds().all().forEach((id, hold) -> {
            if (hold.stage() == Hold.Stage.RELEASING) {
                long deadline = hold.killAt(after.holds().base());
                before.holds().of(id).filter(last -> last.stage() == Hold.Stage.RELEASING
                        && last.killAt(before.holds().base()) < deadline)
                        .ifPresent(_ -> effects.add(new NodeEffect.Postpone(id, deadline)));
            }
        });
    }
}
