package org.quorate.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LayersTest {

    private static final int BOXES = 25;
    private static final Sketch.Point SIZE = new Sketch.Point(80, 30);

    private static PlanGraph graph(int seed, boolean hasCycles) {
        var random = new Random(seed);
        var edges = Stream.generate(() -> new PlanGraph.Edge(random.nextInt(BOXES), random.nextInt(BOXES)))
                .filter(edge -> hasCycles || edge.from() < edge.to()).limit(40).toList();
        return new PlanGraph(IntStream.range(0, BOXES)
                .mapToObj(id -> new PlanGraph.Box(id, "box", PlanGraph.Kind.ACTION)).toList(), edges);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void noBoxesOverlapOrLieOutsideEvenWithCycles(int seed) {
        var graph = graph(seed, true);
        var layers = new Layers(graph, _ -> SIZE);

        var corners = graph.boxes().stream().map(layers::corner).toList();
        assertThat(corners).allSatisfy(corner -> {
            assertThat(corner.x()).isBetween(-0.01, layers.size().x() - SIZE.x() + 0.01);
            assertThat(corners).filteredOn(other -> Math.abs(other.x() - corner.x()) < SIZE.x()
                    && Math.abs(other.y() - corner.y()) < SIZE.y()).hasSize(1);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void everyOrderPointsDown(int seed) {
        assertThat(new Layers(graph(seed, false), _ -> SIZE).lines()).hasSize(40).allSatisfy(
                line -> assertThat(line).isSortedAccordingTo(Comparator.comparingDouble(Sketch.Point::y)));
    }
}
