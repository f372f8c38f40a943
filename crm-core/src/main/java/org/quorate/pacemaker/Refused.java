package org.quorate.pacemaker;

/** Ends a command with an exit status and a one-line error. */
final class Refused extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final CrmExit exit;

    Refused(CrmExit exit, String why) {
        super(why, null, false, false);
        this.exit = exit;
    }

    CrmExit exit() {
        return exit;
    }
}
