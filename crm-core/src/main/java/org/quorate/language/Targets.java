package org.quorate.language;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.quorate.cib.ConfigurationCib;
import org.quorate.cib.ConfigurationReader;
import org.quorate.cib.Element;
import org.quorate.cib.IdRefs;
import org.quorate.model.Configuration;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdit.PutConstraint;
import org.quorate.model.edit.ConfigurationEdit.PutResource;
import org.quorate.model.edit.ConfigurationEdit.SetValues;
import org.quorate.model.edit.ConfigurationEdits;
import org.quorate.model.edit.EditResult;
import org.quorate.model.edit.OptionSets;
import org.quorate.model.validation.Validation;

/** Completes edits whose target depends on the rest of the configuration. */
final class Targets {

    private Targets() {}

    /** Directs options without a set id to the default set, if there are other sets. */
    static List<ConfigurationEdit> ofOptions(List<ConfigurationEdit> edits, Supplier<Configuration> base) {
        var sets = new ArrayList<>(edits.stream().filter(SetValues.class::isInstance)
                .map(edit -> ((SetValues) edit).values()).toList());
        if (!sets.isEmpty()) {
            var known = base.get();
            List.of(known.properties(), known.rscDefaults(), known.opDefaults()).forEach(sets::addAll);
        }
        if (sets.stream().allMatch(set -> set.id().isEmpty())) {
            return edits;
        }
        return edits.stream().map(edit -> edit instanceof SetValues(var section, var set)
                ? new SetValues(section, OptionSets.forDefaultSet(section, set))
                : edit).toList();
    }

    /**
     * Resolves {@code $id-ref} and {@code @name}. An object that is referred to by a generated id is put
     * again with that id, so that the reference stays valid when the object changes.
     */
    static List<ConfigurationEdit> ofReferences(List<ConfigurationEdit> edits, Configuration base) {
        if (!(ConfigurationEdits.apply(base, edits) instanceof EditResult.Edited(var result))
                || !Validation.problems(result).isEmpty()) {
            return edits;
        }
        var resolved = IdRefs.resolved(result);
        var referred = ConfigurationReader.referredIds(ConfigurationCib.element(resolved));
        if (referred.isEmpty()) {
            return edits;
        }
        var changed = new ArrayList<>(edits);
        for (var resource : result.resources()) {
            resolved.resource(resource.id()).filter(one -> !one.equals(resource))
                    .filter(one -> isInvolved(ConfigurationCib.element(Configuration.EMPTY, one), referred))
                    .ifPresent(one -> replace(changed, new PutResource(resource), new PutResource(one)));
        }
        for (var constraint : result.constraints()) {
            resolved.constraint(constraint.id()).filter(one -> !one.equals(constraint))
                    .filter(one -> isInvolved(ConfigurationCib.element(one), referred))
                    .ifPresent(
                            one -> replace(changed, new PutConstraint(constraint), new PutConstraint(one)));
        }
        return changed;
    }

    private static boolean isInvolved(Element object, Set<String> referred) {
        return object.tree().anyMatch(one -> referred.contains(one.attribute("id-ref", one.id())));
    }

    private static void replace(List<ConfigurationEdit> edits, ConfigurationEdit old,
            ConfigurationEdit resolved) {
        if (!Collections.replaceAll(edits, old, resolved)) {
            edits.add(resolved);
        }
    }
}
