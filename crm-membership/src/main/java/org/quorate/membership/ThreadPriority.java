package org.quorate.membership;

/** The scheduling priority that the kernel has granted a thread. */
public enum ThreadPriority {
    /** Real-time priority: the thread runs before all ordinary threads. */
    REAL_TIME,
    /**
     * Real-time priority was refused. The thread has the lowest niceness, so its waits are rare and short.
     */
    FAVOURED,
    /** Ordinary priority: on a busy machine the thread waits its turn. */
    NONE
}
