package org.quorate.state;

/** Why a voter may continue the log alone (docs/design/pair.md). */
public enum Warrant {
    /** The peer has left, or was never readmitted. It may have left something running. */
    OUT,
    /** A device has confirmed that the peer is off. */
    FENCED,
    /** The operator has confirmed that, on a node that may shoot. Nothing is lost. */
    CONFIRMED,
    /** The operator has confirmed that all others are off. They may have entries that this log lacks. */
    FORCED
}
