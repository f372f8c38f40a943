package org.quorate.rules.planted;

import org.quorate.state.work.ActionId;

/**
 * Deliberately makes {@code rules} depend on {@code state}, which is forbidden. Only the architecture test
 * uses it.
 */
public final class CuriousRule {

    private CuriousRule() {}

    public static String breaks(ActionId action) {
        return action.toString();
    }
}
