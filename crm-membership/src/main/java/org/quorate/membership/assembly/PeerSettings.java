package org.quorate.membership.assembly;

import java.util.List;
import org.quorate.membership.HostPort;

/**
 * The addresses and role of one peer.
 *
 * @param links its heartbeat addresses: 1 to 4, one per link, in the same order on every peer
 * @param raft its address for log traffic
 */
public record PeerSettings(List<HostPort> links, HostPort raft, MemberRole role) {

    public static final int MOST_LINKS = 4;

    public PeerSettings {
        links = List.copyOf(links);
        if (links.isEmpty() || links.size() > MOST_LINKS) {
            throw new IllegalArgumentException(
                    "a peer has 1 to " + MOST_LINKS + " links, not " + links.size());
        }
    }
}
