package org.quorate.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.api.control.ClusterKeys;
import org.quorate.daemon.ports.ApiCertificates;
import org.quorate.executor.PlainVault;
import org.quorate.membership.NodeName;
import org.quorate.metrics.Metrics;
import org.quorate.state.Access;

/** Keys that only count their rotations. */
public final class FakeKeys implements ClusterKeys {

    private final SortedSet<NodeName> restricted = new TreeSet<>();
    private int generation;

    @Override
    public Rotated rotate(Arbiters restricting) {
        generation++;
        return new Rotated(generation, 0, List.of());
    }

    @Override
    public Access.Authority newAuthority() {
        return ApiCertificates.newAuthority(new PlainVault());
    }

    @Override
    public Optional<Metrics.Validity> certificate() {
        return Optional.of(new Metrics.Validity(Instant.EPOCH, Instant.EPOCH.plusSeconds(60)));
    }

    @Override
    public int generation() {
        return generation;
    }

    /** A test may add to it. */
    @Override
    public SortedSet<NodeName> restricted() {
        return restricted;
    }

    @Override
    public List<String> advice() {
        return List.of();
    }
}
