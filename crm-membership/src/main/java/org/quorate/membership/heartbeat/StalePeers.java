package org.quorate.membership.heartbeat;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.membership.NodeName;

/** The other nodes that have said that their log is stale, until a later daemon takes part. Thread-safe. */
public final class StalePeers {

    private static final String REFUSED = "this node is refused: ";

    private record Said(long life, String why) {}

    private final Map<NodeName, Said> said = new ConcurrentHashMap<>();

    /** What a stale node tells the others. */
    static String objection(NodeName self, String why) {
        return REFUSED + why + "; type 'crm cluster replace " + self + "' here";
    }

    void objected(NodeName from, long life, String text) {
        if (text.startsWith(REFUSED)) {
            said.put(from, new Said(life, text));
        }
    }

    void takesPart(NodeName from, long life) {
        said.computeIfPresent(from, (_, last) -> last.life() == life ? last : null);
    }

    /** What each has said. It includes the command that brings it back. */
    public SortedMap<NodeName, String> all() {
        var all = new TreeMap<NodeName, String>();
        said.forEach((node, last) -> all.put(node, last.why()));
        return all;
    }
}
