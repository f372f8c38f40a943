package org.quorate.membership;

import java.util.List;

/** The links of this node, as the heartbeats know them. Thread-safe. No method blocks. */
public interface KnownLinks {

    /** Without heartbeats the log uses only its own address. */
    KnownLinks NONE = new KnownLinks() {

        @Override
        public List<String> ownHosts() {
            return List.of();
        }

        @Override
        public List<Link> to(NodeName peer) {
            return List.of();
        }
    };

    /** This node's IP address on each link. */
    List<String> ownHosts();

    /** In the order of their numbers. Empty while the peer's addresses are not known. */
    List<Link> to(NodeName peer);
}
