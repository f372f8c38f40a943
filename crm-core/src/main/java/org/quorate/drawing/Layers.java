package org.quorate.drawing;

import org.quorate.drawing.Sketch.Point;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.drawing.PlanGraph.Box;
import org.quorate.drawing.PlanGraph.Edge;

/**
 * Arranges a graph in rows from top to bottom. An edge that skips rows gets a narrow cell in each of them, so
 * that it crosses no box. Each row is then ordered by the mean position of its cells' neighbours.
 */
final class Layers {

    private static final double GAP = 20;
    private static final double BETWEEN_ROWS = 36;
    private static final int SWEEPS = 4;

    /** A box, or an edge's way through a row. */
    private static final class Cell {

        private final Point size;
        private final int row;
        private final List<Cell> above = new ArrayList<>();
        private final List<Cell> below = new ArrayList<>();
        private double centre;
        private double top;

        Cell(Point size, int row) {
            this.size = size;
            this.row = row;
        }
    }

    private final Map<Integer, Cell> boxes = new HashMap<>();
    private final List<List<Cell>> rows = new ArrayList<>();
    private final List<List<Cell>> ways = new ArrayList<>();

    Layers(PlanGraph graph, Function<Box, Point> sizeOf) {
        var depths = depths(graph);
        graph.boxes().forEach(
                box -> boxes.put(box.id(), add(sizeOf.apply(box), depths.getOrDefault(box.id(), 0))));
        graph.edges().forEach(edge -> connect(cell(edge.from()), cell(edge.to())));
        rows.forEach(row -> place(row, _ -> List.of()));
        for (int sweep = 0; sweep < SWEEPS; sweep++) {
            rows.reversed().forEach(row -> place(row, cell -> cell.below));
            rows.forEach(row -> place(row, cell -> cell.above));
        }
        double left = cells().mapToDouble(cell -> cell.centre - cell.size.x() / 2).min().orElse(0);
        double top = 0;
        for (var row : rows) {
            for (var cell : row) {
                cell.centre -= left;
                cell.top = top;
            }
            top += height(row) + BETWEEN_ROWS;
        }
    }

    /** The length of the longest path to each box. A cycle is entered at its first box. */
    private static Map<Integer, Integer> depths(PlanGraph graph) {
        var waiting = new LinkedHashMap<Integer, Integer>();
        graph.boxes().forEach(box -> waiting.put(box.id(), 0));
        graph.edges().forEach(edge -> waiting.merge(edge.to(), 1, Integer::sum));
        var leaving = graph.edges().stream().collect(Collectors.groupingBy(Edge::from));
        var ready = new ArrayDeque<>(
                graph.boxes().stream().map(Box::id).filter(id -> waiting.getOrDefault(id, 0) == 0).toList());
        var depths = new HashMap<Integer, Integer>();
        while (!waiting.isEmpty()) {
            int next = ready.isEmpty() ? waiting.firstEntry().getKey() : ready.remove();
            waiting.remove(next);
            for (var edge : leaving.getOrDefault(next, List.of())) {
                if (waiting.containsKey(edge.to())) {
                    depths.merge(edge.to(), depths.getOrDefault(next, 0) + 1, Math::max);
                    if (waiting.merge(edge.to(), -1, Integer::sum) == 0) {
                        ready.add(edge.to());
                    }
                }
            }
        }
        return depths;
    }

    private Cell add(Point size, int row) {
        while (rows.size() <= row) {
            rows.add(new ArrayList<>());
        }
        var cell = new Cell(size, row);
        rows.get(row).add(cell);
        return cell;
    }

    private Cell cell(int box) {
        return Objects.requireNonNull(boxes.get(box));
    }

    private Stream<Cell> cells() {
        return rows.stream().flatMap(List::stream);
    }

    private void connect(Cell from, Cell to) {
        var way = new ArrayList<>(List.of(from));
        int step = Integer.signum(to.row - from.row);
        for (int row = from.row + step; row != to.row; row += step) {
            way.add(add(new Point(0, 0), row));
        }
        way.add(to);
        var down = step < 0 ? way.reversed() : way;
        for (int i = 1; i < down.size(); i++) {
            down.get(i - 1).below.add(down.get(i));
            down.get(i).above.add(down.get(i - 1));
        }
        ways.add(way);
    }

    /** Puts each cell as near to its neighbours as the cells to its left allow, and evens the shift out. */
    private static void place(List<Cell> row, Function<Cell, List<Cell>> neighbours) {
        row.forEach(cell -> cell.centre = neighbours.apply(cell).stream().mapToDouble(other -> other.centre)
                .average().orElse(cell.centre));
        row.sort(Comparator.comparingDouble(cell -> cell.centre));
        double free = Double.NEGATIVE_INFINITY;
        double shift = 0;
        for (var cell : row) {
            double placed = Math.max(cell.centre, free + cell.size.x() / 2);
            shift += (placed - cell.centre) / row.size();
            cell.centre = placed;
            free = placed + cell.size.x() / 2 + GAP;
        }
        for (var cell : row) {
            cell.centre -= shift;
        }
    }

    private static double height(List<Cell> row) {
        return row.stream().mapToDouble(cell -> cell.size.y()).max().orElse(0);
    }

    Point size() {
        return new Point(cells().mapToDouble(cell -> cell.centre + cell.size.x() / 2).max().orElse(0),
                cells().mapToDouble(cell -> cell.top + cell.size.y()).max().orElse(0));
    }

    /** The upper left corner of a box. */
    Point corner(Box box) {
        var cell = cell(box.id());
        return new Point(cell.centre - cell.size.x() / 2, cell.top);
    }

    /** The points of each edge, from its start to its tip. */
    List<List<Point>> lines() {
        return ways.stream().map(this::line).toList();
    }

    private List<Point> line(List<Cell> way) {
        boolean isUp = way.getLast().row < way.getFirst().row;
        var down = isUp ? way.reversed() : way;
        var first = down.getFirst();
        var points = new ArrayList<>(List.of(new Point(first.centre, first.top + first.size.y())));
        for (var cell : down.subList(1, down.size() - 1)) {
            points.add(new Point(cell.centre, cell.top));
            points.add(new Point(cell.centre, cell.top + height(rows.get(cell.row))));
        }
        points.add(new Point(down.getLast().centre, down.getLast().top));
        return isUp ? points.reversed() : points;
    }
}
