package org.quorate.executor.linux;

import java.net.InetAddress;
import java.util.Optional;

/** An address on an interface of this node; as text {@code ADDRESS/PREFIX INTERFACE}. */
public record NodeAddress(InetAddress address, int prefix, String nic) {

    /** Empty if the line is malformed. */
    public static Optional<NodeAddress> parse(String line) {
        int slash = line.indexOf('/');
        int blank = line.indexOf(' ');
        if (slash < 0 || blank < slash) {
            return Optional.empty();
        }
        try {
            return Optional.of(new NodeAddress(InetAddress.ofLiteral(line.substring(0, slash)),
                    Integer.parseInt(line.substring(slash + 1, blank)), line.substring(blank + 1).strip()));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Whether the kernel assigns it automatically. */
    public boolean isAutomatic() {
        return address.isLinkLocalAddress() || address.isLoopbackAddress();
    }

    @Override
    public String toString() {
        return address.getHostAddress() + "/" + prefix + " " + nic;
    }
}
