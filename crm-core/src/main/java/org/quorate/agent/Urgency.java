package org.quorate.agent;

/** Which of the operations that wait on a node runs first. The most urgent constant comes first. */
public enum Urgency {

    /** Recovers a resource from a failure, or from the loss or departure of its node. */
    RECOVERY,

    /** Any other operation that something waits for. */
    USUAL,

    /** A probe that nothing waits for. */
    BACKGROUND
}
