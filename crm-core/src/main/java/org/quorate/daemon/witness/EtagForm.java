package org.quorate.daemon.witness;

/** How a store wants an object's version in {@code If-Match}. */
enum EtagForm {

    /** With its quotes, as RFC 9110 demands. */
    AS_SENT,
    /** Ceph's gateway sends the quotes too, but refuses every condition that has them. */
    BARE;

    String of(String version) {
        return this == BARE ? version.replace("\"", "") : version;
    }

    EtagForm other() {
        return this == BARE ? AS_SENT : BARE;
    }
}
