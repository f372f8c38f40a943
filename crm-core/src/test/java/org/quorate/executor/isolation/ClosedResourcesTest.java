package org.quorate.executor.isolation;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.executor.ExecutorFixture.isAlive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.ExitCode;
import org.quorate.executor.ExecutorFixture;
import org.quorate.executor.SampleHolds;
import org.quorate.executor.folders.ExecutorSettings.Tracking;
import org.quorate.executor.linux.Posix;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Hold;
import org.quorate.state.Guard;

/** An executor beside a real guardian, which acts while the daemon stands still or has other orders. */
@Tag("clusters")
class ClosedResourcesTest {

    private static final Duration LONG = Duration.ofMinutes(5);
    private static final ResourceId WEB = new ResourceId("web");
    private static final Hold PAUSABLE = SampleHolds.of(Guard.PAUSE, ZERO);

    private final List<ResourceId> reported = new CopyOnWriteArrayList<>();
    private ExecutorFixture shop;
    private Path run;
    private Guardian guardian;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        shop = ExecutorFixture.in(folder, Tracking.CGROUPS);
        assumeTrue(shop.executor.pauses().obstacle().isEmpty(), "needs a writable cgroup v2");
        run = shop.settings.folders().run();
        guardian = shop.startGuardian();
        shop.executor.pauses().tell(new Pauses.Listener(reported::add, _ -> {}));
        instruct(LONG, PAUSABLE);
    }

    @AfterEach
    void close() throws IOException {
        guardian.close();
        Posix.kill(guardian.pid());
        ExecutorFixture.awaitDeath(guardian.pid());
        shop.close();
    }

    private GuardOrders instruct(Duration base, Hold hold) throws IOException {
        var orders = SampleHolds.orders(base, Map.of("web", hold));
        guardian.instruct(orders);
        shop.executor.follow(orders);
        return orders;
    }

    /** The guardian acts on orders that the executor has not seen. */
    private void strike(Hold hold, String logged) throws IOException {
        guardian.instruct(SampleHolds.orders(ZERO, Map.of("web", hold)));
        awaitLog(logged);
    }

    private void awaitLog(String text) {
        await().pollInterval(Duration.ofMillis(10))
                .until(() -> Files.readString(run.resolve("guardian.log")).contains(text));
    }

    private AgentCall call(AgentAction action, String script) throws IOException {
        return ExecutorFixture.call(shop.agent(action.word(), script), action, Map.of());
    }

    private boolean pause() {
        var isCertain = new CompletableFuture<Boolean>();
        shop.executor.pauses().pause("web", isCertain::complete);
        return isCertain.orTimeout(20, TimeUnit.SECONDS).join();
    }

    private CompletableFuture<Boolean> resume() throws IOException {
        var runs = new CompletableFuture<Boolean>();
        shop.executor.pauses().resume(call(AgentAction.START, "exit 1"), runs::complete);
        return runs.orTimeout(20, TimeUnit.SECONDS);
    }

    @Test
    void aPauseJustBeforeARenewalIsReportedAndResumed() throws IOException {
        long web = shop.service("web");
        strike(PAUSABLE, "paused web");

        instruct(LONG, PAUSABLE);
        assertThat(reported).contains(WEB);
        instruct(LONG, SampleHolds.in(PAUSABLE, Hold.Stage.PAUSING));
        assertThat(pause()).isTrue();
        instruct(LONG, SampleHolds.in(PAUSABLE, Hold.Stage.RESUMING));

        assertThat(resume().join()).isTrue();
        assertThat(isAlive(web) && !shop.isFrozen("web")).isTrue();
        assertThat(run.resolve("closed")).isEmptyDirectory();
    }

    @Test
    void whatTheGuardianHasKilledIsNotTakenForPaused() throws IOException {
        shop.service("web");
        strike(SampleHolds.of(Guard.STOP, ZERO), "gave up resources");

        instruct(LONG, SampleHolds.in(PAUSABLE, Hold.Stage.PAUSING));

        assertThat(pause()).isFalse();
    }

    /** The guardian may begin before a deadline, and does not enforce it twice. */
    @Test
    void nothingIsResumedUnderTheDeadlineForWhichItWasClosed() throws IOException {
        shop.service("web");
        pause();
        var orders = instruct(LONG, SampleHolds.in(PAUSABLE, Hold.Stage.RESUMING));
        Files.createFile(
                run.resolve("closed/web/paused." + Duration.ofNanos(orders.base()).toMillis() + ".1.x"));

        var runs = resume();

        await().until(() -> reported.contains(WEB));
        assertThat(runs).isNotDone();
        assertThat(shop.isFrozen("web")).isTrue();
    }

    @Test
    void neitherAStartNorAProbeRunsOnAClosedResource() throws IOException {
        long web = shop.service("web");
        strike(PAUSABLE, "paused web");

        for (var action : List.of(AgentAction.START, AgentAction.MONITOR)) {
            assertThat(shop.run(call(action, "touch \"$HA_RSCTMP/ran\""))).isEqualTo(Pauses.STRUCK);
        }

        assertThat(shop.file("ran")).doesNotExist();
        assertThat(reported).contains(WEB);
        assertThat(isAlive(web)).isTrue();
    }

    @Test
    void aMonitorThatTheGuardianKillsIsNoFailure() throws IOException {
        shop.service("web");
        shop.executor.monitors().repeat(99,
                call(AgentAction.MONITOR, "echo $$ >\"$HA_RSCTMP/agent\"; sleep 1000"),
                Duration.ofMillis(100));
        long agent = shop.pidIn("agent");

        strike(PAUSABLE, "paused web");

        ExecutorFixture.awaitDeath(agent);
        await().until(() -> reported.contains(WEB));
        assertThat(shop.run(call(AgentAction.STOP, "exit 0")).code()).isEqualTo(ExitCode.OK);
        assertThat(shop.monitored).isEmpty();
    }

    @Test
    void aGuardianThatStandsStillIsNotWaitedFor() throws IOException, InterruptedException {
        long web = shop.service("web");
        assertThat(new ProcessBuilder("kill", "-STOP", "" + guardian.pid()).start().waitFor()).isZero();

        assertThat(pause()).isTrue();

        assertThat(isAlive(web) && shop.isFrozen("web")).isTrue();
        assertThat(resume().join()).isTrue();
        assertThat(shop.isFrozen("web")).isFalse();
    }

    @Test
    void whatADeadGuardianLeftHalfDoneIsKilled() throws IOException, InterruptedException {
        long web = shop.service("web");
        var dead = new ProcessBuilder("true").start();
        dead.waitFor();
        Files.createFile(
                Files.createDirectory(run.resolve("closed/web")).resolve("pausing.1." + dead.pid() + ".x"));

        assertThat(pause()).isFalse();

        assertThat(isAlive(web)).isFalse();
        assertThat(run.resolve("closed")).isEmptyDirectory();
    }

    /** What su does through PAM, with a worker whose environment is lost too. */
    private AgentCall startOutside(String then) throws IOException {
        var elsewhere = Files.createDirectories(shop.groups().resolve("elsewhere")).resolve("cgroup.procs");
        return ExecutorFixture.call(shop.agent("su", """
                env -i setsid sh -c 'echo 0 >"$0"; sleep 1000 & echo $! >"$1.worker"; echo $$ >"$1"; wait' \\
                    '%s' "$OCF_RESKEY_pidfile" >/dev/null 2>&1 &
                until [ -s "$OCF_RESKEY_pidfile" ]; do sleep 0.01; done
                """.formatted(elsewhere) + then), AgentAction.START,
                Map.of("pidfile", shop.file("service.pid").toString()));
    }

    @Test
    void aServiceThatLeftItsGroupIsPutBackAndCanBePaused() throws IOException {
        shop.run(startOutside(""));

        assertThat(Files.readAllLines(shop.groups().resolve("web/cgroup.procs"))).containsExactlyInAnyOrder(
                "" + shop.pidIn("service.pid"), "" + shop.pidIn("service.pid.worker"));
        assertThat(pause()).isTrue();
    }

    @Test
    void aServiceWithoutADeadlineStaysWhereItIsUntilItGetsOne() throws IOException {
        instruct(LONG, SampleHolds.of(Guard.UNMANAGED, LONG));
        shop.run(startOutside(""));
        assertThat(Files.readString(shop.groups().resolve("web/cgroup.procs"))).isEmpty();

        instruct(LONG, PAUSABLE);
        shop.executor.confinement().keep("web");

        assertThat(Files.readAllLines(shop.groups().resolve("web/cgroup.procs"))).hasSize(2);
    }

    @Test
    void whatARunningStartHasOutsideItsGroupIsKilled() throws IOException {
        long ticket = shop.submit(startOutside("sleep 1000"));
        var processes = List.of(shop.pidIn("service.pid"), shop.pidIn("service.pid.worker"));

        strike(PAUSABLE, "gave up resources");

        assertThat(shop.outcome(ticket)).isEqualTo(Pauses.STRUCK);
        processes.forEach(ExecutorFixture::awaitDeath);
    }

    @Test
    void aMarkedProcessThatLeftLaterIsFrozenToo() throws IOException {
        long web = shop.service("web");
        shop.leaveGroup(web);

        assertThat(pause()).isTrue();

        await().until(() -> Files.readAllLines(shop.groups().resolve("web/cgroup.procs")).contains("" + web));
    }

    /**
     * Starts a wrapper, its child in a session of its own, and that one's child. None has marks or a pid
     * file. When the start has returned, all but the first {@code staying} leave the group.
     */
    private List<Long> leaveLate(int staying) throws IOException {
        shop.run(call(AgentAction.START, """
                cd "$HA_RSCTMP"
                env -i setsid sh -c 'setsid sh -c "$0" & echo $! >child; wait' \\
                    'sleep 1000 & echo $! >grandchild; wait' >/dev/null 2>&1 &
                echo $! >wrapper"""));
        var family = List.of(shop.pidIn("wrapper"), shop.pidIn("child"), shop.pidIn("grandchild"));
        for (long pid : family.subList(staying, family.size())) {
            shop.leaveGroup(pid);
        }
        return family;
    }

    private List<Long> members() throws IOException {
        return Files.readAllLines(shop.groups().resolve("web/cgroup.procs")).stream().map(Long::valueOf)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void whatLeftAfterItsStartIsKilledAtTheDeadline(int staying) throws IOException {
        var family = leaveLate(staying);

        strike(SampleHolds.of(Guard.STOP, ZERO), "gave up resources");

        family.forEach(ExecutorFixture::awaitDeath);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void whatLeftAfterItsStartIsInTheGroupBeforeAPauseCounts(int staying) throws IOException {
        var family = leaveLate(staying);

        assertThat(pause()).isTrue();

        assertThat(members()).containsExactlyInAnyOrderElementsOf(family);
    }

    @Test
    void aMonitorPutsBackWhatLeftAfterItsStart() throws IOException {
        var family = leaveLate(0);

        shop.run(call(AgentAction.MONITOR, "exit 0"));

        assertThat(members()).containsExactlyInAnyOrderElementsOf(family);
    }
}
