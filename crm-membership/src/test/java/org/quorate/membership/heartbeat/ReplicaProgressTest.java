package org.quorate.membership.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.membership.Standing;
import org.quorate.membership.lease.Message;

/** Tests how nodes remember each other's applied index, and detect a stale log with it. */
class ReplicaProgressTest {

    private static final NodeName N1 = new NodeName("n1");
    private static final NodeName N2 = new NodeName("n2");
    private static final Message ANSWER = new Message.Answer(Incarnation.NONE, 1, Standing.UNKNOWN, 0, 0,
            List.of());

    @TempDir
    Path folder;

    private static Message renew(long applied) {
        return new Message.Renew(Incarnation.NONE, 1, applied, Message.Hearing.TWO_WAY);
    }

    @Test
    void theHighestIndexOfTheNewestReplicaSurvivesARestart() {
        var before = ReplicaProgress.open(folder, 1, -1);
        before.heard(N2, renew(9), new ReplicaTrailer(1, 0, -1));
        before.heard(N2, renew(5), new ReplicaTrailer(1, 0, -1));
        before.write();

        var after = ReplicaProgress.open(folder, 1, -1);

        assertThat(after.trailerFor(ANSWER, N2)).isEqualTo(new ReplicaTrailer(1, 1, 9));
        assertThat(after.heard(N2, renew(3), new ReplicaTrailer(2, 0, -1))).isEmpty();
        assertThat(after.trailerFor(ANSWER, N2)).isEqualTo(new ReplicaTrailer(1, 2, 3));
        assertThat(after.of(N2, 1)).isEqualTo(-1);
    }

    @Test
    void aVoterThatNeverAppliedAnythingMayComeBackEmpty() {
        var memory = ReplicaProgress.open(folder, 1, -1);
        memory.heard(N2, renew(-1), new ReplicaTrailer(1, 0, -1));
        memory.heard(N2, renew(0), new ReplicaTrailer(1, 0, -1));

        var empty = ReplicaProgress.open(folder, 1, -1);

        assertThat(empty.heard(N1, ANSWER, memory.trailerFor(ANSWER, N2))).isEmpty();
        assertThat(empty.confirmedBy()).containsExactly(N1);
    }

    @Test
    void entriesAppliedSinceTheStartDoNotCountAsMissing() {
        var mine = ReplicaProgress.open(folder, 1, 7);

        assertThat(mine.heard(N2, ANSWER, new ReplicaTrailer(1, 1, 7))).isEmpty();
        mine.trailerFor(renew(12), N2);

        assertThat(mine.heard(N2, ANSWER, new ReplicaTrailer(1, 1, 12))).isEmpty();
        assertThat(mine.confirmedBy()).containsExactly(N2);
    }

    @Test
    void theEvidenceOutlastsARestartForADaemonThatAsksForIt() {
        var before = ReplicaProgress.open(folder, 1, 7);
        before.markStale("it is an old copy");
        before.write();

        var after = ReplicaProgress.open(folder, 1, 7);

        assertThat(after.staleReason()).isEmpty();
        after.recallEvidence();
        assertThat(after.staleReason()).hasValue("it is an old copy");
    }

    @Test
    void aStaleOrReplacedReplicaIsReportedOnceAndNotConfirmed() {
        var lacking = ReplicaProgress.open(folder, 1, 7);
        lacking.heard(N1, ANSWER, new ReplicaTrailer(1, 1, 7));

        assertThat(lacking.heard(N2, ANSWER, new ReplicaTrailer(1, 1, 8))).hasValue(
                "node n2 remembers that this node had entries up to 8 of the log, and it has none after 7");
        assertThat(lacking.heard(N2, ANSWER, new ReplicaTrailer(1, 1, 8))).isEmpty();
        assertThat(lacking.staleReason()).isPresent();
        assertThat(lacking.confirmedBy()).isEmpty();
        assertThat(ReplicaProgress.open(folder, 1, 100).heard(N2, ANSWER, new ReplicaTrailer(1, 2, 3)))
                .hasValue(
                        "node n2 remembers voter 2 of this node, and this is the folder of voter 1");
    }

    @Test
    void aPeerThatSendsNoTrailerConfirmsTheLog() {
        var mine = ReplicaProgress.open(folder, 1, -1);

        assertThat(mine.heard(N2, renew(5), ReplicaTrailer.NONE)).isEmpty();
        assertThat(mine.heard(N2, ANSWER, ReplicaTrailer.NONE)).isEmpty();

        assertThat(mine.of(N2, 0)).isEqualTo(-1);
        assertThat(mine.confirmedBy()).containsExactly(N2);
    }

    @Test
    void damagedLinesOfTheFileAreSkipped() throws IOException {
        Files.writeString(folder.resolve(ReplicaProgress.FILE),
                "n1 1 5\nn2 one\n\u0000\u0000\nn2 1 99999999999999999999\n");

        var memory = ReplicaProgress.open(folder, 1, -1);

        assertThat(memory.of(N1, 1)).isEqualTo(5);
        assertThat(memory.of(N2, 1)).isEqualTo(-1);
    }
}
