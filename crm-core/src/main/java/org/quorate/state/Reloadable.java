package org.quorate.state;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The parameters that a started agent can reload without a restart.
 *
 * @param parameters their names; empty if any change needs a restart
 * @param others the digest of all other parameters of the start
 */
public record Reloadable(SortedSet<String> parameters, String others) {

    public static final Reloadable NOTHING = new Reloadable(new TreeSet<>(), "");

    public Reloadable {
        parameters = Collections.unmodifiableSortedSet(new TreeSet<>(parameters));
    }
}
