package org.quorate.cluster;

import org.quorate.crmsh.lab.Output;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.LabNode;

/**
 * {@code ./verify --limits}: input past the limits of docs/reference/limits.md, and large input below them.
 */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class LimitsTrial {

    private static final Path FIGURES = Path.of("target/limits.txt");
    private static final Duration QUICK = Duration.ofSeconds(30);
    private static final Duration LOAD = Duration.ofMinutes(10);
    private static final String WATCHED = "primitive watched ocf:quorate:Dummy params state=/run/watched"
            + " op monitor interval=1s\n";

    private ClusterUnderTest test;
    private LabNode node;

    @BeforeAll
    static void forgetFigures() throws IOException {
        Files.writeString(FIGURES, "");
    }

    @BeforeEach
    void start() throws IOException {
        test = ClusterUnderTest.start(List.of("n1", "n2"), List.of("arb"));
        node = test.node("n1");
    }

    @AfterEach
    void end() {
        test.close();
    }

    @Test
    void inputPastALimitIsRefusedInLittleMemoryAndChangesNothing() throws IOException {
        load(WATCHED);
        long version = test.status().whole("configurationVersion");
        var wrong = new ArrayList<String>();
        for (var line : BundledScript.of(LimitsTrial.class, "past-limits.txt").lines().skip(1).toList()) {
            var parts = line.split(" !> ", 2);
            long begun = System.nanoTime();
            var output = shell("rm -f f && " + parts[0]);
            note("refused", begun, parts[1]);
            if (output.succeeded() || !output.text().contains(parts[1]) || output.text().length() > 30_000) {
                wrong.add(line + "\n" + output.text().substring(0, Math.min(500, output.text().length())));
            }
        }

        assertThat(wrong).isEmpty();
        assertThat(test.status().whole("configurationVersion")).isEqualTo(version);
        assertThat(test.view().members()).isEqualTo(3);
    }

    @Test
    void aRecoveryDoesNotWaitForALargeCommit() throws IOException {
        load(WATCHED);
        test.awaitSettled();
        var runner = test.active("watched");
        note("recovery", fail(runner), "in an idle cluster");
        long begun = System.nanoTime();

        load(stopped(0, 2000) + locations(0, 4000));
        note("recovery", fail(runner), "after a commit of 2,000 resources and 4,000 constraints");
        assertThat(probes(runner)).as("probes before the recovery").isLessThan(2000);
        load(locations(4000, 10_000));
        note("recovery", fail(runner), "after a commit of 6,000 constraints more");

        test.await("all is settled", LOAD, () -> probes(runner) >= 2000 && test.view().isSettled());
        note("settled", begun, "both commits");
    }

    private static String locations(int from, int to) {
        return lines(from, to, i -> "location l" + i + " p" + i % 2000 + " " + i + ": n1");
    }

    @Test
    void aStartDoesNotWaitForTheProbesOfOthers() throws IOException {
        long begun = System.nanoTime();

        load(stopped(0, 3000) + WATCHED + "location here watched inf: n1\n");

        test.await("it runs", LOAD, () -> Files.exists(node.seenFromHere(Path.of("/run/watched"))));
        note("started", begun, "a service loaded with 3,000 stopped resources");
        assertThat(probes(node)).as("probes before the start").isLessThan(1500);
    }

    @Test
    void tenTimesTheSizeCostsAtMostTenTimesAsMuch() throws IOException {
        var usual = costs(0, 100);
        var large = costs(100, 1000);

        assertThat(IntStream.range(0, usual.size())).allMatch(i -> large.get(i) <= 10 * usual.get(i));
    }

    @Test
    void aLargeClusterIsBackedUp() throws IOException {
        for (int hundred = 0; hundred < 1000; hundred += 100) {
            load(lines(hundred, hundred + 100,
                    i -> "primitive p" + i + " ocf:quorate:Dummy op monitor interval=1h"));
        }
        test.await("all run", LOAD, () -> test.view().places().size() == 1000 && test.view().isSettled());
        long begun = System.nanoTime();

        var said = shell("echo a long phrase | crm cluster backup all.backup", LOAD);

        note("backup", begun, "of 1,000 running resources");
        assertThat(said.text()).contains("resources: 1000").doesNotContain("not in the report");
    }

    @Test
    void nothingIsWritableByOthersUnderAnOpenUmask() throws IOException {
        test.crm(node, "cluster", "stop");
        sh("find /run/quorate -xdev -mindepth 1 -delete && umask 000 && crm cluster start");
        load(WATCHED + "location here watched inf: n1\n");
        test.await("it runs", LOAD, () -> Files.exists(node.seenFromHere(Path.of("/run/watched"))));

        assertThat(sh("find /run/quorate " + test.cluster().folder(node) + " ! -type l ! -type s -perm "
                + "/o+w")).isEmpty();
    }

    @Test
    void aServiceThatPrintsWithoutPauseDoesNotFillTheRunFolder() throws IOException {
        load("primitive loud ocf:quorate:anything params binfile=/usr/bin/yes logfile=/dev/stdout\nlocation "
                + "here loud inf: n1\n");
        test.awaitView("it runs", LOAD, view -> view.places().containsKey("loud"));

        var mebibytes = sh("for i in $(seq 200); do du -sm /run/quorate | cut -f1; sleep 0.05; done").lines()
                .mapToInt(Integer::parseInt).max().orElseThrow();

        Files.writeString(FIGURES, mebibytes + " MiB at most in the run folder beside "
                + "'yes'\n", StandardOpenOption.APPEND);
        assertThat(mebibytes).isLessThan(256);
    }

    @Test
    void aHangingAlertIsWarnedOfAndItsEventsEndWithIt() throws IOException {
        sh("printf '#!/bin/sh\\necho >>/run/alerted\\nuntil [ -e /run/go ]; do sleep 0.1; done\\n' "
                + ">/run/alert; chmod +x /run/alert");
        load("alert slow /run/alert\n");
        load(lines(0, 30, i -> "primitive p" + i + " ocf:quorate:Dummy\nlocation l" + i + " p" + i + " inf: "
                + "n1"));
        test.awaitLog(node, "events behind");
        test.awaitSettled();

        test.crm(node, "configure", "delete", "slow");
        sh("touch /run/go; while pgrep -f '^/bin/sh /run/alert' >/dev/null; do sleep 1; done");

        assertThat(sh("cat /run/alerted").lines().count()).isBetween(1L, 3L);
    }

    private String sh(String line) throws IOException {
        var output = shell(line);
        assertThat(output.exit()).as(output.text()).isZero();
        return output.text();
    }

    private Output shell(String line) throws IOException {
        return shell(line, QUICK);
    }

    private Output shell(String line, Duration limit) throws IOException {
        return node.exec(List.of("env", "QUORATE_JAVA_OPTS=-Xmx384m",
                "QUORATE_SETTINGS=" + test.cluster().folder(node).resolve("quorated.conf"),
                "PATH=" + ClusterUnderTest.HOME.resolve("bin") + ":/usr/sbin:/usr/bin:/bin", "sh", "-c",
                "cd " + node.disk() + " && " + line), limit);
    }

    /** Grows the configuration, and times the daily commands. */
    private List<Long> costs(int from, int to) throws IOException {
        load(stopped(from, to) + locations(from, to));
        test.await("all is settled", LOAD, () -> probes(node) >= to && test.view().isSettled());
        var costs = new ArrayList<Long>();
        for (var command : List.of("status", "configure show", "resource param p1 set fake " + to,
                "simulate --live --node-lost n2", "resource why p1")) {
            long begun = System.nanoTime();
            test.crm(node, command.split(" ", -1));
            costs.add(System.nanoTime() - begun);
            note(to + " resources", begun, command);
        }
        return costs;
    }

    /** Fails the watched resource, and waits for its recovery. Returns when it failed. */
    private long fail(LabNode runner) throws IOException {
        var state = runner.seenFromHere(Path.of("/run/watched"));
        Files.delete(state);
        long failed = System.nanoTime();
        test.await("it is recovered", LOAD, () -> Files.exists(state));
        return failed;
    }

    private long probes(LabNode on) throws IOException {
        return test.log(on).lines().filter(line -> line.contains(" monitor_0 resource=p")).count();
    }

    private static String stopped(int from, int to) {
        return lines(from, to, i -> "primitive p" + i + " ocf:heartbeat:Dummy meta target-role=Stopped");
    }

    private static String lines(int from, int to, IntFunction<String> line) {
        return IntStream.range(from, to).mapToObj(line).collect(Collectors.joining("\n", "", "\n"));
    }

    private void load(String text) throws IOException {
        var file = node.disk().resolve("large.crm");
        Files.writeString(node.seenFromHere(file), text);
        test.crm(node, "configure", "load", "update", file.toString());
    }

    private static void note(String what, long begun, String which) throws IOException {
        Files.writeString(FIGURES,
                String.format(Locale.ROOT, "%6.2f s  %s: "
                        + "%s%n", (System.nanoTime() - begun) / 1e9, what, which),
                StandardOpenOption.APPEND);
    }
}
