package org.quorate.model;

import org.quorate.model.Resource.Clone;

/** The instances of globally unique clones. Each is a resource of its own and runs on one node. */
public final class Instances {

    /** The most instances that a clone may have. */
    public static final int MOST = 100;

    private Instances() {}

    /**
     * Whether instances are unique: as {@code globally-unique} says, or by default if a node may run several.
     */
    public static boolean areUnique(Clone clone) {
        return NvSet.unconditional(clone.meta(), "globally-unique").map(OptionKind::isTrue)
                .orElseGet(() -> number(clone, "clone-node-max") > 1);
    }

    /** Whether any globally unique clone is promotable. */
    public static boolean areAnyPromoted(Configuration configuration) {
        return configuration.resources().stream().anyMatch(
                resource -> resource instanceof Clone clone && clone.isPromotable() && areUnique(clone));
    }

    /** The number of instances; 0 if it is not set or the clone is anonymous. */
    public static int count(Clone clone) {
        return areUnique(clone) ? Math.clamp(configured(clone), 0, MOST) : 0;
    }

    /** The value of {@code clone-max}, even if it is too large; 0 if it is not set. */
    public static int configured(Clone clone) {
        return number(clone, "clone-max");
    }

    private static int number(Clone clone, String option) {
        return NvSet.unconditional(clone.meta(), option).flatMap(Score::parse).map(Score::value).orElse(0);
    }
}
