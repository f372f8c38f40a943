package org.quorate.status;

/** A reason why the status that one node tells is no proof of health. A note explains each. */
public enum Caveat {

    /** The daemon answers before it has read all of its log and heard its peers. */
    RESTARTED("this daemon has just restarted, and is not up to date yet"),
    /** The node's replica is closed. */
    LOG_UNWRITABLE("this node cannot write its log"),
    /** The data is of an early release, and some node has yet to join with this one. */
    AWAITS_UPGRADE("nothing is started, stopped or watched until every node is upgraded");

    private final String text;

    Caveat(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }
}
