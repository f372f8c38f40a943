package org.quorate.state;

import org.jspecify.annotations.Nullable;

/**
 * The permanent id of an action: the transition that first held it, and its number there. An action in flight
 * keeps its id when a new transition is adopted.
 */
public record ActionId(long transition, int number) implements Comparable<ActionId> {

    // Written by hand, because a record's generated methods are slow under the daemon's JIT compiler.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ActionId same && transition == same.transition && number == same.number;
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(transition) + number;
    }

    @Override
    public int compareTo(ActionId other) {
        var byTransition = Long.compare(transition, other.transition);
        return byTransition != 0 ? byTransition : Integer.compare(number, other.number);
    }

    @Override
    public String toString() {
        return transition + "." + number;
    }
}
