package org.quorate.state;

/**
 * Identifies one boot of a machine. Nothing survives from one boot to the next.
 *
 * @param machine the machine's id from its operating system; empty if there is none
 * @param id different for each boot; empty if unknown
 * @param isOfHost whether the node is a container, which keeps its host's id when it is turned off and on
 */
public record Boot(String machine, String id, boolean isOfHost) {

    /** The boot is unknown, because the log did not record it or the system has no such ids. */
    public static final Boot UNKNOWN = new Boot("", "");

    /** The boot of a machine with a kernel of its own. */
    public Boot(String machine, String id) {
        this(machine, id, false);
    }

    public boolean isKnown() {
        return !machine.isEmpty() && !id.isEmpty();
    }

    /** Whether the two are certainly different boots of the same machine. */
    public boolean differsFrom(Boot other) {
        return hasOtherIdThan(other) && machine.equals(other.machine);
    }

    /** Whether the two are certainly different boots, of whichever machines. */
    public boolean hasOtherIdThan(Boot other) {
        return isKnown() && other.isKnown() && !id.equals(other.id);
    }
}
