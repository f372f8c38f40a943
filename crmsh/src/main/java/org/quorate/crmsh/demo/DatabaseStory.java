package org.quorate.crmsh.demo;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.quorate.crmsh.demo.PowerOff.Step;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.MachineNode;

/**
 * {@code crm demo mysql} and {@code witness}: cuts the database machine's power during writes, and checks
 * that no row is lost in the failover. A step that times out throws an IOException that names the awaited
 * condition.
 */
final class DatabaseStory {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final List<String> ARBITERS = List.of("arb");
    /** The number of rows to write before the power cut, and again after the recovery. */
    private static final int ROWS_PER_PHASE = 50;

    private final Display display;
    private final Stage stage;
    private final MysqlDrbd database;

    private DatabaseStory(Display display, Stage stage, MysqlDrbd database) {
        this.display = display;
        this.stage = stage;
        this.database = database;
    }

    /** The steps to run once the database is up. */
    private interface Play {

        void on(DatabaseStory story) throws IOException;
    }

    /** Runs the demo and leaves the cluster running. */
    static LabCluster tell(Lab lab, Path home, Display display) throws IOException {
        return play(lab, home, display, story -> {
            story.explain(story.powerOff());
            story.comeBack();
            story.countRows();
        });
    }

    /** Measures the figures for docs/reference/evidence.md. */
    static void measure(Display table, Path home, int runs) throws IOException {
        try (var lab = Lab.open(MysqlDrbd.plan())) {
            play(lab, home, new SilentDisplay(), story -> story.measure(table, runs));
        }
    }

    private static LabCluster play(Lab lab, Path home, Display display, Play play) throws IOException {
        try (display) {
            display.heading(
                    "Quorate: a database on two machines and " + (isPair(lab) ? "a witness" : "an arbiter"));
            display.event("lab",
                    "n1 and n2 have power, each with a kernel, a disk and a watchdog of its own");
            var cluster = LabCluster.setUp(lab,
                    new LabCluster.Plan("demo", home, isPair(lab) ? List.of() : ARBITERS,
                            LabCluster.Security.TLS));
            var database = new MysqlDrbd(home);
            try (var stage = new Stage(display, cluster, database)) {
                var story = new DatabaseStory(display, stage, database);
                story.begin();
                play.on(story);
            }
            return cluster;
        }
    }

    private static boolean isPair(Lab lab) {
        return lab.nodes().size() == 2;
    }

    private void part(String title) {
        display.heading("");
        display.heading(title);
    }

    private void begin() throws IOException {
        var begun = System.nanoTime();
        var cluster = stage.cluster();
        display.event("lab", "joins the disks (DRBD) and makes the database");
        if (isPair(stage.lab())) {
            MysqlDrbd.enableWatchdogs(cluster);
        }
        database.start(cluster);
        stage.await("all nodes are members", LIMIT,
                () -> stage.view().isQuorate() && stage.view().members() == stage.lab().nodes().size());
        stage.crm("configure", "property", "failure-detection=" + MysqlDrbd.DETECTION.toSeconds() + "s");
        if (isPair(stage.lab())) {
            stage.crm("cluster", "witness", "add", MachineNode.SHARED_DISK);
        }
        stage.loadService();
        stage.await("the database accepts writes", LIMIT,
                () -> stage.poller().firstGoodSince(begun).isPresent());
        awaitRows(ROWS_PER_PHASE);
        stage.await("the cluster is settled", LIMIT, () -> stage.view().isSettled());
    }

    private void awaitRows(int more) throws IOException {
        int wanted = stage.poller().good() + more;
        stage.await("row " + wanted + " is written", LIMIT, () -> stage.poller().good() >= wanted);
    }

    private PowerOff powerOff() throws IOException {
        var victim = stage.active();
        part("The active machine loses power during a write");
        var off = System.nanoTime();
        victim.kill9();
        display.event(victim.name(), "has no power");
        var steps = new EnumMap<Step, Duration>(Step.class);
        stage.await("another machine accepts writes", LIMIT, () -> {
            var view = stage.view();
            var now = Duration.ofNanos(System.nanoTime() - off);
            for (var step : Step.values()) {
                if (step.isDone(view, victim)) {
                    steps.putIfAbsent(step, now);
                }
            }
            stage.poller().firstFromAnother(victim, off).ifPresent(
                    answer -> steps.put(Step.SERVED, Duration.ofNanos(answer.nanos() - off)));
            return steps.containsKey(Step.SERVED);
        });
        stage.await("the cluster is settled", LIMIT, () -> stage.view().isSettled());
        return new PowerOff(stage.poller().longestOutageSince(off).orElseThrow().duration(), steps);
    }

    private void explain(PowerOff outage) {
        display.say(String.format(Locale.ROOT, "         no row was written for %.1f s:",
                seconds(outage.outage())));
        for (var step : Step.values()) {
            display.say(String.format(Locale.ROOT, "         %5.1f s until %s", seconds(outage.took(step)),
                    step));
        }
    }

    private static double seconds(Duration duration) {
        return duration.toMillis() / 1000.0;
    }

    private void comeBack() throws IOException {
        var lost = lost();
        part("The power is back: the disk catches up, and the database stays where it is");
        var serves = stage.active();
        lost.revive();
        display.event(lost.name(), "has booted; its daemon starts");
        database.prepare(lost);
        stage.cluster().startDaemon(lost);
        stage.await(lost.name() + " is a member again", LIMIT,
                () -> stage.view().isMember(lost.name()) && stage.view().isSettled());
        stage.await("both disks are in sync", LIMIT, () -> MysqlDrbd.isInSync((MachineNode) serves));
        display.event(lost.name(), "has every row on its disk again");
        if (!stage.active().equals(serves)) {
            throw new IOException("the database moved from " + serves.name() + " without a reason");
        }
    }

    private LabNode lost() {
        return stage.lab().nodes().stream().filter(node -> !node.isAlive()).findFirst().orElseThrow();
    }

    private int countRows() throws IOException {
        awaitRows(ROWS_PER_PHASE);
        int acknowledged = stage.poller().good();
        var lost = MysqlDrbd.missingUpTo(stage.lab(), acknowledged);
        display.heading("");
        display.heading("Acknowledged rows: " + acknowledged + "; of them lost: "
                + (lost.isEmpty() ? "none" : lost));
        if (!lost.isEmpty()) {
            throw new IOException("rows are lost: " + lost);
        }
        return acknowledged;
    }

    private void measure(Display table, int runs) throws IOException {
        var outages = new ArrayList<PowerOff>();
        int acknowledged = 0;
        for (var run = 0; run < runs; run++) {
            outages.add(powerOff());
            comeBack();
            acknowledged = countRows();
        }
        table.say("| a database whose machine loses its power | median | worst | runs |");
        table.say("|---|---|---|---|");
        table.say(row("no row is written for", outages, PowerOff::outage));
        for (var step : Step.values()) {
            table.say(row("until " + step, outages, each -> each.took(step)));
        }
        table.say("");
        table.say("Rows acknowledged: " + acknowledged + "; lost: 0");
    }

    private static String row(String what, List<PowerOff> outages, Function<PowerOff, Duration> figure) {
        var samples = new Samples(outages.stream().map(figure).toList());
        return String.format(Locale.ROOT, "| %s | %.1f s | %.1f s | %d |", what, seconds(samples.median()),
                seconds(samples.worst()), samples.all().size());
    }
}
