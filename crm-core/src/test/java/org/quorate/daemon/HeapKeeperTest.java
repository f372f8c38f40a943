package org.quorate.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.membership.ThreadPriority;
import org.quorate.membership.Timings;

class HeapKeeperTest {

    private static final long MIB = 1024 * 1024;
    private static final Duration DEFAULT = Duration.ofMillis(500);

    @Test
    void collectsOnceThereIsEnoughGarbage() {
        assertThat(HeapKeeper.isDue(23 * MIB, 16 * MIB, 5, DEFAULT)).isFalse();
        assertThat(HeapKeeper.isDue(24 * MIB, 16 * MIB, 5, DEFAULT)).isTrue();
        assertThat(HeapKeeper.isDue(300 * MIB, 16 * MIB, 5, DEFAULT)).isTrue();
    }

    @Test
    void aLargeDaemonGetsNoRoutineCollections() {
        assertThat(HeapKeeper.isDue(300 * MIB, 40 * MIB, 5, DEFAULT)).isFalse();
        assertThat(HeapKeeper.isDue(300 * MIB, 16 * MIB, 1000, DEFAULT)).isFalse();
    }

    @Test
    void aLargeDaemonIsCollectedBeforeItsGarbageAloneWouldCostTheLease() {
        assertThat(HeapKeeper.isOverdue(93 * MIB, 30 * MIB, DEFAULT)).isFalse();
        assertThat(HeapKeeper.isOverdue(94 * MIB, 30 * MIB, DEFAULT)).isTrue();
    }

    @Test
    void aHeapWhoseEveryCollectionCostsTheLeaseIsLeftToTheJvm() {
        assertThat(HeapKeeper.isOverdue(500 * MIB, 100 * MIB, DEFAULT)).isFalse();
        assertThat(HeapKeeper.isOverdue(500 * MIB, 100 * MIB, Duration.ofSeconds(2))).isTrue();
    }

    @Test
    void theLimitsFollowTheFailureDetection() {
        assertThat(HeapKeeper.isDue(300 * MIB, 40 * MIB, 1000, Duration.ofSeconds(3))).isTrue();
        assertThat(HeapKeeper.isDue(24 * MIB, 16 * MIB, 5, Duration.ofMillis(200))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"NONE, 0.2, true", "NONE, 2, false", "FAVOURED, 2, true", "REAL_TIME, 20, true"})
    void aDaemonWithoutPriorityWaitsForAQuietMachine(ThreadPriority priority, double load, boolean isDue) {
        var share = HeapKeeper.ownShare(Duration.ofSeconds(2), priority, () -> load);

        assertThat(HeapKeeper.isDue(60 * MIB, 20 * MIB, 400, share)).isEqualTo(isDue);
    }

    @Test
    void aCollectionWaitsForTheNextRenewal() throws InterruptedException {
        var leftMs = new ArrayDeque<>(List.of(250, 205, 295, 289));

        HeapKeeper.awaitRenewal(Timings.DEFAULT, length -> length.toMillis() < leftMs.remove());

        assertThat(leftMs).containsExactly(289);
    }

    @Test
    void aCollectionDoesNotWaitForEverWithoutALease() throws InterruptedException {
        var leftMs = new ArrayDeque<>(Collections.nCopies(100, 0));

        HeapKeeper.awaitRenewal(Timings.DEFAULT, length -> length.toMillis() < leftMs.remove());

        assertThat(leftMs).isNotEmpty();
    }
}
