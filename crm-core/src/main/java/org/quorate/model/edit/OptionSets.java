package org.quorate.model.edit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.quorate.model.NvSet;
import org.quorate.model.edit.ConfigurationEdit.Section;

/** Operations on a list of sets, such as the cluster properties or the meta attributes of a resource. */
public final class OptionSets {

    /** The spelling that marks an update as meant for the set with the default id. */
    private static final String DEFAULT_SET = "id";

    private OptionSets() {}

    /** Sorts the sets by id, unless their order matters because two of them set the same name. */
    public static List<NvSet> sorted(Section section, List<NvSet> sets) {
        var names = sets.stream().flatMap(set -> set.names().stream()).toList();
        return Set.copyOf(names).size() < names.size()
                ? sets
                : sets.stream()
                        .sorted(Comparator
                                .comparing(set -> set.id().isEmpty() ? section.usualId() : set.id()))
                        .toList();
    }

    /**
     * Marks an update without an id, so that its new names go to the set with the default id, as in crmsh.
     * Without the mark they go to the first set without a rule. The effect on the cluster is the same.
     */
    public static NvSet forDefaultSet(Section section, NvSet update) {
        return isPlain(update)
                ? update.withLayout(update.extras().layout().withSpelling(DEFAULT_SET, section.usualId()))
                : update;
    }

    /** Removes the mark of {@link #forDefaultSet}. */
    public static NvSet unmarked(NvSet update) {
        return update.withLayout(update.extras().layout().withSpellings(Map.of()));
    }

    private static boolean isPlain(NvSet set) {
        return set.id().isEmpty() && set.rules().isEmpty() && set.extras().isEmpty();
    }

    /** Merges an update into the set with its id, or adds it as a new set. */
    static List<NvSet> merged(List<NvSet> sets, NvSet update) {
        if (isPlain(update)) {
            return withValues(sets, update);
        }
        var changed = new ArrayList<>(sets);
        for (int i = 0; i < changed.size(); i++) {
            var set = changed.get(i);
            if (!update.id().isEmpty() && set.id().equals(update.id())) {
                var both = new TreeMap<>(set.values());
                both.putAll(update.values());
                var rules = update.rules().isEmpty() ? set.rules() : update.rules();
                changed.set(i, new NvSet(set.id(), set.score(), rules, both, set.pairIds(),
                        update.extras().withLayout(set.layoutAfter(update))));
                return changed;
            }
        }
        changed.add(update);
        return changed;
    }

    /** Changes each name in the set where it takes effect. New names and the layout go to one home set. */
    static List<NvSet> withValues(List<NvSet> sets, NvSet update) {
        boolean isMarked = update.extras().layout().spellings().containsKey(DEFAULT_SET);
        var changed = new ArrayList<>(sets);
        int home = IntStream.range(0, sets.size())
                .filter(i -> isUnconditional(sets.get(i)) && (!isMarked || sets.get(i).id().isEmpty()))
                .findFirst().orElse(-1);
        if (home < 0) {
            changed.addFirst(NvSet.of(Map.of()));
            home = 0;
        }
        var layout = changed.get(home).layoutAfter(unmarked(update));
        for (var pair : update.values().entrySet()) {
            int at = effective(changed, pair.getKey()).orElse(home);
            changed.set(at, changed.get(at).with(pair.getKey(), pair.getValue()));
        }
        changed.set(home, changed.get(home).withLayout(layout));
        if (changed.size() > sets.size() && changed.getFirst().isRedundant()) {
            changed.removeFirst();
        }
        return changed;
    }

    private static Optional<Integer> effective(List<NvSet> sets, String name) {
        return IntStream.range(0, sets.size()).boxed()
                .filter(i -> isUnconditional(sets.get(i)) && sets.get(i).values().containsKey(name))
                .reduce((best, i) -> sets.get(i).score().compareTo(sets.get(best).score()) > 0 ? i : best);
    }

    private static boolean isUnconditional(NvSet set) {
        return set.rules().isEmpty() && set.reference().isEmpty();
    }

    /** Removes a name from all sets, and removes the sets that become empty. */
    static List<NvSet> without(List<NvSet> sets, String name) {
        var kept = new ArrayList<NvSet>();
        for (var set : sets) {
            var changed = set.without(name);
            if (!changed.isRedundant() || set.values().isEmpty()) {
                kept.add(changed);
            }
        }
        return kept;
    }
}
