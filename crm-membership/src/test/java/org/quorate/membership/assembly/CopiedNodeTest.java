package org.quorate.membership.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.membership.FreePorts;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.Membership;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.Submission;
import org.quorate.membership.setup.Security;

/** Starts a copy of a node's folder in which only the address was changed. */
@Tag("clusters")
class CopiedNodeTest {

    @TempDir
    Path folder;

    @AutoClose
    private TestCluster cluster = new TestCluster(Path.of("unset"));

    private Membership startCopyOf(NodeName name, List<MembershipEvent> events) throws LogStartFailed {
        var peers = new TreeMap<>(cluster.peers);
        peers.put(name, new PeerSettings(List.of(FreePorts.next()), FreePorts.next(), MemberRole.NODE));
        var state = new Roster(new TreeSet<>(peers.keySet()));
        var settings = new MembershipSettings(name, peers, folder.resolve("copy"), new Security.Insecure(),
                cluster.timings);
        return MembershipAssembly.open(settings, settings.keys("test"), state, events::add);
    }

    /** Starts the copy once, as a supervisor would. Returns whether it is rejected as a copy. */
    private boolean isRejected(NodeName name) {
        var events = new CopyOnWriteArrayList<MembershipEvent>();
        try (var _ = startCopyOf(name, events)) {
            await().atMost(TestCluster.LIMIT).until(() -> wasRejected(events));
            return true;
        } catch (LogStartFailed e) {
            return String.valueOf(e.getMessage()).contains("copy of another node's folder");
        }
    }

    private static boolean wasRejected(List<MembershipEvent> events) {
        return events.stream().anyMatch(event -> event instanceof MembershipEvent.LogFailed(var why)
                && why.contains("copy of another node's folder"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theCopyIsRejectedAndTheClusterContinues(boolean isLeaders) throws IOException {
        cluster = new TestCluster(folder, "n1", "n2", "n3").insecure().startAll();
        assertThat(cluster.leader().submit("before")).isInstanceOf(Submission.Agreed.class);
        var original = isLeaders ? cluster.leader() : cluster.follower();
        DiskEdits.copy(cluster.dataFolder(original.name()), folder.resolve("copy"));

        var tries = CompletableFuture.supplyAsync(
                () -> IntStream.range(0, 5).filter(_ -> isRejected(original.name())).count());
        var seen = new ArrayList<Submission>();
        while (!tries.isDone()) {
            seen.add(cluster.leader().submit("line " + seen.size(), Duration.ofSeconds(5)));
        }

        assertThat(tries.join()).isEqualTo(5);
        assertThat(seen).isNotEmpty().allMatch(Submission.Agreed.class::isInstance);
    }

    @Test
    void aNodeAtItsConfiguredAddressIsNotRejected() throws IOException {
        cluster = new TestCluster(folder, "n1", "n2").insecure().startAll();

        assertThat(cluster.leader().submit("one")).isInstanceOf(Submission.Agreed.class);

        assertThat(cluster.running.values()).noneMatch(node -> wasRejected(node.events()));
    }
}
