package org.quorate.cluster;

import java.io.IOException;
import java.util.regex.Pattern;
import org.quorate.crmsh.lab.LabNode;

/** A second link for a lab's nodes: another subnet on the same wire. Firewalls can fail either. */
public final class SecondNetwork {

    /** How the addresses on each link begin. */
    public static final String FIRST = "10.77.0.";
    public static final String SECOND = "10.78.0.";

    private SecondNetwork() {}

    public static String address(LabNode node) {
        return node.address().replace(FIRST, SECOND);
    }

    /** Gives the node its address, which lasts until it loses its power. */
    public static void plug(LabNode node) throws IOException {
        var output = node.exec("ip", "address", "replace", address(node) + "/24", "dev", "eth0");
        if (!output.succeeded()) {
            throw new IOException("no second address on " + node.name() + ": " + output.text());
        }
    }

    /** Puts the heartbeat address of the second link behind each of the first. */
    public static String addedTo(String settings) {
        return settings.replaceAll(Pattern.quote(FIRST) + "(\\d+:7481)", "$0 " + SECOND + "$1");
    }
}
