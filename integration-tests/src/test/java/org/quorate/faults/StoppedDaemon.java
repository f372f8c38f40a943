package org.quorate.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.OptionalInt;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabNode;

/** Kills a daemon and checks its next start. */
final class StoppedDaemon {

    private static final Duration GONE = Duration.ofSeconds(5);
    private static final OptionalInt KILLED = OptionalInt.of(137);

    private StoppedDaemon() {}

    static void kill(ClusterUnderTest test, LabNode node) throws IOException {
        if (test.cluster().isUp(node)) {
            test.cluster().daemon(node).signal("KILL");
            test.cluster().daemon(node).waitFor(GONE);
        }
    }

    /** Checks that the daemon refuses to start, with one line that says what is wrong and what to type. */
    static void mustRefuse(ClusterUnderTest test, LabNode node) throws IOException {
        int said = test.log(node).length();
        var exit = test.startDaemon(node).waitFor(ClusterUnderTest.RECOVERY);
        if (exit.equals(KILLED) && test.lab().nodes().size() == 2) {
            test.awaitView("the peer has fenced it during its start, and turned it on again",
                    ClusterUnderTest.RECOVERY, view -> !view.isMember(node.name()) && node.isAlive());
            said = test.log(node).length();
            exit = test.startDaemon(node).waitFor(ClusterUnderTest.RECOVERY);
        }
        var words = test.log(node).substring(said);
        assertThat(exit).as("%s refuses to run; it said:%n%s", node.name(), words).hasValue(1);
        assertThat(words.lines()).filteredOn(line -> line.startsWith("quorated: ")).as("what to do")
                .singleElement().asString().contains("crm cluster replace", "quorated rejoin");
    }
}
