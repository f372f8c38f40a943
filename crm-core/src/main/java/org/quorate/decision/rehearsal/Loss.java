package org.quorate.decision.rehearsal;

import java.util.List;
import java.util.Set;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;

/** Something that a cluster can lose. */
public sealed interface Loss {

    String text();

    /** A node or an arbiter loses its power. */
    record Node(NodeName name) implements Loss {

        @Override
        public String text() {
            return name.value();
        }
    }

    /** No packet passes between two voters. */
    record Link(NodeName one, NodeName other) implements Loss {

        @Override
        public String text() {
            return "link " + one + "-" + other;
        }

        boolean joins(NodeName first, NodeName second) {
            return Set.of(one, other).equals(Set.copyOf(List.of(first, second)));
        }
    }

    /** A fence device fails whenever it is used. */
    record Device(ResourceId id) implements Loss {

        @Override
        public String text() {
            return "device " + id;
        }
    }
}
