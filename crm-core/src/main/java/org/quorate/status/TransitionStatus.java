package org.quorate.status;

import java.util.List;

/**
 * How far the current transition has come, in actions.
 *
 * @param toCome the actions that later transitions will need
 */
public record TransitionStatus(boolean isSettled, long id, long basedOn, long total, long done, long failed,
        long toCome, List<Pending> pending) {

    /**
     * An action that runs or waits.
     *
     * @param resource empty for a fencing
     * @param target the node to fence; else empty
     */
    public record Pending(String action, String does, String resource, String target, String node,
            boolean isRunning, String why) {}

    public boolean isComplete() {
        return toCome == 0 && done + failed == total;
    }
}
