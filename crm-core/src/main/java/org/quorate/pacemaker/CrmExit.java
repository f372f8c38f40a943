package org.quorate.pacemaker;

/** The exit codes of Pacemaker's {@code crm_exit_t}. Agents use them to tell failures apart. */
public enum CrmExit {

    OK(0), ERROR(1),
    /** Of corosync-quorumtool. */
    NOT_QUORATE(2),
    /** Pacemaker has the option, but it is not supported here. */
    NOT_IMPLEMENTED(3),
    /** The caller lacks the right. */
    INSUFFICIENT_PRIV(4),
    /** The command line is wrong. */
    USAGE(64),
    /** The input, such as XML, is invalid. */
    DATA(65), NO_INPUT(66),
    /** The configuration would be invalid. */
    CONFIG(78),
    /** The cluster cannot be reached. */
    DISCONNECTED(102),
    /** The update is based on an outdated version, and must be made again. */
    OLD(103),
    /** The object or value does not exist. */
    NO_SUCH(105), QUORUM(106), EXISTS(108), TIMEOUT(124);

    private final int code;

    CrmExit(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }
}
