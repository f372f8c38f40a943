package org.quorate.status;

/** A reason why the status that one node tells is no proof of health. A note explains each. */
public enum Caveat {

    /** The daemon answers before it has read all of its log and heard its peers. */
    RESTARTED("this daemon has just restarted, and is not up to date yet"),
    /** The node's replica is closed. */
    LOG_UNWRITABLE("this node cannot write its log");

    private final String text;

    Caveat(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }
}
