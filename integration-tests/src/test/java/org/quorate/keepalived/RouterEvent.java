package org.quorate.keepalived;

import java.io.IOException;
import java.util.Locale;

/** What happens to the routers, in this order. */
enum RouterEvent {

    BOTH_START, THE_CHECK_FAILS_ON_N1, IT_PASSES_ON_N1, THE_CHECK_FAILS_ON_N2, IT_PASSES_ON_N2, //
    N1_LOSES_TWO_LINKS, THE_LINKS_RETURN, AN_INTERFACE_OF_N1_IS_DELETED, IT_IS_MADE_ANEW, //
    N1_SHUTS_DOWN, N1_STARTS, N2_SHUTS_DOWN, N2_STARTS, N1_LOSES_ITS_POWER, N1_BOOTS, //
    A_SCRIPT_STOPS_KEEPALIVED_ON_N1;

    String title() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Quorate tells a node FAULT, and not STOP, where a script would stop keepalived. */
    boolean hasTheSameCalls() {
        return this != A_SCRIPT_STOPS_KEEPALIVED_ON_N1;
    }

    void happenTo(Routers routers) throws IOException {
        switch (this) {
            // The events are not about speed, and a busy machine must not add one.
            case BOTH_START -> routers.begin("3s");
            case THE_CHECK_FAILS_ON_N1 -> routers.run("n1", "touch /run/ill");
            case IT_PASSES_ON_N1 -> routers.run("n1", "rm /run/ill");
            case THE_CHECK_FAILS_ON_N2 -> routers.run("n2", "touch /run/ill");
            case IT_PASSES_ON_N2 -> {
                routers.awaitFault("n2", "own-commands");
                routers.run("n2", "rm /run/ill");
            }
            case N1_LOSES_TWO_LINKS ->
                routers.run("n1", "ip link set far-lan1 down && ip link set far-lan2 down");
            case AN_INTERFACE_OF_N1_IS_DELETED -> routers.run("n1", "ip link delete lan1");
            case THE_LINKS_RETURN, IT_IS_MADE_ANEW -> routers.prepare("n1");
            case N1_SHUTS_DOWN -> routers.stop("n1");
            case N2_SHUTS_DOWN -> routers.stop("n2");
            case N1_STARTS, N1_BOOTS -> routers.start("n1");
            case N2_STARTS -> routers.start("n2");
            case N1_LOSES_ITS_POWER -> routers.node("n1").kill9();
            case A_SCRIPT_STOPS_KEEPALIVED_ON_N1 -> routers.run("n1", "touch /run/give-up");
        }
    }
}
