package org.quorate.benchmark;

import java.util.Comparator;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * A linear model of decision time: a fixed cost, a cost per object, and a cost per recorded operation.
 * Recorded operations are cheaper, and their share grows with the number of nodes.
 *
 * @param fixed in us, 0 or more
 * @param each in us, per resource, constraint or action
 * @param record in us, per recorded operation
 */
record Line(double fixed, double each, double record) {

    private static final int STEPS = 300;

    /** One measurement: the workload and its total time. */
    record Point(Workload work, double micros) {}

    /** The line with the smallest maximum relative error. */
    static Line nearest(List<Point> points) {
        return best(points, IntStream.rangeClosed(0, STEPS).mapToDouble(step -> (double) step / STEPS));
    }

    /** Like {@link #nearest}, but assumes that a recorded operation costs as much as any other object. */
    static Line withUniformCost(List<Point> points) {
        return best(points, DoubleStream.of(1));
    }

    /** @param ratios the candidate costs of a recorded operation, relative to other objects */
    private static Line best(List<Point> points, DoubleStream ratios) {
        double most = points.stream().mapToDouble(Point::micros).min().orElse(0);
        return ratios.boxed().flatMap(ratio -> IntStream.range(0, STEPS)
                .mapToObj(step -> through(points, most * step / STEPS, ratio)))
                .min(Comparator.comparingDouble(line -> line.farthest(points))).orElseThrow();
    }

    /** For this fixed cost and ratio, the line whose largest errors above and below are equal. */
    private static Line through(List<Point> points, double fixed, double ratio) {
        double low = 0;
        double high = points.stream().mapToDouble(point -> point.micros() / point.work().things()).max()
                .orElse(0) * 2;
        for (int i = 0; i < 40; i++) {
            var middle = new Line(fixed, (low + high) / 2, ratio * (low + high) / 2);
            double above = points.stream().mapToDouble(middle::percentOff).max().orElse(0);
            double below = -points.stream().mapToDouble(middle::percentOff).min().orElse(0);
            if (above > below) {
                low = middle.each;
            } else {
                high = middle.each;
            }
        }
        return new Line(fixed, low, ratio * low);
    }

    /** How far a point lies above the line, in percent of the line. */
    double percentOff(Point point) {
        var work = point.work();
        return 100 * (point.micros() / (fixed + each * work.things() + record * work.recorded()) - 1);
    }

    /** The largest error in either direction, in percent. */
    double farthest(List<Point> points) {
        return points.stream().mapToDouble(point -> Math.abs(percentOff(point))).max().orElse(0);
    }
}
