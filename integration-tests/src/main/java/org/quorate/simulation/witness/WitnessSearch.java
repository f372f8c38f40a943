package org.quorate.simulation.witness;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.simulation.world.Seams;

/**
 * The result of a breadth-first search through every order of a {@link WitnessCase}'s steps.
 *
 * @param fencings the states in which an attempt has rightly succeeded
 * @param story the steps that lead to a breach, and then what it is; empty if there is none
 */
public record WitnessSearch(WitnessCase searched, int states, int fencings, boolean isComplete,
        List<String> story) {

    /** Each state takes about a kilobyte. */
    private static final int MOST_STATES = 3_000_000;

    public static WitnessSearch of(WitnessCase searched, Seams seams) {
        var moves = new WitnessMoves(searched, seams);
        var beginning = moves.beginning();
        var origins = new HashMap<>(Map.of(beginning, beginning));
        var open = new ArrayDeque<>(List.of(beginning));
        int fencings = 0;
        while (!open.isEmpty() && origins.size() < MOST_STATES) {
            var scene = open.remove();
            if (scene.end().isEmpty()) {
                moves.of(scene).stream().map(WitnessMoves.Move::scene)
                        .filter(next -> origins.putIfAbsent(next, scene) == null).forEach(open::add);
            } else if (scene.end().equals(WitnessScene.FENCED)) {
                fencings++;
            } else {
                return new WitnessSearch(searched, origins.size(), fencings, false,
                        story(moves, origins, scene));
            }
        }
        return new WitnessSearch(searched, origins.size(), fencings, open.isEmpty(), List.of());
    }

    private static List<String> story(WitnessMoves moves, Map<WitnessScene, WitnessScene> origins,
            WitnessScene end) {
        var lines = new ArrayList<>(List.of(end.end()));
        Stream.iterate(end, scene -> !scene.equals(origins.get(scene)),
                scene -> origins.getOrDefault(scene, scene))
                .forEach(scene -> lines.addFirst(moves.of(origins.getOrDefault(scene, scene)).stream()
                        .filter(move -> move.scene().equals(scene)).findFirst().orElseThrow().what()));
        return lines;
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "witness %s%s, %d ticks, %s: %,d states, %,d of them fenced, %s",
                searched.kind(), searched.hasArbiter() ? " and an arbiter" : "", searched.ticks(),
                searched.allowed(), states, fencings, isComplete ? "all of it" : "a part");
    }
}
