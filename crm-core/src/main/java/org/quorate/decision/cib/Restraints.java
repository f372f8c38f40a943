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
 * What {@code policy} is told besides the situation, so that its plan is one that may be carried out. A
 * start that must not be is never taken out of a finished plan: what was to run with it, after it or instead
 * of it would be wrong.
 *
 * @param frozen left as they are, whatever they do now
 * @param banned to be started, or promoted, nowhere; where instances are told apart and none may be promoted
 *        now, the resource that they are instances of
 * @param stays to be where they are at any price but a ban
 * @param stale not to be promoted on these nodes
 */
public record Restraints(SortedSet<ResourceId> frozen, SortedSet<ResourceId> banned,
        SortedMap<ResourceId, NodeName> stays, SortedMap<ResourceId, List<NodeName>> stale) {

    public static final Restraints NONE = new Restraints(new TreeSet<>(), new TreeSet<>(), new TreeMap<>(),
            new TreeMap<>());

    public Restraints {
        frozen = Collections.unmodifiableSortedSet(new TreeSet<>(frozen));
        banned = Collections.unmodifiableSortedSet(new TreeSet<>(banned));
        stays = Collections.unmodifiableSortedMap(new TreeMap<>(stays));
        stale = Collections.unmodifiableSortedMap(new TreeMap<>(stale));
    }

    public Restraints freezing(Set<ResourceId> more) {
        var all = new TreeSet<>(frozen);
        all.addAll(more);
        return new Restraints(all, banned, stays, stale);
    }

    public Restraints banning(Set<ResourceId> more) {
        var all = new TreeSet<>(banned);
        all.addAll(more);
        return new Restraints(frozen, all, stays, stale);
    }

    public Restraints notStaying(ResourceId resource) {
        var fewer = new TreeMap<>(stays);
        fewer.remove(resource);
        return new Restraints(frozen, banned, fewer, stale);
    }

    public Restraints staying(Map<ResourceId, NodeName> more) {
        var all = new TreeMap<>(stays);
        all.putAll(more);
        return new Restraints(frozen, banned, all, stale);
    }

    /** In the place of what was said of that resource before. */
    public Restraints notPromoting(ResourceId resource, Collection<NodeName> nodes) {
        var all = new TreeMap<>(stale);
        all.put(resource, List.copyOf(nodes));
        return new Restraints(frozen, banned, stays, all);
    }
}
