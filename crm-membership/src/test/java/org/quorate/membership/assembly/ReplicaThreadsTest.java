package org.quorate.membership.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.apache.ratis.util.Daemon;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.membership.Leadership;

/**
 * A replica that wins an election while it closes leaves a thread that fails on the closed log. The daemon
 * exits at every failure that reaches it, so it must hear only of those of a replica in use.
 */
@Tag("clusters")
class ReplicaThreadsTest {

    private final List<String> reachedTheDaemon = new CopyOnWriteArrayList<>();
    private final ThreadGroup daemon = new ThreadGroup("daemon") {

        @Override
        public void uncaughtException(Thread thread, Throwable failure) {
            reachedTheDaemon.add(thread.getName());
        }
    };

    @Test
    void onlyAnExceptionOfRatisInAClosedReplicaIsKeptFromTheDaemon(@TempDir Path folder) throws Exception {
        try (var cluster = new TestCluster(folder, "n1").insecure()) {
            var replica = start(cluster, daemon);
            runInRatis(replica, "in use", ReplicaThreadsTest::useAClosedLog);

            cluster.close(cluster.node("n1"));
            runInRatis(replica, "closed", ReplicaThreadsTest::useAClosedLog);
            runInRatis(replica, "out of memory", () -> {
                throw new OutOfMemoryError("on purpose");
            });
            run(new Thread(replica, ReplicaThreadsTest::useAClosedLog, "ours"));
            runInRatis(start(cluster, replica), "reopened", ReplicaThreadsTest::useAClosedLog);
        }

        assertThat(reachedTheDaemon).containsExactly("in use", "out of memory", "ours", "reopened");
    }

    @Test
    void aReplicaThatGotNoThreadIsOpenedAnew(@TempDir Path folder) throws Exception {
        var noThread = new OutOfMemoryError("unable to create native thread: possibly out of memory");
        try (var cluster = new TestCluster(folder, "n1").insecure()) {
            var membership = cluster.start("n1").membership();
            assertThat(membership.recoversFrom(noThread)).as("outside Ratis").isFalse();

            noThread.setStackTrace(
                    new StackTraceElement[]{new StackTraceElement(Daemon.class.getName(), "start", null, 1)});
            assertThat(membership.recoversFrom(new CompletionException(noThread))).isTrue();

            await().atMost(TestCluster.LIMIT).until(() -> membership.view().logFault().isPresent());
            await().atMost(TestCluster.LIMIT).until(() -> membership.view().logFault().isEmpty()
                    && membership.log().leadership() instanceof Leadership.Leads);
        }
    }

    /** Opens the replica from a thread of that group, and returns the group that Ratis makes for it. */
    private static ThreadGroup start(TestCluster cluster, ThreadGroup opener) throws Exception {
        var start = new FutureTask<>(() -> cluster.start("n1"));
        run(new Thread(opener, start));
        var _ = start.get();
        var groups = new ThreadGroup[opener.activeGroupCount()];
        return Arrays.stream(groups, 0, opener.enumerate(groups))
                .filter(group -> group.getName().contains("@group-")).findFirst().orElseThrow();
    }

    private static void useAClosedLog() {
        throw new IllegalStateException("the log is closed, on purpose");
    }

    private static void runInRatis(ThreadGroup group, String name, Runnable work)
            throws InterruptedException {
        run(Daemon.newBuilder().setThreadGroup(group).setName(name).setRunnable(work).build());
    }

    private static void run(Thread thread) throws InterruptedException {
        thread.start();
        assertThat(thread.join(TestCluster.LIMIT)).isTrue();
    }
}
