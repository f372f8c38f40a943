package org.quorate.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.PowerSwitch;
import org.quorate.codec.Json;
import org.quorate.crmsh.client.ApiClient;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.demo.View;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.membership.Timings;

/** Runs scenarios in sequence on one cluster, and checks each. */
final class FaultRun implements AutoCloseable {

    /** A command that was cut off gives up after a minute. */
    private static final Duration PROCEDURE_END = Duration.ofSeconds(90);
    /** Tolerance for the inexact timing of a test. */
    private static final Duration SEEN_LATE = Duration.ofMillis(100);
    /** Tolerance for the first trace line: the canary writes every 3 ms, and older lines are deleted. */
    private static final Duration FIRST_SIGN = Duration.ofMillis(10);
    private static final Duration CLEAN_UP = Duration.ofSeconds(30);

    private static final Pattern NAME = Pattern.compile("\\bw[0-9]+\\b");

    private final ClusterUnderTest test;
    private final PowerSwitch power;

    private FaultRun(ClusterUnderTest test) {
        this.test = test;
        power = new PowerSwitch(test.lab());
    }

    static FaultRun start(List<String> nodes, List<String> arbiters) throws IOException {
        var test = ClusterUnderTest.start(nodes, arbiters, node -> {
            WallClock.install(node);
            PowerSwitch.install(node);
        });
        try {
            for (var node : test.lab().nodes()) {
                Canary.install(node);
            }
            var first = test.lab().nodes().getFirst();
            if (isPair(test)) {
                test.crm(first, "configure", "primitive", "power", "stonith:fence_lab", "params",
                        "pcmk_host_list=n1,n2");
                test.crm(first, "configure", "rsc_defaults", "grace=500ms");
                test.crm(first, "configure", "property", "priority-fencing-delay=1s");
            }
            test.crm(first, Canary.definition(first));
            test.awaitView("the canary runs", ClusterUnderTest.RECOVERY, FaultRun::isHealthy);
            return new FaultRun(test);
        } catch (IOException | AssertionError e) {
            test.close();
            throw e;
        }
    }

    private static boolean isPair(ClusterUnderTest test) {
        return test.lab().nodes().size() == 2;
    }

    private static boolean isHealthy(View view) {
        return view.isSettled() && !view.dc().isEmpty() && view.places().containsKey(Canary.NAME);
    }

    /** Runs a scenario and returns the canary's outage; empty if it kept running. */
    Optional<Duration> run(FaultScenario scenario) throws Exception {
        restore();
        for (var node : test.lab().nodes()) {
            Canary.forget(node);
        }
        power.forget();
        var victims = victims(scenario.victim());
        scenario.procedure().prepare(test, victims.getFirst());
        long struck;
        long inForce;
        var writer = Writer.start(test.cluster());
        try (writer) {
            var procedure = CompletableFuture.runAsync(() -> begin(scenario, victims.getFirst()),
                    task -> Thread.ofVirtual().start(task));
            Lasting.atLeast(scenario.delay());
            struck = System.nanoTime();
            onEach(victims, victim -> scenario.fault().strike(test, victim));
            inForce = System.nanoTime();
            Lasting.atLeast(scenario.hold());
            onEach(victims, victim -> scenario.fault().heal(test, victim));
            procedure.get(PROCEDURE_END.toMillis(), TimeUnit.MILLISECONDS);
        }
        restore();
        var runs = runs();
        assertThat(Running.overlaps(runs)).as("two at a time in %s", scenario).isEmpty();
        if (scenario.isStoppedDaemonOf(FaultScenario.Victim.ACTIVE) && !isPair(test)) {
            checkPausedDaemon(victims.getFirst(), runs, TimeUnit.NANOSECONDS.toMicros(struck),
                    TimeUnit.NANOSECONDS.toMicros(inForce));
        }
        checkWrites(writer);
        return scenario.procedure() == Procedure.START
                ? Optional.empty()
                : Running.silence(runs, TimeUnit.NANOSECONDS.toMicros(struck));
    }

    /**
     * Checks a node whose daemon was paused. Its canary must have ended within lease and budget, without the
     * daemon's help. Neither that daemon nor its successor may have started another. The signal has arrived
     * between {@code struck} and {@code inForce}, which are far apart on a busy machine.
     */
    private static void checkPausedDaemon(LabNode victim, List<Running> runs, long struck, long inForce) {
        var limit = Timings.from(ClusterUnderTest.DETECTION);
        long last = inForce + TimeUnit.NANOSECONDS.toMicros(
                limit.lease().plus(limit.isolationBudget()).plus(SEEN_LATE).toNanos());
        assertThat(runs).filteredOn(run -> run.node().equals(victim.name()))
                .allSatisfy(run -> assertThat(run.until())
                        .as("%s, stopped between %d and %d", run, struck, inForce)
                        .isLessThanOrEqualTo(last))
                .allSatisfy(run -> assertThat(run.from()).as("%s, stopped at %d", run, struck)
                        .isLessThan(struck + TimeUnit.NANOSECONDS.toMicros(FIRST_SIGN.toNanos())));
        assertThat(runs).as("it went on elsewhere").anyMatch(run -> !run.node().equals(victim.name()));
    }

    /** Fencing may end a fault early, and then takes its traces away. */
    private void onEach(List<LabNode> victims, ClusterUnderTest.Preparation step) throws IOException {
        for (var victim : victims) {
            try {
                step.prepare(victim);
            } catch (IOException | IllegalStateException e) {
                if (power.asked().isEmpty()) {
                    throw e;
                }
            }
        }
    }

    private void begin(FaultScenario scenario, LabNode victim) {
        try {
            scenario.procedure().begin(test, victim);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until all nodes are members, the cluster is settled and the canary runs. */
    private void restore() throws IOException {
        test.await("every node sees all as members", ClusterUnderTest.START, () -> {
            test.mend();
            return test.lab().nodes().stream().allMatch(this::seesAll);
        });
        if (!test.view().places().containsKey(Canary.NAME)) {
            test.crm(test.lab().nodes().getFirst(), "resource", "start", Canary.NAME);
        }
        test.awaitView("the canary runs again", ClusterUnderTest.RECOVERY, FaultRun::isHealthy);
    }

    /** Whether the node's own state, which may lag behind, shows a settled cluster with all members. */
    private boolean seesAll(LabNode node) {
        return test.cluster().status(node).map(View::of)
                .filter(view -> view.isQuorate() && view.isSettled()
                        && view.members() == test.lab().nodes().size())
                .isPresent();
    }

    private List<LabNode> victims(FaultScenario.Victim kind) {
        var active = test.active(Canary.NAME);
        return switch (kind) {
            case ACTIVE -> List.of(active);
            case LEADER -> List.of(test.leader());
            case OTHER -> List.of(bystander(active));
            case ARBITER -> List.of(test.lab().nodes().getLast());
            case ACTIVE_AND_LEADER -> {
                var leader = test.leader();
                yield List.of(active, leader.equals(active) ? bystander(active) : leader);
            }
            case ACTIVE_AND_ARBITER -> List.of(active, test.lab().nodes().getLast());
            case EVERY -> test.lab().nodes();
        };
    }

    private LabNode bystander(LabNode active) {
        var leader = test.leader();
        return test.lab().nodes().stream().filter(node -> !node.equals(active) && !node.equals(leader))
                .findFirst()
                .orElseGet(() -> test.another(active));
    }

    private List<Running> runs() throws IOException {
        var all = new ArrayList<Running>();
        for (var node : test.lab().nodes()) {
            all.addAll(Canary.runs(node));
        }
        assertThat(all).as("the canary has run").isNotEmpty();
        return all;
    }

    /** Checks that every node has every acknowledged write, then removes the writes. */
    private void checkWrites(Writer writer) {
        for (var node : test.lab().nodes()) {
            test.await("all that was acknowledged is on " + node.name(), ClusterUnderTest.RECOVERY,
                    () -> without(writer.acknowledged(), written(node)).isEmpty());
            assertThat(without(written(node), Writer.tried())).as("never asked for").isEmpty();
        }
        // An unacknowledged write may still be committed after the others were removed.
        test.await("all of it is taken away, on every node", ClusterUnderTest.RECOVERY, () -> {
            var left = test.lab().nodes().stream().flatMap(node -> written(node).stream()).distinct()
                    .toList();
            if (!left.isEmpty()) {
                assertThat(without(left, Writer.tried())).as("never asked for").isEmpty();
                takeAway(left);
            }
            return left.isEmpty();
        });
    }

    private void takeAway(List<String> names) {
        var edits = names.stream().<Json>map(name -> Json.object().put("edit", "unset-node-attribute")
                .put("node", "n1").put("name", name).done()).toList();
        try (var api = new ApiClient(test.cluster().socket(test.lab().nodes().getFirst()))) {
            assertThat(api.post("/v1/edit", Json.object().put("key", "clean" + System.nanoTime())
                    .put("message", "a test cleans up").put("client", "writer")
                    .put("edits", new Json.Arr(edits)).done(), CLEAN_UP)).isInstanceOf(CallResult.Done.class);
        }
    }

    private static List<String> without(List<String> all, Collection<String> some) {
        return all.stream().filter(each -> !some.contains(each)).toList();
    }

    /** The writes that a node has; empty while its daemon does not answer. */
    private List<String> written(LabNode node) {
        return test.cluster().get(node, "/v1/cib").map(cib -> NAME.matcher(cib.value().toString()).results()
                .map(MatchResult::group).distinct().toList()).orElse(List.of());
    }

    @Override
    public void close() {
        power.close();
        test.close();
    }
}
