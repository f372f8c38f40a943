package org.quorate.pacemaker;

import org.quorate.model.text.OptionParser;

/** The options that all of Pacemaker's commands have. */
final class CommonOptions {

    private CommonOptions() {}

    /** A new parser, to which a command adds its own. */
    static OptionParser parser() {
        return new OptionParser().flag("verbose", "-V").flag("help", "-?").flag("version", "-$")
                .flag("help-all");
    }
}
