package org.quorate.faults;

import java.io.IOException;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabNode;

/**
 * Shifts the wall clock of a node, for its daemon and everything else on it.
 *
 * @param minutes forward if positive, back if negative
 */
record ClockJump(int minutes) implements Fault {

    @Override
    public void strike(ClusterUnderTest test, LabNode victim) throws IOException {
        WallClock.set(victim, minutes);
    }

    @Override
    public void heal(ClusterUnderTest test, LabNode victim) throws IOException {
        WallClock.set(victim, 0);
    }
}
