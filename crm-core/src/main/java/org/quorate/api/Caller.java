package org.quorate.api;

/** The user at the other end of a connection, as reported by the kernel. */
record Caller(String user, Right right) {

    /** The caller's permissions. */
    enum Right {
        EVERYTHING, NOTHING
    }

    boolean mayCall() {
        return right == Right.EVERYTHING;
    }
}
