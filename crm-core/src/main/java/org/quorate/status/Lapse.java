package org.quorate.status;

import java.time.Instant;

/**
 * A way in which the nodes are out of touch. The log's last state cannot show it.
 *
 * @param node whom it concerns
 * @param text what is wrong, as a phrase
 */
public record Lapse(Kind kind, String node, String text, Instant since) {

    /** The worst first. */
    public enum Kind {
        UNHEARD_OWNER, NO_DC, LOG_STANDS, LOOPBACK, UNHEARD, HEARTBEATS_FAIL, LOG_FAILS, LAGS,
        /** Some trouble is ending, and the log may still lack what has happened during it. */
        CATCHES_UP
    }

    /** Whether a service may be down, or could not be recovered. */
    public boolean isCritical() {
        return kind == Kind.UNHEARD_OWNER || kind == Kind.NO_DC || kind == Kind.LOG_STANDS;
    }

    /** Whether nobody hears that node, although the log has it as a member. */
    public boolean silences(String name) {
        return node.equals(name) && (kind == Kind.UNHEARD_OWNER || kind == Kind.UNHEARD);
    }

    /** The text, and what to look at. */
    public String withAdvice() {
        return text + "; " + switch (kind) {
            case UNHEARD_OWNER, UNHEARD -> "check its power, network and daemon";
            case NO_DC, LOG_STANDS -> "check the log's TCP port and the disk on each voter";
            case LOOPBACK -> "give its host name the real address in /etc/hosts, and restart quorated";
            case HEARTBEATS_FAIL -> "check cables, addresses, and that UDP port in the firewalls";
            case LOG_FAILS -> "open the log's TCP port in the firewalls, and check the MTU";
            case LAGS -> "check its disk, and its connection to the DC";
            case CATCHES_UP -> "look again in a few seconds";
        };
    }
}
