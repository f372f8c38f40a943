package org.quorate.simulation;

import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.quorate.simulation.ScenarioRunner.Result;
import org.quorate.simulation.environment.FaultEffectCounts;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.world.Seams;

/** Runs seeds on all cores, and prints the trace of each that violates an invariant. */
public final class Search {

    /** The search stops after this many failures. */
    private static final int MOST_FAILURES = 20;
    private static final long PROGRESS_MS = 10_000;

    private final SearchOptions options;
    private final Supplier<Seams> seams;
    private final PrintStream out;
    private final AtomicLong next;
    private final AtomicLong done = new AtomicLong();
    private final AtomicLong steps = new AtomicLong();
    private final FaultEffectCounts happenings = new FaultEffectCounts();
    private final ConcurrentSkipListMap<Long, Result> failures = new ConcurrentSkipListMap<>();
    private final long begun = System.nanoTime();

    Search(SearchOptions options, PrintStream out) {
        this(options, out, Seams::new);
    }

    /** @param seams supplies the hooks of each run, where a test can plant a bug */
    Search(SearchOptions options, PrintStream out, Supplier<Seams> seams) {
        this.options = options;
        this.seams = seams;
        this.out = out;
        this.next = new AtomicLong(options.from());
    }

    /** Exits with 0 if all seeds pass, 1 if one fails, and 2 on a usage error. */
    public static void main(String... arguments) throws InterruptedException {
        try {
            var options = SearchOptions.parse(arguments);
            var search = new Search(options, System.out);
            System.exit(options.replay() ? search.replay() : search.run());
        } catch (IllegalArgumentException e) {
            System.out.println(e.getMessage() + "\nusage: " + SearchOptions.USAGE);
            System.exit(2);
        }
    }

    private int replay() {
        var result = run(options.scenarioOf(options.from()),
                Trace.Reader.SOMEBODY);
        result.trace().forEach(out::println);
        return result.violation().isPresent() ? 1 : 0;
    }

    /** The faults that took effect, over all runs. */
    FaultEffectCounts happenings() {
        return happenings;
    }

    int run() throws InterruptedException {
        var workers = new Thread[options.threads()];
        for (int i = 0; i < workers.length; i++) {
            workers[i] = Thread.ofPlatform().name("search-" + i).start(this::work);
        }
        for (var worker : workers) {
            while (!worker.join(Duration.ofMillis(PROGRESS_MS))) {
                out.println(progress());
            }
        }
        out.println(progress());
        failures.forEach(this::tell);
        return failures.isEmpty() ? 0 : 1;
    }

    private void work() {
        for (long seed = next.getAndIncrement(); isWanted(seed); seed = next.getAndIncrement()) {
            var result = run(options.scenarioOf(seed), Trace.Reader.NOBODY);
            done.incrementAndGet();
            steps.addAndGet(result.steps());
            happenings.add(result.happenings());
            if (result.violation().isPresent()) {
                failures.put(seed, result);
                out.println("seed " + seed + " (" + result.scenario().shape().word() + ") "
                        + result.violation().get().getMessage());
            }
        }
    }

    private Result run(Scenario scenario, Trace.Reader reader) {
        return ScenarioRunner.run(scenario, seams.get(), reader);
    }

    private boolean isWanted(long seed) {
        boolean inTime = options.limit().isZero() || System.nanoTime() - begun < options.limit().toNanos();
        return seed - options.from() < options.seeds() && inTime && failures.size() < MOST_FAILURES;
    }

    private String progress() {
        double seconds = (System.nanoTime() - begun) / 1e9;
        return String.format("%d seeds, %.1f a second, %d events each, %d broke something", done.get(),
                done.get() / seconds, steps.get() / Math.max(1, done.get()), failures.size());
    }

    private void tell(long seed, Result failure) {
        var minimizer = new Minimizer(scenario -> run(scenario, Trace.Reader.NOBODY));
        var least = minimizer.minimize(failure);
        out.println("\n== seed " + seed + ": " + failure.violation().orElseThrow().getMessage());
        out.println("replay: ./verify --replay " + seed + " --nodes " + failure.scenario().shape().word()
                + (options.isMigrating(seed) ? " --migrating 1" : "")
                + (options.isWitnessed(seed) ? " --witness 1" : ""));
        out.println("least: " + least.scenario().troubles().size() + " of "
                + failure.scenario().troubles().size() + " troubles");
        least.scenario().story().forEach(line -> out.println("story: " + line));
        out.println(
                "it fails in " + minimizer.repeats(least) + " of " + Minimizer.TIMINGS + " other timings");
        run(least.scenario(), Trace.Reader.SOMEBODY).trace().forEach(out::println);
    }
}
