package org.quorate.node;

import java.util.List;

/** Turns changes of the holds and of the lease into orders for the guardian. */
final class GuardEffects {

    private GuardEffects() {}

    /**
     * New orders go before the other effects, so that nothing starts or resumes unguarded. They also replace
     * what an earlier daemon left, once that is taken over.
     */
    static void instruct(LocalState before, LocalState after, List<NodeEffect> effects) {
        var orders = after.holds().orders();
        if (!before.self().inheritance().equals(after.self().inheritance())
                || !orders.equals(before.holds().orders())) {
            effects.addFirst(new NodeEffect.Instruct(orders));
        }
    }
}
