package org.quorate.policy.cluster;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * All actions of a decision. Two requests with the same resource, task, interval and node return the same
 * action.
 */
public final class ActionTable {

    private final List<GraphAction> all = new ArrayList<>();
    private final List<GraphAction> ofNodes = new ArrayList<>();
    private final ActionNames byName = new ActionNames();
    private final Set<String> singletons = new HashSet<>();

    /** Returns the action, and creates it if necessary. */
    public GraphAction get(@Nullable ScheduledResource resource, String task, long intervalMs,
            @Nullable Node node) {
        var key = resource != null && intervalMs == 0
                ? resource.key(task)
                : GraphAction.key(resource == null ? "" : resource.id(), task, intervalMs);
        return named(resource, task, intervalMs, node, key);
    }

    /**
     * Like {@link #get}, with an explicit key. Used for cluster actions such as {@code all_stopped} and
     * {@code stonith-n1-reboot}.
     */
    public GraphAction named(@Nullable ScheduledResource resource, String task, long intervalMs,
            @Nullable Node node,
            String key) {
        var found = byName.get(key, node);
        if (found != null) {
            return found;
        }
        found = node == null ? anywhere(resource, key) : placeless(key, node);
        if (found == null) {
            found = add(resource, task, intervalMs, node, key);
        }
        byName.put(node, found);
        return found;
    }

    /** A request without a node matches the newest action with that key on any node. */
    private static @Nullable GraphAction anywhere(@Nullable ScheduledResource resource, String key) {
        if (resource != null) {
            for (var action : resource.schedule().actions().reversed()) {
                if (action.key().equals(key)) {
                    return action;
                }
            }
        }
        return null;
    }

    /** An action that was created without a node takes the first node that a later request names. */
    private @Nullable GraphAction placeless(String key, Node node) {
        var found = byName.get(key, null);
        if (found == null || found.is(GraphAction.Flag.PSEUDO) || found.node().isPresent()) {
            return null;
        }
        found.node(node);
        return found;
    }

    /** Creates an action, even if one with the same key exists. */
    public GraphAction add(@Nullable ScheduledResource resource, String task, long intervalMs,
            @Nullable Node node,
            String key) {
        var action = new GraphAction(all.size() + 1, resource, task, intervalMs, key);
        action.node(node);
        all.add(action);
        if (resource == null) {
            ofNodes.add(action);
        } else {
            resource.schedule().add(action);
        }
        return action;
    }

    public Optional<GraphAction> find(String key, @Nullable Node node) {
        return Optional.ofNullable(byName.get(key, node));
    }

    /**
     * Orders first before then. It adds nothing if a link between the two already has one of these relations.
     *
     * @return whether a link was added
     */
    public boolean order(GraphAction first, GraphAction then, Set<Relation> relations) {
        if (first == then || relations.isEmpty()) {
            return false;
        }
        int bits = Relations.bits(relations);
        if (isOrdered(first, then, bits)) {
            return false;
        }
        GraphAction.link(new GraphAction.Link(first, then, bits));
        return true;
    }

    /** Searches the shorter list. Few actions have many links, and those are rarely linked to each other. */
    private static boolean isOrdered(GraphAction first, GraphAction then, int relations) {
        var thens = first.thens();
        var firsts = then.firsts();
        var links = thens.size() < firsts.size() ? thens : firsts;
        for (int i = 0; i < links.size(); i++) {
            var link = links.get(i);
            if (link.then() == then && link.first() == first && link.hasAny(relations)) {
                return true;
            }
        }
        return false;
    }

    /** The actions without a resource, such as fencing, in order of creation. */
    public List<GraphAction> ofNodes() {
        return Collections.unmodifiableList(ofNodes);
    }

    /** All actions, in order of creation. */
    public List<GraphAction> all() {
        return Collections.unmodifiableList(all);
    }

    /** Whether this is the first call with that key. It guards work that must run once per decision. */
    public boolean isFirst(String word) {
        return singletons.add(word);
    }
}
