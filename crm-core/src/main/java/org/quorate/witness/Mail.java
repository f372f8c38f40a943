package org.quorate.witness;

import org.quorate.state.WitnessTerms;

/** What a mailbox of the witness holds. */
public sealed interface Mail {

    /**
     * Whether it tells the node to reset itself.
     *
     * @param memberAt the last log index that the node has applied as a member
     */
    default boolean binds(WitnessTerms terms, long memberAt) {
        return switch (this) {
            case Empty() -> false;
            case SbdReset() -> true;
            case PoisonPill(var boot, var epoch, var index, _) ->
                boot.equals(terms.boot()) && epoch == terms.epoch() && memberAt <= index;
        };
    }

    record Empty() implements Mail {}

    /** A reset, off or crash dump from SBD's own programs. */
    record SbdReset() implements Mail {}

    /**
     * Another node's order to reset. It names no incarnation, because a silent node gives that up.
     *
     * @param index the last command in the writer's log
     * @param attempt unique, so that the writer notices an older write that lands on top of it
     */
    record PoisonPill(String boot, long epoch, long index, String attempt) implements Mail {}
}
