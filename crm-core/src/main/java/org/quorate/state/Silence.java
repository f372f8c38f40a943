package org.quorate.state;

import java.time.Duration;

/** What the log knows of a node's present absence. It decides which of the node's graces are over. */
public sealed interface Silence {

    static Silence justBegun() {
        return new Lasted(Duration.ZERO);
    }

    static Silence switchedOff() {
        return new SwitchedOff();
    }

    /** A member has held its lease for that long while the node was away. */
    record Lasted(Duration length) implements Silence {}

    /** A fence device has reported the machine as off, which ends every grace. */
    record SwitchedOff() implements Silence {}

    default boolean ends(Duration grace) {
        return !(this instanceof Lasted(var length)) || length.compareTo(grace) >= 0;
    }

    default Silence orLonger(Silence other) {
        return other instanceof Lasted(var length) && ends(length) ? this : other;
    }
}
