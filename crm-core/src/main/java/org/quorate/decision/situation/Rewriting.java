package org.quorate.decision.situation;

import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.NodeFacts;
import org.quorate.state.Attributes;
import org.quorate.state.ClusterState;
import org.quorate.state.SameParameters;

/** Handles a configuration change that alters how parameters are written, but not their meaning. */
public final class Rewriting {

    private static final String START = "start_0";

    private final ClusterState state;
    private final Instant now;
    private final EffectiveAttributes before;
    private final EffectiveAttributes after;

    private Rewriting(ClusterState state, Configuration rewritten, Instant now) {
        this.state = state;
        this.now = now;
        before = new EffectiveAttributes(state.configuration(), now);
        after = new EffectiveAttributes(rewritten, now);
    }

    /** The pairs of old and new digests that the log needs, so that nothing restarts. */
    public static List<SameParameters> of(ClusterState state, Configuration rewritten, Instant now) {
        var rewriting = new Rewriting(state, rewritten, now);
        var same = new LinkedHashSet<SameParameters>();
        for (var id : state.resources().keySet()) {
            var was = state.configuration().primitive(id);
            var is = rewritten.primitive(id);
            if (was.isPresent() && is.isPresent() && !was.equals(is)) {
                rewriting.add(id, was.get(), is.get(), same);
            }
        }
        return List.copyOf(same);
    }

    private void add(ResourceId id, Primitive was, Primitive is, Set<SameParameters> same) {
        state.resource(id).nodes().forEach((node, known) -> {
            var facts = facts(node);
            known.operations().forEach((key, record) -> {
                same.add(new SameParameters(id, digest(before, was, facts, key),
                        digest(after, is, facts, key)));
                var reloadable = record.reloadable().parameters();
                if (!reloadable.isEmpty()) {
                    same.add(
                            new SameParameters(id, DefinitionDigests.ofOthers(before, was, facts, reloadable),
                                    DefinitionDigests.ofOthers(after, is, facts, reloadable)));
                }
            });
        });
        same.removeIf(one -> one.before().equals(one.after()));
    }

    private static String digest(EffectiveAttributes attributes, Primitive primitive, NodeFacts facts,
            String key) {
        return key.equals(START)
                ? DefinitionDigests.ofParameters(attributes, primitive, facts)
                : DefinitionDigests.ofMonitor(attributes, primitive, facts, key);
    }

    private NodeFacts facts(NodeName node) {
        var permanent = state.configuration().node(node).map(entry -> entry.attributes().values())
                .orElse(new TreeMap<>());
        return NodeFacts.of(node, permanent, Attributes.inForce(state, node, now));
    }
}
