package org.quorate.daemon.keys;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.quorate.decision.situation.Rewriting;
import org.quorate.model.SealedValues;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdits;
import org.quorate.model.edit.EditResult;
import org.quorate.model.edit.Sealable;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange.Origin;

/** Seals the values of a configuration under the newest key, so that nothing restarts. */
final class Resealing {

    private Resealing() {}

    /**
     * Empty if no value needs it.
     *
     * @param again gives a value's new text, if it needs one
     */
    static Optional<Command> of(ClusterState state, Function<String, Optional<String>> again, Origin origin,
            Instant now) {
        var before = state.configuration();
        var after = before;
        // Each edit puts a whole object, so the last one for it holds the earlier ones.
        var edits = new LinkedHashMap<String, ConfigurationEdit>();
        for (var place : SealedValues.of(before)) {
            var edit = Sealable.in(after, place.resource().value(), place.name())
                    .filter(found -> found.values().contains(place.value()))
                    .flatMap(found -> again.apply(place.value())
                            .map(text -> found
                                    .rewritten(value -> value.equals(place.value()) ? text : value)));
            if (edit.isPresent() && ConfigurationEdits.apply(after,
                    List.of(edit.get())) instanceof EditResult.Edited(var edited)) {
                edits.putLast(place.resource().value(), edit.get());
                after = edited;
            }
        }
        return edits.isEmpty()
                ? Optional.empty()
                : Optional.of(new Command.EditConfiguration("seal-again-" + UUID.randomUUID(), now, origin,
                        "seal again under the new key", state.cib().version(), List.copyOf(edits.values()),
                        Rewriting.of(state, after, now)));
    }
}
