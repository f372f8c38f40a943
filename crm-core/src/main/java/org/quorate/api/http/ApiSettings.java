package org.quorate.api.http;

import java.nio.file.Path;
import java.time.Duration;

/**
 * The API's socket and its limits.
 *
 * @param group members of this system group may call, besides root and the daemon's own user
 * @param connections how many may be open at once, beside those whose call waits; one more replaces the
 *        longest idle, or gets 503. Root and the daemon's user have that many, and so have all others
 * @param idle the timeout for a client that sends or reads nothing
 */
public record ApiSettings(Path socket, String group, int connections, Duration idle) {

    public static final int CONNECTIONS = 64;
    /** So many times more calls may wait. */
    static final int WAITS_PER_CONNECTION = 2;
    public static final Duration IDLE = Duration.ofSeconds(60);
}
