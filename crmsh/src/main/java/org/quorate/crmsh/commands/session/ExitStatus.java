package org.quorate.crmsh.commands.session;

/** A command's result, as the exit code of the process. */
public enum ExitStatus {

    DONE(0), REFUSED(1), USAGE(2),
    /** The output was printed, but this node has no quorum. */
    NO_QUORUM(3);

    private final int code;

    ExitStatus(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    /** The more severe of two. */
    public ExitStatus and(ExitStatus other) {
        return code >= other.code ? this : other;
    }
}
