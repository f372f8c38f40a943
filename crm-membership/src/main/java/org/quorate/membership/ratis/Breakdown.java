package org.quorate.membership.ratis;

/** Why a replica has stopped working by itself. It must be closed, whatever the reason. */
sealed interface Breakdown {

    String why();

    /** An entry could not be stored. */
    record WriteFailed(String why) implements Breakdown {}

    /**
     * Ratis has closed a replica that stood for election while its own list did not name it. Only one that is
     * being added has such a list. Opened anew, it waits for a leader.
     */
    record NotAddedYet(String why) implements Breakdown {}

    /** Ratis could not start a thread ({@link ThreadShortage}). */
    record NoThread(String why) implements Breakdown {}

    /** Ratis has closed the replica. It gives no reason, and does so on a full disk too. */
    record ClosedItself(String why) implements Breakdown {}
}
