package org.quorate.state;

/**
 * Identifies one boot of a machine. Nothing survives from one boot to the next.
 *
 * @param machine the machine's id from its operating system; empty if there is none
 * @param id different for each boot; empty if unknown
 */
public record Boot(String machine, String id) {

    /** The boot is unknown, because the log did not record it or the system has no such ids. */
    public static final Boot UNKNOWN = new Boot("", "");

    public boolean isKnown() {
        return !machine.isEmpty() && !id.isEmpty();
    }

    /** Whether the two are certainly different boots of the same machine. */
    public boolean differsFrom(Boot other) {
        return isKnown() && other.isKnown() && machine.equals(other.machine) && !id.equals(other.id);
    }
}
