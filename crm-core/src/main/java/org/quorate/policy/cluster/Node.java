package org.quorate.policy.cluster;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.model.Score;

/** A machine that resources may run on, as one decision sees it. Nodes are equal by identity. */
public final class Node implements Comparable<Node> {

    /** A cluster node, a remote node behind a connection, or a guest node inside a resource. */
    public enum Kind {
        CLUSTER, REMOTE, GUEST
    }

    /** The boolean properties of a node. */
    public enum Flag {

        /** The node is a member and can run actions. */
        ONLINE,
        /** The node's resources are in an unknown or uncontrolled state, so it must be fenced. */
        UNCLEAN,
        /** The node is a member but cannot run actions yet. */
        PENDING,
        /** The node has requested a shutdown. */
        SHUTDOWN, STANDBY, STANDBY_BY_FAILURE, MAINTENANCE,
        /** The node has never been seen, and has no status. */
        UNSEEN, DC,
        /** The remote node was fenced, or must be fenced before its connection is used again. */
        REMOTE_FENCED, REMOTE_NEEDS_RESET,
        /** Resources are not probed on the node ({@code resource-discovery-enabled=false}). */
        NO_DISCOVERY,
        /** The node was unfenced, and may run resources that require unfencing. */
        UNFENCED;

        /** Flags are read very often, so they are stored as bits and not in a set. */
        @SuppressWarnings("EnumOrdinal")
        private final long bit = 1L << ordinal();
    }

    /** Natural order of names: {@code n2} comes before {@code n10}. It breaks ties between nodes. */
    public static final Comparator<String> NAME_ORDER = Node::compareNames;

    private final String id;
    private final String name;
    private final Kind kind;
    private long flags;
    private final SortedMap<String, String> attributes = new TreeMap<>();
    private final SortedMap<String, Integer> capacity = new TreeMap<>();
    private final List<ScheduledResource> running = new ArrayList<>();
    private final List<ScheduledResource> assigned = new ArrayList<>();
    private @Nullable ScheduledResource connection;
    private Score score = Score.ZERO;
    private int number;

    public Node(String id, String name, Kind kind) {
        this.id = id;
        this.name = name;
        this.kind = kind;
    }

    public String id() {
        return id;
    }

    public String name() {
        return name;
    }

    public Kind kind() {
        return kind;
    }

    /** Its unique number in the working set, from 0. It is usually its position in order of name. */
    int number() {
        return number;
    }

    void number(int changed) {
        number = changed;
    }

    public boolean isRemoteOrGuest() {
        return kind != Kind.CLUSTER;
    }

    public boolean is(Flag flag) {
        return (flags & flag.bit) != 0;
    }

    public void set(Flag flag) {
        flags |= flag.bit;
    }

    public void clear(Flag flag) {
        flags &= ~flag.bit;
    }

    /** Permanent attributes overlaid by transient ones, with the built-in {@code #uname} and the like. */
    public SortedMap<String, String> attributes() {
        return attributes;
    }

    public Optional<String> attribute(String key) {
        return Optional.ofNullable(attributes.get(key));
    }

    /** The remaining capacity for each utilization attribute. Assignment changes it. */
    public SortedMap<String, Integer> capacity() {
        return capacity;
    }

    /** The primitives that the status section shows as active on it. */
    public List<ScheduledResource> running() {
        return running;
    }

    /** The primitives assigned there so far. */
    public List<ScheduledResource> assigned() {
        return assigned;
    }

    /** The resource that connects a remote or guest node to the cluster. */
    public Optional<ScheduledResource> connection() {
        return Optional.ofNullable(connection);
    }

    public void connectBy(ScheduledResource resource) {
        connection = resource;
    }

    /** The initial score of every resource on this node: the node's own {@code score}. */
    public Score score() {
        return score;
    }

    public void score(Score changed) {
        score = changed;
    }

    @Override
    public int compareTo(Node other) {
        return compareNames(name, other.name);
    }

    private static int compareNames(String left, String right) {
        var l = 0;
        var r = 0;
        while (l < left.length() && r < right.length()) {
            var leftEnd = digitsEnd(left, l);
            var rightEnd = digitsEnd(right, r);
            int sign;
            if (leftEnd > l && rightEnd > r) {
                sign = new BigInteger(left.substring(l, leftEnd))
                        .compareTo(new BigInteger(right.substring(r, rightEnd)));
                l = leftEnd;
                r = rightEnd;
            } else {
                sign = Character.compare(Character.toLowerCase(left.charAt(l++)),
                        Character.toLowerCase(right.charAt(r++)));
            }
            if (sign != 0) {
                return sign;
            }
        }
        var sign = Integer.compare(left.length() - l, right.length() - r);
        return sign != 0 ? sign : left.compareTo(right);
    }

    private static int digitsEnd(String text, int from) {
        var end = from;
        while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
            end++;
        }
        return end;
    }

    @Override
    public String toString() {
        return name;
    }
}
