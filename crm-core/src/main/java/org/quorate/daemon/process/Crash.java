package org.quorate.daemon.process;

import org.quorate.daemon.logging.ProcessLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the daemon after an internal error. The supervisor restarts it, and the guardian ends its resources.
 */
public final class Crash {

    /** The exit status after an internal error. */
    public static final int EXIT_STATUS = 70;

    private static final Logger LOG = LoggerFactory.getLogger(Crash.class);

    private Crash() {}

    public static void end(Thread thread, Throwable error) {
        LOG.error("quorated exits: internal error in thread {}", thread.getName(), error);
        ProcessLog.flush();
        Runtime.getRuntime().halt(EXIT_STATUS);
    }
}
