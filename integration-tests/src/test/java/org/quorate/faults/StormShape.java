package org.quorate.faults;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The clusters that a storm hits. All but the plain pair have a power switch or a witness. */
enum StormShape {

    THREE("n1 n2 n3"), ARBITER("n1 n2 arbiter"), PAIR("n1 n2"), FENCED_PAIR("n1 n2"),
    // Pairs with each kind of witness.
    WITNESS_DISK("n1 n2"), WITNESS_AZURITE("n1 n2"), WITNESS_MINIO("n1 n2");

    private static final List<StormShape> IN_TURN = List.of(THREE, ARBITER, PAIR, FENCED_PAIR);

    private final String nodes;

    StormShape(String nodes) {
        this.nodes = nodes;
    }

    /** Consecutive seeds take the shapes without a witness in turn. */
    static StormShape of(long seed) {
        return IN_TURN.get(Math.floorMod(seed, IN_TURN.size()));
    }

    static StormShape named(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    List<String> voters() {
        return List.of(nodes.split(" ", -1));
    }

    List<String> dataNodes() {
        return voters().stream().filter(node -> !node.equals("arbiter")).toList();
    }

    List<String> arbiters() {
        return this == ARBITER ? List.of("arbiter") : List.of();
    }

    /** The other end of the link that {@link Blow.Kind#LINK_CUT} cuts. */
    String next(String node) {
        return voters().get((voters().indexOf(node) + 1) % voters().size());
    }

    boolean isPair() {
        return voters().size() == 2;
    }

    boolean canFence() {
        return this != PAIR;
    }

    boolean hasPowerSwitch() {
        return canFence() && witness().isEmpty();
    }

    /** The kind of its witness. */
    Optional<String> witness() {
        return Optional.of(toString()).filter(word -> word.startsWith("witness-"))
                .map(word -> word.substring(word.indexOf('-') + 1));
    }

    /** Whether the faults of the network reach its witness too. */
    boolean hasObjectStore() {
        return this == WITNESS_AZURITE || this == WITNESS_MINIO;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
