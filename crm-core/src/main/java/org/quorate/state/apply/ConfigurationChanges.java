package org.quorate.state.apply;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.model.CloneFacts;
import org.quorate.model.Configuration;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdits;
import org.quorate.model.edit.EditResult;
import org.quorate.model.edit.Layouts;
import org.quorate.model.validation.Validation;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange;
import org.quorate.state.RuleChange;
import org.quorate.state.SameParameters;
import org.quorate.state.VersionedConfiguration;
import org.quorate.state.ownership.FoundDetection;
import org.quorate.state.ownership.TakeoverWaits;

/** Applies a configuration change completely if it is valid, and otherwise not at all. */
final class ConfigurationChanges {

    private ConfigurationChanges() {}

    static Applied apply(ClusterState state, Command.EditConfiguration edit) {
        var cib = state.cib();
        if (edit.baseVersion() >= 0 && edit.baseVersion() != cib.version()) {
            return Applied.refused(state, "configuration", "changed since: the edit was made against version "
                    + edit.baseVersion() + ", the cluster has version " + cib.version() + "; look again");
        }
        return switch (ConfigurationEdits.apply(cib.current(), edits(state, edit))) {
            case EditResult.Impossible(var problems) -> Applied.refused(state, problems);
            case EditResult.Edited(var configuration) -> edited(state, edit,
                    FoundDetection.carriedOver(cib.current(),
                            keepsLayouts(state) ? configuration : Layouts.REMOVED.in(configuration)));
        };
    }

    /**
     * Older nodes ignore the layouts of an edit. While the cluster has such a node, all nodes must ignore
     * them.
     */
    private static boolean keepsLayouts(ClusterState state) {
        return RuleChange.LAYOUTS.isInForce(state);
    }

    private static List<ConfigurationEdit> edits(ClusterState state, Command.EditConfiguration edit) {
        return keepsLayouts(state) ? edit.edits() : edit.edits().stream().map(Layouts.REMOVED::in).toList();
    }

    private static Applied edited(ClusterState state, Command.EditConfiguration edit,
            Configuration configuration) {
        var problems = Validation.problems(configuration);
        if (!problems.isEmpty()) {
            return Applied.refused(state, problems);
        }
        var ill = UnsafeEdits.problems(state, configuration);
        if (!ill.isEmpty()) {
            return Applied.refused(state, ill);
        }
        var cib = state.cib();
        var history = new ArrayList<>(cib.history());
        history.add(new ConfigurationChange(cib.version() + 1, edit.at(), edit.origin(), edit.message(),
                edits(state, edit)));
        var after = state.withCib(new VersionedConfiguration(cib.version() + 1, configuration,
                SealedHistory.of(history, cib.current(), configuration),
                removed(state, configuration), cib.access()));
        return Applied.relevant(SameParameters.taken(TakeoverWaits.reconfigured(state, after), edit.same()));
    }

    /** The primitives that are no longer configured. {@link Removed} drops those that run nowhere. */
    private static List<Resource.Primitive> removed(ClusterState before, Configuration after) {
        var now = before.configuration().instances().stream()
                .filter(primitive -> after.primitive(primitive.id()).isEmpty())
                .map(primitive -> alone(before, primitive));
        var earlier = before.cib().removed().stream()
                .filter(primitive -> after.primitive(primitive.id()).isEmpty());
        return Stream.concat(now, earlier).toList();
    }

    /**
     * Keeps the clone's meta-attributes, because the agent of a removed instance still needs them to stop.
     */
    private static Resource.Primitive alone(ClusterState state, Resource.Primitive primitive) {
        var facts = CloneFacts.of(state.configuration(), primitive.id(), primitive.id().value(),
                state.resourceNodes().size());
        return facts.isEmpty()
                ? primitive
                : primitive.withMeta(Stream.concat(primitive.meta().stream(),
                        Stream.of(NvSet.of(facts.get().meta()))).toList());
    }
}
