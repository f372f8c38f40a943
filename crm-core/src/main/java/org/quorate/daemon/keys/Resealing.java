package org.quorate.daemon.keys;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.quorate.decision.situation.Rewriting;
import org.quorate.model.Parameter;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.SealedValues;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdits;
import org.quorate.model.edit.EditResult;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange.Origin;

/** Seals the values of a configuration under the newest key, so that nothing restarts. */
final class Resealing {

    private Resealing() {}

    /**
     * Empty if no parameter needs it.
     *
     * @param again gives a value's new text, if it needs one
     */
    static Optional<Command> of(ClusterState state, Function<String, Optional<String>> again, Origin origin,
            Instant now) {
        var before = state.configuration();
        var changed = new LinkedHashMap<ResourceId, Resource>();

        for (var place : SealedValues.of(before)) {
            var parameter = before.resource(place.resource())
                    .flatMap(resource -> Parameter.of(changed.getOrDefault(resource.id(), resource),
                            place.name()))
                    .filter(found -> found.values().contains(place.value()));
            var text = parameter.flatMap(_ -> again.apply(place.value()));
            if (text.isPresent()) {
                changed.put(place.resource(), parameter.orElseThrow()
                        .rewritten(value -> value.equals(place.value()) ? text.get() : value));

            }
        }
        var edits = changed.values().stream().<ConfigurationEdit>map(ConfigurationEdit.PutResource::new)
                .toList();
        return !edits.isEmpty()
                && ConfigurationEdits.apply(before, edits) instanceof EditResult.Edited(var after)
                        ? Optional.of(
                                new Command.EditConfiguration("seal-again-" + UUID.randomUUID(), now, origin,
                                        "seal again under the new "
                                                + "key",
                                        state.cib().version(), edits, Rewriting.of(state, after, now)))
                        : Optional.empty();
    }
}
