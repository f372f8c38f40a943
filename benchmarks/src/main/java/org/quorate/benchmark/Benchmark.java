package org.quorate.benchmark;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.VerboseMode;
import org.quorate.benchmark.TimedCommand.Took;
import org.quorate.codec.CibXml;
import org.quorate.scale.ScaleCib;
import org.quorate.scale.Size;
import org.quorate.scale.Variant;

/**
 * Implements {@code ./verify --benchmark [SIZE|proportion]}. One table compares decision times with
 * {@code crm_simulate}, and says of each row whether it meets the goals. Another shows how they grow with
 * cluster size.
 */
public final class Benchmark {

    private static final long SEED = 1;
    private static final Path PEER = Path.of("/usr/sbin/crm_simulate");
    private static final int LEAST_RATIO = 10;
    /** Below this many resources, the start of the JVM outweighs the decision. */
    private static final int LARGE = 500;
    private static final String HEAD = """
            Times are in ms. Load: %s.
            decision: the minimum processor time of one warm decision, including garbage collection.
            us/item: that time per resource, constraint, action or recorded operation.
            crm_simulate (--run --xml-file) and crm simulate (--input): whole processes that alternate up to
            7 times. Cells show minimum / median, of processor time and of elapsed time (clock).
            ratio: crm_simulate / decision, in minimum processor time. The goal is %d or more.
            process: crm simulate / crm_simulate, in minimum processor time and minimum elapsed time. The
            goal is 1 or less from %d resources up.

            | size | state | resources | constraints | actions | recorded | decision | us/item | \
            crm_simulate processor | \
            crm_simulate clock | ratio | crm simulate processor | crm simulate clock | process | goals |
            |---|---|---|---|---|---|---|---|---|---|---|---|---|---|---|""";

    /** A row is not judged if {@code crm_simulate} gave no time. */
    private enum Goals {
        MET, LOST, UNJUDGED
    }

    private final PrintStream out;
    private final Path folder;
    private final Path crm;

    private Benchmark(PrintStream out, Path folder, Path crm) {
        this.out = out;
        this.folder = folder;
        this.crm = crm;
    }

    /**
     * @param words the folder for the generated files, the program crm, and optionally a size or proportion
     */
    public static void main(String[] words) throws IOException, RunnerException {
        var out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
        if (words.length > 2 && words[2].equals("proportion")) {
            new Proportion(out).print(SEED);
            return;
        }
        var sizes = words.length > 2 ? Size.parse(words[2]).map(List::of).orElse(List.of()) : Size.ALL;
        if (words.length < 2 || sizes.isEmpty()) {
            out.println("benchmark: expected proportion, or a size: NODESxRESOURCES, resources in multiples "
                    + "of ten, such as 16x500");
            System.exit(2);
        }
        var folder = Files.createDirectories(Path.of(words[0]));
        new Benchmark(out, folder, Path.of(words[1])).print(sizes);
        if (sizes.equals(Size.ALL)) {
            out.println();
            new Proportion(out).print(SEED);
        }
    }

    private void print(List<Size> sizes) throws IOException, RunnerException {
        if (!Files.isExecutable(PEER)) {
            out.println("No comparison: " + PEER + " is not installed (Debian: pacemaker-cli-utils).");
        }
        out.println(HEAD.formatted(load(), LEAST_RATIO, LARGE));
        for (var size : sizes) {
            for (var variant : Variant.values()) {
                row(size, variant);
            }
        }
        out.println("Load: " + load() + ".");
    }

    /** The load averages over 1, 5 and 15 minutes. */
    private static String load() throws IOException {
        var file = Path.of("/proc/loadavg");
        return Files.isReadable(file)
                ? String.join(" ", List.of(Files.readString(file).split(" ", -1)).subList(0, 3))
                : "not known";
    }

    private void row(Size size, Variant variant) throws IOException, RunnerException {
        var cib = ScaleCib.of(SEED, size, variant);
        var file = folder.resolve(size + "-" + variant.name().toLowerCase(Locale.ROOT) + ".xml");
        Files.write(file, CibXml.write(cib));
        var work = Workload.of(cib);
        var decision = decision(file);
        var duel = AlternatingRuns.of(program(PEER, "--run", "--xml-file", file.toString()),
                program(crm, "simulate", "--input", file.toString()));
        var ratio = least(duel.first(), Took::processor).map(peer -> peer / decision);
        var goals = ratio.map(times -> times >= LEAST_RATIO && (size.resources() < LARGE || isNoSlower(duel))
                ? Goals.MET
                : Goals.LOST).orElse(Goals.UNJUDGED);
        var cells = new ArrayList<>(List.of(size.toString(),
                variant.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                Integer.toString(work.resources()), Integer.toString(work.constraints()),
                Integer.toString(work.actions()), Integer.toString(work.recorded())));
        cells.addAll(List.of(text(decision), text(1000 * decision / work.items()),
                text(duel.first(), Took::processor), text(duel.first(), Took::wall),
                text(ratio),
                text(duel.second(), Took::processor), text(duel.second(), Took::wall),
                text(process(duel, Took::processor)) + ", " + text(process(duel, Took::wall)),
                goals.name().toLowerCase(Locale.ROOT)));
        out.println("| " + String.join(" | ", cells) + " |");
    }

    private static boolean isNoSlower(AlternatingRuns duel) {
        return Stream.of(process(duel, Took::processor), process(duel, Took::wall))
                .allMatch(share -> share.filter(value -> value <= 1).isPresent());
    }

    private static Optional<TimedCommand> program(Path program, String... words) {
        var line = new ArrayList<>(List.of(program.toString()));
        line.addAll(List.of(words));
        return Files.isExecutable(program) ? Optional.of(new TimedCommand(line)) : Optional.empty();
    }

    private static double decision(Path file) throws RunnerException {
        var options = new OptionsBuilder().include(DecisionBenchmark.class.getSimpleName())
                .param("file", file.toString()).addProfiler(ProcessorTime.class)
                .verbosity(VerboseMode.SILENT).build();
        var result = new Runner(options).runSingle();
        return result.getSecondaryResults().get(ProcessorTime.NAME).getScore();
    }

    private static String text(List<Took> times, ToDoubleFunction<Took> which) {
        return AlternatingRuns.leastAndMedian(times, which).map(both -> text(both[0]) + " / " + text(both[1]))
                .orElse("none in " + TimedCommand.LIMIT_SECONDS + " s");
    }

    private static Optional<Double> least(List<Took> times, ToDoubleFunction<Took> which) {
        return AlternatingRuns.leastAndMedian(times, which).map(both -> both[0]);
    }

    private static Optional<Double> process(AlternatingRuns duel, ToDoubleFunction<Took> which) {
        return least(duel.second(), which).flatMap(own -> least(duel.first(), which).map(peer -> own / peer));
    }

    private static String text(Optional<Double> value) {
        return value.map(Benchmark::text).orElse("-");
    }

    private static String text(double value) {
        return String.format(Locale.ROOT, value < 10 ? "%.2f" : "%.0f", value);
    }
}
