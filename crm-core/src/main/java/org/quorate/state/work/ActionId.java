package org.quorate.state.work;

/**
 * The permanent id of an action: the transition that first held it, and its number there. An action in flight
 * keeps its id when a new transition is adopted.
 */
public record ActionId(long transition, int number) implements Comparable<ActionId> {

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
