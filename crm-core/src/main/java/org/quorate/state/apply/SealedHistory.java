package org.quorate.state.apply;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.quorate.model.AlertValue;
import org.quorate.model.Configuration;
import org.quorate.model.OpaqueElement;
import org.quorate.model.Parameter;
import org.quorate.model.Resource;
import org.quorate.model.SealedValues;
import org.quorate.model.SealedValues.Place;
import org.quorate.model.Secrets;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdits;
import org.quorate.model.edit.EditResult;
import org.quorate.model.edit.Sealable;
import org.quorate.state.ConfigurationChange;

/** Replaces the clear text of newly sealed values in the configuration history with the sealed text. */
final class SealedHistory {

    private final Configuration before;
    private final List<Place> sealed;
    private final List<AlertValue> ofAlerts;

    private SealedHistory(Configuration before, Configuration after, List<Place> sealed) {
        this.before = before;
        ofAlerts = SealedValues.ofAlerts(after);
        this.sealed = sealed;
    }

    /**
     * The history without the clear text of the values that are sealed in {@code after} but not in
     * {@code before}.
     */
    static List<ConfigurationChange> of(List<ConfigurationChange> history, Configuration before,
            Configuration after) {
        var known = new HashSet<>(SealedValues.of(before));
        var sealed = SealedValues.of(after).stream().filter(place -> !known.contains(place)).toList();
        return sealed.isEmpty()
                ? history
                : history.stream().map(new SealedHistory(before, after, sealed)::without).toList();
    }

    private ConfigurationChange without(ConfigurationChange change) {
        var message = change.message();
        for (var place : sealed) {
            message = Secrets.without(message, inClear(place));
        }
        return new ConfigurationChange(change.version(), change.at(), change.origin(), message,
                change.edits().stream().map(this::without).toList());
    }

    private List<String> inClear(Place place) {
        return Sealable.in(before, place.resource().value(), place.name()).map(Sealable::values)
                .orElse(List.of()).stream().filter(value -> !Secrets.isSealed(value)).toList();
    }

    private ConfigurationEdit without(ConfigurationEdit edit) {
        if (edit instanceof ConfigurationEdit.PutResource(var resource)) {
            return new ConfigurationEdit.PutResource(without(resource));
        }
        if (edit instanceof ConfigurationEdit.PutForeign(var element)) {
            return new ConfigurationEdit.PutForeign(without(element));
        }
        return edit instanceof ConfigurationEdit.Replace(var whole)
                ? new ConfigurationEdit.Replace(without(whole))
                : edit;
    }

    private Configuration without(Configuration whole) {
        var edits = sealed.stream().map(Place::resource).distinct().map(whole::resource)
                .flatMap(Optional::stream)
                .<ConfigurationEdit>map(resource -> new ConfigurationEdit.PutResource(without(resource)))
                .toList();
        return ConfigurationEdits.apply(whole, edits) instanceof EditResult.Edited(var edited)
                ? edited.withExtras(edited.extras()
                        .withElements(edited.extras().elements().stream().map(this::without).toList()))
                : whole;
    }

    private OpaqueElement without(OpaqueElement section) {
        return AlertValue.rewritten(section, old -> Optional.of(old.sealedAsIn(ofAlerts)));
    }

    private Resource without(Resource resource) {
        var hidden = resource;
        for (var place : sealed) {
            if (place.resource().equals(resource.id())) {
                hidden = Parameter.of(hidden, place.name())
                        .map(parameter -> parameter
                                .rewritten(value -> Secrets.isSealed(value) ? value : place.value()))
                        .orElse(hidden);
            }
        }
        return hidden;
    }
}
