package org.quorate.agent.diagnosis;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The parsed output of {@code drbdsetup status RESOURCE --verbose}, for both DRBD 8.4 and 9. It omits resync
 * progress, so two statuses are equal until a state changes.
 *
 * @param role {@code Primary} or {@code Secondary}; empty if not reported
 * @param disks one for each volume that should have a local disk
 * @param links the connections to peers; DRBD 8.4 does not list one that it has given up
 */
public record DrbdStatus(String role, List<Disk> disks, List<Link> links) {

    private static final Set<String> STALE = Set.of("Inconsistent", "Outdated");
    private static final Set<String> GONE = Set.of("Diskless", "Failed");
    /** The replication states in which the local disk receives data, or is about to. */
    private static final List<String> COPYING = List.of("SyncTarget", "PausedSyncT", "WFBitMapT",
            "WFSyncUUID");

    public DrbdStatus {
        disks = List.copyOf(disks);
        links = List.copyOf(links);
    }

    /** @param minor the number of the device {@code /dev/drbdN} */
    record Disk(String minor, String state) {

        /** Whether DRBD cannot use this disk. */
        boolean isGone() {
            return GONE.contains(state);
        }

        boolean isBad() {
            return isGone() || STALE.contains(state);
        }
    }

    /** @param peer the other machine; 8.4 calls each {@code peer} */
    record Link(String peer, Connection connection) {

        boolean isUp() {
            return connection == Connection.UP;
        }
    }

    /** The connection state. DRBD's many intermediate states all count as TRYING. */
    enum Connection {

        UP, TRYING, GIVEN_UP;

        static Connection of(String word) {
            return switch (word) {
                case "Connected" -> UP;
                case "StandAlone" -> GIVEN_UP;
                default -> TRYING;
            };
        }
    }

    /** Parses the output and skips unknown parts. */
    public static DrbdStatus of(String output) {
        var role = "";
        var disks = new ArrayList<Disk>();
        var links = new ArrayList<Link>();
        boolean isCopying = false;
        // Lines mean nothing, because drbdsetup wraps them at 80 columns, also into a pipe.
        for (var object : output.strip().split("\\s+(?=volume:|[^\\s:]+(?:\\s|$))", -1)) {
            var fields = fields(object);
            if (fields.containsKey("connection")) {
                links.add(new Link(object.split("\\s", 2)[0], Connection.of(fields.get("connection"))));
            } else if (role.isEmpty()) {
                role = fields.getOrDefault("role", "");
            }
            if (fields.containsKey("disk") && !fields.getOrDefault("client", "no").equals("yes")) {
                disks.add(new Disk(fields.getOrDefault("minor", "?"), fields.get("disk")));
            }
            isCopying |= COPYING.contains(fields.getOrDefault("replication", ""));
        }
        // A resync target is expected to be Inconsistent. It is reported only if the resync stops.
        var known = isCopying
                ? disks.stream().map(disk -> disk.state().equals("Inconsistent")
                        ? new Disk(disk.minor(), "copying")
                        : disk).toList()
                : disks;
        return new DrbdStatus(role, known, links);
    }

    private static Map<String, String> fields(String object) {
        var fields = new TreeMap<String, String>();
        for (var word : object.split("\\s+", -1)) {
            int colon = word.indexOf(':');
            if (colon > 0) {
                fields.put(word.substring(0, colon), word.substring(colon + 1));
            }
        }
        return fields;
    }

    boolean isPrimary() {
        return role.equals("Primary");
    }

    /** The first disk that is unreadable or stale. */
    Optional<Disk> bad() {
        return disks.stream().filter(Disk::isBad).findFirst();
    }

    /** Whether the disks are up to date or resyncing, and all peers are connected. */
    public boolean isSound() {
        return role.isEmpty() || (bad().isEmpty() && !links.isEmpty() && links.stream().allMatch(Link::isUp));
    }

    /** Whether the problem may be transient: a peer that has not answered yet. */
    public boolean mayBeTransient() {
        return disks.stream().noneMatch(Disk::isGone) && !links.isEmpty()
                && links.stream().noneMatch(link -> link.connection() == Connection.GIVEN_UP);
    }
}
