package org.quorate.decision.cib;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;

/**
 * Extra input for {@code policy} that makes its plan safe to execute. A denied start is never filtered out of
 * a finished plan. The actions planned with it, after it or instead of it would then be wrong.
 *
 * @param frozen resources that are left as they are
 * @param banned resources that must not start, or be promoted, anywhere. If no instance of a globally unique
 *     clone may be promoted, it holds the id without an instance number
 * @param stays resources that stay on these nodes unless they are banned
 * @param stale resources that must not be promoted on these nodes
 * @param paused resources that must not run on these nodes
 */
public record Restraints(SortedSet<ResourceId> frozen, SortedSet<ResourceId> banned,
        SortedMap<ResourceId, NodeName> stays, SortedMap<ResourceId, List<NodeName>> stale,
        SortedMap<ResourceId, List<NodeName>> paused) {

    public static final Restraints NONE = new Restraints(new TreeSet<>(), new TreeSet<>(), new TreeMap<>(),
            new TreeMap<>(), new TreeMap<>());

    public Restraints {
        frozen = Collections.unmodifiableSortedSet(new TreeSet<>(frozen));
        banned = Collections.unmodifiableSortedSet(new TreeSet<>(banned));
        stays = Collections.unmodifiableSortedMap(new TreeMap<>(stays));
        stale = Collections.unmodifiableSortedMap(new TreeMap<>(stale));
        paused = Collections.unmodifiableSortedMap(new TreeMap<>(paused));
    }

    public Restraints freezing(Set<ResourceId> more) {
        var all = new TreeSet<>(frozen);
        all.addAll(more);
        return new Restraints(all, banned, stays, stale, paused);
    }

    public Restraints banning(Set<ResourceId> more) {
        var all = new TreeSet<>(banned);
        all.addAll(more);
        return new Restraints(frozen, all, stays, stale, paused);
    }

    public Restraints notStaying(ResourceId resource) {
        var fewer = new TreeMap<>(stays);
        fewer.remove(resource);
        return new Restraints(frozen, banned, fewer, stale, paused);
    }

    public Restraints staying(Map<ResourceId, NodeName> more) {
        var all = new TreeMap<>(stays);
        all.putAll(more);
        return new Restraints(frozen, banned, all, stale, paused);
    }

    /** Replaces the nodes on which the resource must not be promoted. */
    public Restraints notPromoting(ResourceId resource, Collection<NodeName> nodes) {
        var all = new TreeMap<>(stale);
        all.put(resource, List.copyOf(nodes));
        return new Restraints(frozen, banned, stays, all, paused);
    }

    public Restraints pausing(ResourceId resource, Collection<NodeName> nodes) {
        var off = new TreeSet<>(nodes);
        off.addAll(paused.getOrDefault(resource, List.of()));
        var all = new TreeMap<>(paused);
        all.put(resource, List.copyOf(off));
        return new Restraints(frozen, banned, stays, stale, all);
    }
}
