package org.quorate.crmsh.imported;

import java.util.Set;
import java.util.TreeSet;
import org.quorate.model.ResourceId;

/** Generates unique ids that resemble the names in the imported file. */
public final class FreeIds {

    private static final int LONGEST = 100;

    private final Set<String> taken = new TreeSet<>();

    /** Returns an unused id. */
    public ResourceId like(String wanted) {
        var plain = wanted.replaceAll("[^A-Za-z0-9_.-]+", "-");
        var begun = plain.matches("[A-Za-z_].*") ? plain : "r-" + plain;
        var base = begun.length() > LONGEST ? begun.substring(0, LONGEST) : begun;
        var id = base;
        for (int i = 2; !taken.add(id); i++) {
            id = base + "-" + i;
        }
        return new ResourceId(id);
    }
}
