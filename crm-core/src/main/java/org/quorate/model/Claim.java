package org.quorate.model;

import org.quorate.model.Resource.Clone;

/**
 * The action that makes a node the owner of a resource. An at-most-one resource may have only one owner
 * ({@link MetaAttributes#exclusivity}).
 */
public enum Claim {

    /** The start is the claim of a standalone primitive or a group member. */
    START,
    /**
     * The promotion is the claim of a promotable clone, which runs on every node while one instance owns the
     * data.
     */
    PROMOTE,
    /** No claim: the instances of an anonymous clone that is not promotable own nothing. */
    NOTHING;

    /** The claim of a primitive. */
    public static Claim of(Configuration configuration, ResourceId id) {
        var clone = configuration.cloneOf(id);
        if (clone.isEmpty() || id.isInstance()) {
            return START;
        }
        return clone.get().isPromotable() && promotedMax(clone.get()) == 1 ? PROMOTE : NOTHING;
    }

    /** How many instances may be promoted at once; 1 if the option is missing or invalid. */
    public static int promotedMax(Clone clone) {
        return NvSet.unconditional(clone.meta(), "promoted-max")
                .or(() -> NvSet.unconditional(clone.meta(), "master-max")).flatMap(Score::parse)
                .map(Score::value).orElse(1);
    }
}
