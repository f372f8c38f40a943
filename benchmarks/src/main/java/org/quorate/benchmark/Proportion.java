package org.quorate.benchmark;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.quorate.cib.Cib;
import org.quorate.codec.CibXml;
import org.quorate.policy.Plan;
import org.quorate.policy.Policy;
import org.quorate.scale.ScaleCib;
import org.quorate.scale.Size;
import org.quorate.scale.Variant;

/**
 * Measures whether decision time is linear in the workload. One JVM takes turns over all cluster sizes, so
 * all share the same compiled code and background load. Other load slows a whole round, so only the ratios
 * within a round count.
 */
final class Proportion {

    /** The time for each state. The first third is warm-up and does not count. */
    private static final int SECONDS = 100;
    /** A turn repeats one cluster's decision for this long. The largest cluster needs only one. */
    private static final long TURN_NANOS = 200_000_000L;
    private static final String HEAD = """
            One JVM decides on each size once per round. Cells show processor time in us per item, including
            garbage collection: the size's median share of a round, times the fastest round.
            Brackets show the distance from this linear fit; the goal is at most 10 %:
            fixed + each x (resources + constraints + actions) + record x recorded operations.
            one price: the largest distance if all items have the same cost.
            """;

    private final PrintStream out;
    /** Kept so that the JIT cannot eliminate the decision. */
    private @Nullable Plan last;

    Proportion(PrintStream out) {
        this.out = out;
    }

    /** Prints a table with the time of each size and the largest error, for each state. */
    void print(long seed) throws IOException {
        out.println(HEAD);
        out.println("| state | " + String.join(" | ", Size.ALL.stream().map(Size::toString).toList())
                + " | rounds | fixed, us | each, us | record, us | farthest | one price |");
        out.println("|---|" + "---|".repeat(Size.ALL.size() + 6));
        for (var variant : Variant.values()) {
            var subjects = clusters(seed, variant);
            var rounds = measure(subjects);
            var points = points(subjects, Rounds.typical(rounds));
            var line = Line.nearest(points);
            var cells = points.stream()
                    .map(point -> text("%.2f (%+.0f %%)", point.micros() / point.work().items(),
                            line.percentOff(point)))
                    .toList();
            out.println("| " + variant.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " | "
                    + String.join(" | ", cells)
                    + text(" | %d | %.0f | %.2f | %.2f | %.0f %% | %.0f %% |", rounds.size(), line.fixed(),
                            line.each(), line.record(), line.farthest(points),
                            Line.withUniformCost(points).farthest(points)));
        }
    }

    private static List<Line.Point> points(List<Subject> subjects, double[] micros) {
        return IntStream.range(0, micros.length)
                .mapToObj(i -> new Line.Point(subjects.get(i).work(), micros[i])).toList();
    }

    private record Subject(Cib cib, Workload work) {}

    private static List<Subject> clusters(long seed, Variant variant) throws IOException {
        var subjects = new ArrayList<Subject>();
        for (var size : Size.ALL) {
            var cib = CibXml.read(CibXml.write(ScaleCib.of(seed, size, variant)));
            subjects.add(new Subject(cib, Workload.of(cib)));
        }
        return subjects;
    }

    /** The time of each subject in us, for each round after the warm-up. */
    private List<double[]> measure(List<Subject> subjects) {
        var rounds = new ArrayList<double[]>();
        long began = System.nanoTime();
        while (System.nanoTime() - began < 1e9 * SECONDS) {
            var counts = System.nanoTime() - began > 1e9 * SECONDS / 3;
            var round = subjects.stream().mapToDouble(this::turn).toArray();
            if (counts) {
                rounds.add(round);
            }
        }
        return rounds;
    }

    private double turn(Subject subject) {
        int decisions = 0;
        long began = System.nanoTime();
        long before = ProcessorTime.now();
        do {
            last = Policy.decide(subject.cib(), ScaleCib.NOW);
            decisions++;
        } while (System.nanoTime() - began < TURN_NANOS);
        return (ProcessorTime.now() - before) / 1e3 / decisions;
    }

    private static String text(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
