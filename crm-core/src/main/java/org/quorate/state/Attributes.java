package org.quorate.state;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.membership.NodeName;

/**
 * Reads and writes the transient attributes in {@link NodeStatus#attributes}. That map also has entries that
 * no decision sees: <i>private</i> attributes, and the delay and old value of each <i>dampened</i> attribute.
 *
 * <p>A dampened change takes effect once no node has changed the attribute for the delay. It then takes
 * effect on all nodes at once. Otherwise a service would leave the first node that loses its uplink, for a
 * node that is about to lose it too.
 */
public final class Attributes {

    private static final String PRIVATE = "#private:";
    private static final String DAMPENED = "#dampened:";

    private Attributes() {}

    /**
     * The extra entry of a dampened attribute.
     *
     * @param since the first change since a value last took effect
     * @param until when the new value takes effect, unless a node changes it again
     * @param before the value in force until then; empty for none
     */
    private record Dampened(Duration delay, Instant since, Instant until, Optional<String> before) {

        private static final Pattern FORM = Pattern.compile("^\\d{1,9}( -?\\d{1,15}){2}( |$)");

        static Optional<Dampened> of(Map<String, String> stored, String name) {
            // Ignore malformed text, because a log entry must never crash a daemon.
            return Optional.ofNullable(stored.get(DAMPENED + name)).filter(FORM.asPredicate()).map(text -> {
                var parts = text.split(" ", 4);
                return new Dampened(Duration.ofMillis(Long.parseLong(parts[0])),
                        Instant.ofEpochMilli(Long.parseLong(parts[1])),
                        Instant.ofEpochMilli(Long.parseLong(parts[2])),
                        parts.length < 4 ? Optional.empty() : Optional.of(parts[3]));
            });
        }

        String text() {
            return delay.toMillis() + " " + since.toEpochMilli() + " " + until.toEpochMilli()
                    + before.map(value -> " " + value).orElse("");
        }
    }

    /** Changes of one attribute on several nodes that come into force together. */
    private record Wave(Instant since, Instant until) {

        static final Wave NONE = new Wave(Instant.MAX, Instant.MIN);

        /** The latest wave. Each of its changes came before the previous one took effect. */
        static Wave of(ClusterState state, String name) {
            var latestFirst = state.nodes().values().stream().filter(NodeStatus::isMember)
                    .flatMap(node -> Dampened.of(node.attributes(), name).stream())
                    .sorted(Comparator.comparing(Dampened::until).reversed()).toList();
            var wave = NONE;
            for (var dampened : latestFirst) {
                if (wave.equals(NONE)) {
                    wave = new Wave(dampened.since(), dampened.until());
                } else if (wave.holds(dampened) && dampened.since().isBefore(wave.since())) {
                    wave = new Wave(dampened.since(), wave.until());
                }
            }
            return wave;
        }

        boolean holds(Dampened dampened) {
            return dampened.until().isAfter(since);
        }
    }

    /** The attributes that are not private, each with its newest value. */
    public static SortedMap<String, String> newest(Map<String, String> stored) {
        var newest = new TreeMap<>(stored);
        newest.keySet().removeIf(name -> name.startsWith(PRIVATE) || name.startsWith(DAMPENED));
        return newest;
    }

    /** The newest value of a public or private attribute. */
    public static Optional<String> value(Map<String, String> stored, String name) {
        return Optional.ofNullable(stored.get(nameIn(stored, name)));
    }

    /** The key under which an attribute is stored. A private attribute comes first. */
    public static String nameIn(Map<String, String> stored, String name) {
        return stored.containsKey(PRIVATE + name) ? PRIVATE + name : name;
    }

    /** The key of a private attribute. */
    public static String privately(String name) {
        return PRIVATE + name;
    }

    /** The stored dampening delay of an attribute; zero for none. */
    public static Duration delay(Map<String, String> stored, String name) {
        return Dampened.of(stored, name).map(Dampened::delay).orElse(Duration.ZERO);
    }

    /** The attributes that decisions use at that time. A node that is not a member has none. */
    public static SortedMap<String, String> inForce(ClusterState state, NodeName node, Instant now) {
        var status = state.nodes().get(node);
        if (status == null || !status.isMember()) {
            return new TreeMap<>();
        }
        var inForce = newest(status.attributes());
        for (var name : dampened(status.attributes())) {
            var wave = Wave.of(state, name);
            if (wave.until().isAfter(now)) {
                Dampened.of(status.attributes(), name).filter(wave::holds).ifPresent(dampened -> dampened
                        .before().ifPresentOrElse(value -> inForce.put(name, value),
                                () -> inForce.remove(name)));
            }
        }
        return inForce;
    }

    /** Whether the two states have the same nodes and public attributes. */
    public static boolean areSame(ClusterState one, ClusterState other) {
        return one.nodes().keySet().equals(other.nodes().keySet())
                && one.nodes().keySet().stream().allMatch(node -> {
                    var before = attributes(one, node);
                    var after = attributes(other, node);
                    return before.equals(after) || newest(before).equals(newest(after));
                });
    }

    private static Map<String, String> attributes(ClusterState state, NodeName node) {
        var status = state.nodes().get(node);
        return status == null ? Map.of() : status.attributes();
    }

    /** When the next dampened change takes effect; {@link Instant#MAX} if none is pending. */
    public static Instant nextChange(ClusterState state, Instant now) {
        return state.nodes().values().stream().filter(NodeStatus::isMember)
                .flatMap(node -> dampened(node.attributes()).stream()).distinct()
                .map(name -> Wave.of(state, name).until())
                .filter(until -> until.isAfter(now)).min(Instant::compareTo).orElse(Instant.MAX);
    }

    private static List<String> dampened(Map<String, String> stored) {
        return stored.keySet().stream().filter(name -> name.startsWith(DAMPENED))
                .map(name -> name.substring(DAMPENED.length())).toList();
    }

    /** The stored attributes with other times, except for the {@code kept} names; see {@link Stamps}. */
    static SortedMap<String, String> restamped(SortedMap<String, String> stored, Set<String> kept,
            Stamps.Restamping restamping) {
        var changed = new TreeMap<>(stored);
        for (var name : dampened(stored)) {
            Dampened.of(stored, name).filter(_ -> !kept.contains(name)).ifPresent(known -> {
                var since = restamping.of(Stamps.Stamp.of(known.since()));
                // After a step back, the log took an old change for pending, and kept an outdated value.
                var until = known.until().isBefore(known.since())
                        ? since
                        : restamping.of(new Stamps.Stamp(known.until(), known.delay()));
                changed.put(DAMPENED + name,
                        new Dampened(known.delay(), since, until, known.before()).text());
            });
        }
        return changed;
    }

    /** The node's attributes after a command. The command's delay is stored for those that it sets. */
    public static SortedMap<String, String> after(ClusterState state, NodeStatus node,
            Command.SetAttributes set) {
        var changed = new TreeMap<>(node.attributes());
        set.values().forEach((name, value) -> {
            var before = node.attributes().getOrDefault(name, "");
            if (value.isEmpty()) {
                changed.remove(name);
            } else {
                changed.put(name, value);
            }
            changed.remove(DAMPENED + name);
            if (!set.delay().isZero()) {
                changed.put(DAMPENED + name, (before.equals(value)
                        ? unchanged(node, set, name)
                        : dampened(state, node, set, name)).text());
            }
        });
        return changed;
    }

    private static Dampened unchanged(NodeStatus node, Command.SetAttributes set, String name) {
        var known = Dampened.of(node.attributes(), name);
        return known
                .map(one -> new Dampened(set.delay(), one.since(), one.until(), one.before()))
                .orElseGet(() -> new Dampened(set.delay(), set.at(), set.at(),
                        Optional.ofNullable(node.attributes().get(name))));
    }

    /** While an earlier change is pending, the value from before that change stays in force. */
    private static Dampened dampened(ClusterState state, NodeStatus node, Command.SetAttributes set,
            String name) {
        var until = set.at().plus(set.delay());
        var wave = Wave.of(state, name);
        return Dampened.of(node.attributes(), name)
                .filter(known -> wave.until().isAfter(set.at()) && wave.holds(known))
                .map(known -> new Dampened(set.delay(), known.since(), until, known.before()))
                .orElseGet(() -> new Dampened(set.delay(), set.at(), until,
                        Optional.ofNullable(node.attributes().get(name))));
    }
}
