package org.quorate.language;

import org.quorate.model.edit.ConfigurationEdit.Section;

/** The keywords of the option sections. */
public final class SectionNames {

    private SectionNames() {}

    public static String keyword(Section section) {
        return switch (section) {
            case PROPERTIES -> "property";
            case RSC_DEFAULTS -> "rsc_defaults";
            case OP_DEFAULTS -> "op_defaults";
        };
    }
}
