package org.quorate.api.http;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The connections of one class of callers to the unix socket. Those whose call waits for something are
 * counted apart, so that they cannot keep out a call that is answered at once. Thread-safe.
 */
public final class Seats {

    private final int most;
    private final Set<ServerConnection> ordinary = new HashSet<>();
    private final Set<ServerConnection> waiting = new HashSet<>();

    /**
     * Begins with all seats free.
     *
     * @param most how many ordinary connections may be open
     */
    public Seats(int most) {
        this.most = most;
    }

    /** Makes room by closing the connections that have been idle for longest. False if too few are idle. */
    public synchronized boolean admit(ServerConnection connection) {
        long now = System.nanoTime();
        while (ordinary.size() >= most) {
            var oldest = ordinary.stream().filter(ServerConnection::isWaiting)
                    .max(Comparator.comparing(each -> each.waited(now)));
            if (oldest.isEmpty()) {
                return false;
            }
            ordinary.remove(oldest.get());
            oldest.get().close();
        }
        return ordinary.add(connection);
    }

    /** False if too many calls wait already. */
    public synchronized boolean beginWait(ServerConnection connection) {
        if (waiting.size() < most * ApiSettings.WAITS_PER_CONNECTION && ordinary.remove(connection)) {
            waiting.add(connection);
        }
        return waiting.contains(connection);
    }

    public synchronized void endWait(ServerConnection connection) {
        if (waiting.remove(connection)) {
            ordinary.add(connection);
        }
    }

    public synchronized void leave(ServerConnection connection) {
        ordinary.remove(connection);
        waiting.remove(connection);
    }

    public synchronized List<ServerConnection> all() {
        return Stream.concat(ordinary.stream(), waiting.stream()).toList();
    }
}
