package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;
import org.quorate.state.OpRecord.Status;
import org.quorate.state.Story;
import org.quorate.state.work.Action;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/** A group runs on n2. Then n1 boots, and a probe there does not say whether its resource runs. */
class UnansweredProbesTest {

    private static final int ERROR = 1;

    private final LiveStory cluster = new LiveStory();

    private void serveOnN2(String... more) {
        cluster.story.crm("primitive files ocf:heartbeat:Filesystem op monitor interval=10s",
                "primitive db ocf:heartbeat:mysql op monitor interval=10s",
                "primitive app ocf:heartbeat:Dummy op monitor interval=10s", "group service files db app",
                "location first service 10: n2");
        cluster.story.crm(more);
        cluster.finish();
        assertThat(cluster.changes).containsExactly("start files n2", "start db n2", "start app n2");
        cluster.story.delete("first");
        cluster.changes.clear();
        cluster.apply(Story.joined("n1", 2, Story.TRAITS));
    }

    private Action next(Task task, String resource) {
        return cluster.ready().stream().filter(action -> action.work() instanceof Run run
                && run.task() == task && run.resource().equals(Story.r(resource))
                && run.node().equals(Story.n("n1"))).findFirst().orElseThrow();
    }

    private void end(Action action, int exit, Status status) {
        var result = Story.result(action, exit);
        cluster.apply(new Command.ActionResult(action.id(), result.node(), result.incarnation(),
                new OpRecord(action.id(), exit, status, cluster.now, Duration.ZERO, "", ""), cluster.now));
    }

    private void probesTimeOut(String... resources) {
        List.of(resources).stream().map(resource -> next(Task.MONITOR, resource)).toList()
                .forEach(probe -> end(probe, ERROR, Status.TIMED_OUT));
    }

    @ParameterizedTest
    @CsvSource({"files, stop files n1", "db, stop db n1", "app, stop app n1",
            "files db, stop db n1;stop files n1", "files app, stop app n1;stop files n1"})
    void onlyTheNodeOfTheProbeStopsAnything(String resources, String stops) {
        serveOnN2();

        probesTimeOut(resources.split(" ", -1));
        cluster.finish();

        assertThat(cluster.changes).containsExactlyInAnyOrder(stops.split(";", -1));
        assertThat(cluster.story.owners("files")).isEqualTo("n2#1");
        assertThat(cluster.story.owners("db")).isEqualTo("n2#1");
    }

    @Test
    void theStopsKeepTheOrderOfTheGroup() {
        serveOnN2();

        probesTimeOut("files", "db");
        cluster.finish();

        assertThat(cluster.changes).containsExactly("stop db n1", "stop files n1");
    }

    @ParameterizedTest
    @EnumSource(names = {"TIMED_OUT", "COULD_NOT_RUN"})
    void theStopNamesTheProbeAsItsReason(Status status) {
        serveOnN2();

        end(next(Task.MONITOR, "db"), ERROR, status);
        cluster.finish(Run::isProbe);

        assertThat(next(Task.STOP, "db").reason().facts()).containsEntry("node", "n1")
                .containsEntry("operation", "monitor_0").containsEntry("status", status.name());
        cluster.finish();
        assertThat(cluster.changes).containsExactly("stop db n1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rsc_defaults resource-stickiness=0",
            "rsc_defaults multiple-active=stop_unexpected", "rsc_defaults allow-migrate=true"})
    void otherSettingsKeepTheServiceRunningToo(String setting) {
        serveOnN2(setting, "location home service 1: n2");

        probesTimeOut("db");
        cluster.finish();

        assertThat(cluster.changes).containsExactly("stop db n1");
    }

    @Test
    void anAtLeastOneResourceClaimsItsClientsAgainWithoutAStop() {
        serveOnN2("rsc_defaults exclusivity=at-least-one");

        probesTimeOut("db");
        cluster.finish();

        assertThat(cluster.changes).containsExactly("stop db n1", "start db n2");
    }

    @Test
    void aCopyThatIsStillStartingIsNotRestarted() {
        serveOnN2();
        cluster.story.crm("primitive late ocf:heartbeat:Dummy", "location second late 10: n2");
        cluster.finish(run -> !run.isStart());
        cluster.apply(Story.joined("n1", 3, Story.TRAITS));
        cluster.changes.clear();

        probesTimeOut("late");
        cluster.finish();

        assertThat(cluster.changes).containsExactlyInAnyOrder("start late n2", "stop late n1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"at-most-one", "at-least-one"})
    void aPreferredNodeGetsTheServiceOnlyAfterItsStop(String exclusivity) {
        serveOnN2("rsc_defaults exclusivity=" + exclusivity);
        cluster.story.crm("location home service 100: n1");

        probesTimeOut("files");
        cluster.finish();

        assertThat(cluster.changes).filteredOn(change -> !change.equals("start files n2")).containsExactly(
                "stop files n1", "stop app n2", "stop db n2", "stop files n2", "start files n1",
                "start db n1",
                "start app n1");
    }

    @Test
    void aReplicatedDiskStaysPromotedAndItsReplicaStarts() {
        cluster.story.crm("primitive disk ocf:linbit:drbd",
                "clone disks disk meta promotable=true clone-max=2",
                "location two disks -inf: n3", "location promoted disks role=Promoted 10: n2");
        cluster.set("n2", "master-disk", "100", Duration.ZERO);
        cluster.finish();
        cluster.changes.clear();
        serveOnN2("colocation with-disk inf: service disks:Promoted",
                "order after-disk Mandatory: disks:promote service:start");

        probesTimeOut("files", "db");
        cluster.finish();

        assertThat(cluster.changes).containsExactlyInAnyOrder("stop db n1", "stop files n1", "start disk n1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"location apart client -inf: n2", "clone clients client",
            """
                location apart client -inf: n2
                primitive ping ocf:heartbeat:Dummy
                clone pings ping
                colocation one inf: service pings
                colocation other inf: client pings""",
            "colocation apart -inf: client service"})
    void aDependentThatRunsOnTheNodeOfTheProbeDoesNotHoldTheStopBack(String placement) {
        serveOnN2("location home service inf: n2");
        cluster.story.crm("primitive client ocf:heartbeat:Dummy", placement, "order later Mandatory: service "
                + (placement.startsWith("clone") ? "clients" : "client"));
        cluster.finish();
        assertThat(cluster.changes).contains("start client n1");
        cluster.changes.clear();
        cluster.apply(new Command.Forget("again", Command.What.REFRESH, List.of(Story.r("db")),
                List.of(Story.n("n1")), cluster.now));

        probesTimeOut("db");
        cluster.finish();

        assertThat(cluster.changes).containsExactly("stop db n1");
    }

    @Test
    void aFailedStopThereStartsNoSecondCopy() {
        serveOnN2();
        probesTimeOut("db");
        cluster.finish(Run::isProbe);

        end(next(Task.STOP, "db"), ERROR, Status.TIMED_OUT);
        cluster.finish();

        assertThat(cluster.changesOf("db")).isEmpty();
        assertThat(cluster.story.owners("db")).contains("n1#2");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, ERROR})
    void aCopyThatTheAgentHasFoundStillCostsARestart(int exit) {
        serveOnN2("location home service 1: n2");

        end(next(Task.MONITOR, "db"), exit, Status.DONE);
        cluster.finish();

        assertThat(cluster.changesOf("db")).containsExactlyInAnyOrder("stop db n1", "stop db n2",
                "start db n2");
    }

    @Test
    void stopOnlyIsObeyed() {
        serveOnN2("rsc_defaults multiple-active=stop_only");

        probesTimeOut("db");
        cluster.finish();

        assertThat(cluster.changes).contains("stop db n1", "stop db n2");
    }
}
