package org.quorate.membership.ratis;

import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.JvmPauseMonitor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops Ratis' JVM pause monitor. It polls three times a second, which cannot be configured, and uses a fifth
 * of an idle daemon's CPU budget. It is not needed: the heartbeat thread detects pauses, and a leader without
 * contact resigns.
 */
final class PauseWatch {

    private static final Logger LOG = LoggerFactory.getLogger(PauseWatch.class);
    private static final String FIELD = "pauseMonitor";

    private PauseWatch() {}

    /** Stops the monitor by reflection. If a later Ratis moves the field, the monitor just keeps running. */
    static void end(RaftServer server) {
        try {
            var field = server.getClass().getDeclaredField(FIELD);
            field.setAccessible(true);
            if (field.get(server) instanceof JvmPauseMonitor monitor) {
                monitor.stop();
            }
        } catch (ReflectiveOperationException e) {
            LOG.debug("cannot stop the pause monitor of Ratis: {}", e.toString());
        }
    }
}
