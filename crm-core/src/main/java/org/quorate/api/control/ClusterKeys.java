package org.quorate.api.control;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.quorate.membership.NodeName;
import org.quorate.metrics.Metrics;
import org.quorate.state.Access;

/** The keys of the cluster, for the API. */
public interface ClusterKeys {

    /** Which arbiters a rotation restricts. */
    enum Arbiters {
        AS_THEY_ARE, ALL
    }

    /**
     * The result of a rotation.
     *
     * @param generation counts the rotations
     * @param sealed how many values were sealed again
     * @param open what is not done yet, each with its remedy
     */
    record Rotated(int generation, int sealed, List<String> open) {}

    /** Changes all keys, which blocks for up to half a minute. The message of a failure says what to do. */
    Rotated rotate(Arbiters restricting) throws IOException;

    /** Makes a CA for the TLS ports of the API. */
    Access.Authority newAuthority();

    /** This node's certificate; empty with {@code security=insecure}. */
    Optional<Metrics.Validity> certificate();

    /** 0 while the keys are those of the set-up. */
    int generation();

    /** The restricted arbiters. */
    SortedSet<NodeName> restricted();

    /** What weakens the keys of the whole cluster, each with its remedy. */
    List<String> advice();
}
