package org.quorate.membership.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Lineage;
import org.quorate.membership.NodeName;
import org.quorate.membership.Standing;
import org.quorate.membership.lease.Message;

/** A sole voter of epoch 6 hears its peer. The epoch began at index 20, with version 3 of the voters. */
class OldCopyTest {

    private static final NodeName PEER = new NodeName("n1");
    private static final long PARENT = 5;
    private static final long OWN = 6;
    private static final EpochTrailer SAME = new EpochTrailer(OWN, OWN, 0);
    private static final EpochTrailer ANCESTOR = new EpochTrailer(PARENT, 0, OWN);
    private static final EpochTrailer DESCENDANT = new EpochTrailer(7, OWN, 0);
    private static final EpochTrailer RIVAL = new EpochTrailer(7, 0, OWN);
    private static final Message RENEW = new Message.Renew(Incarnation.NONE, 1, 99, Message.Hearing.TWO_WAY);

    private Lineage lineage = Lineage.NONE.next(PARENT, Map.of()).next(OWN, Map.of());
    private Optional<SoleVoter> alone = Optional.of(new SoleVoter(20, 3));
    private final Kinships kinships = new Kinships(() -> lineage, () -> alone);

    private static Message answer(long index, long votersVersion) {
        return new Message.Answer(Incarnation.NONE, 1, Standing.UNKNOWN, index, votersVersion, List.of());
    }

    private boolean isOutdatedBy(EpochTrailer epochs, Message message, long remembered) {
        kinships.heard(PEER, epochs, 1);
        return kinships.outdates(PEER, new Frame.Core(message, new ReplicaTrailer(1, 1, remembered), epochs))
                .isPresent();
    }

    @Test
    void aDescendantOutdatesOnlyASoleVoter() {
        assertThat(isOutdatedBy(DESCENDANT, RENEW, -1)).isTrue();

        alone = Optional.empty();

        assertThat(isOutdatedBy(DESCENDANT, RENEW, -1)).isFalse();
    }

    @Test
    void aPeerThatWasAdmittedInThisEpochOutdatesItAndOneThatOnlyCaughtUpDoesNot() {
        assertThat(isOutdatedBy(SAME, answer(30, 3), 30)).isFalse();
        assertThat(kinships.kin(0)).containsExactly(PEER);

        assertThat(isOutdatedBy(SAME, answer(30, 4), 30)).isTrue();
        assertThat(kinships.kin(0)).isEmpty();
    }

    @Test
    void aPeerThatHasGoneFurtherInTheParentEpochOutdatesIt() {
        assertThat(isOutdatedBy(ANCESTOR, answer(20, 2), 90)).isFalse();
        assertThat(isOutdatedBy(ANCESTOR, answer(21, 2), 21)).isTrue();
    }

    @Test
    void aRivalOutdatesItOnlyIfItRemembersItBeyondTheFork() {
        assertThat(isOutdatedBy(RIVAL, answer(99, 9), 20)).isFalse();
        assertThat(isOutdatedBy(RIVAL, RENEW, 21)).isTrue();
    }

    @Test
    void theAnswerOfAReplacedRivalCountsForNothing() {
        isOutdatedBy(RIVAL, answer(99, 9), 20);

        assertThat(isOutdatedBy(EpochTrailer.NONE, RENEW, -1)).isFalse();
    }

    @Test
    void aNodeThatAForcedQuorumHasLeftBehindMayHaveMore() {
        lineage = Lineage.NONE.next(PARENT, Map.of()).next(OWN, Map.of(PEER, 1));

        assertThat(isOutdatedBy(ANCESTOR, answer(99, 9), 20)).isFalse();
    }

    @Test
    void aPeerIsNotAddedBeforeItHasAnswered() {
        isOutdatedBy(SAME, RENEW, -1);

        assertThat(kinships.kin(0)).isEmpty();
    }
}
