package org.quorate.faults;

import java.util.List;
import java.util.Locale;

/** The clusters that a storm hits. All but the plain pair have a fence device. */
enum StormShape {

    THREE("n1 n2 n3"), ARBITER("n1 n2 arbiter"), PAIR("n1 n2"), FENCED_PAIR("n1 n2");

    private final String nodes;

    StormShape(String nodes) {
        this.nodes = nodes;
    }

    /** Consecutive seeds take the shapes in turn. */
    static StormShape of(long seed) {
        return values()[Math.floorMod(seed, values().length)];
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

    boolean hasFenceDevice() {
        return this != PAIR;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
