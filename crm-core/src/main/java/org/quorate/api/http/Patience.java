package org.quorate.api.http;

/** What a call that is about to wait asks of its connection. Only the thread of that call uses it. */
@FunctionalInterface
public interface Patience {

    /** Whether the caller has closed the connection, so that nobody would read the reply. */
    boolean hasHungUp();

    /** Takes a place among the calls that wait, until the call has replied. False if none is free. */
    default boolean takesWaitingPlace() {
        return true;
    }
}
