package org.quorate.membership.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.membership.BootTag;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.membership.NodeStanding;
import org.quorate.membership.Standing;
import org.quorate.membership.Timings;
import org.quorate.membership.heartbeat.BootWatch.Admission;

/** What a voter makes of a peer that sends under a new boot id. D is 500 ms. */
class BootWatchTest {

    private static final BootTag OLD = BootTag.of("old boot");
    private static final long ORIGINAL = OLD.life(1234);
    private static final long NEW = BootTag.of("new boot").life(5678);
    private static final long MS = 1_000_000;
    private static final int PERIOD_MS = 100;

    private final BootWatch watch = new BootWatch();
    private boolean keepsData = true;
    private long sequence;

    private Admission hear(long life, long ms) {
        return hear(life, ++sequence, ms);
    }

    private Admission hear(long life, long number, long ms) {
        return watch.judge(life, number,
                Optional.of(new NodeStanding(new Incarnation(1), Standing.MEMBER, OLD, keepsData)),
                Timings.DEFAULT, ms * MS);
    }

    /** The time at which a new boot that sends from {@code fromMs} on is first admitted. */
    private long admittedAt(long fromMs) {
        return IntStream.range(0, 100).mapToLong(beat -> fromMs + (long) beat * PERIOD_MS)
                .filter(ms -> hear(NEW, ms) == Admission.ADMIT).findFirst().orElseThrow();
    }

    @Test
    void aRestartedDaemonAndOneOfAnEarlierVersionAreAdmittedAtOnce() {
        hear(ORIGINAL, 0);

        assertThat(hear(OLD.life(99), 10)).isEqualTo(Admission.ADMIT);
        assertThat(hear(BootTag.UNKNOWN.life(NEW), 20)).isEqualTo(Admission.ADMIT);
    }

    @Test
    void aRebootedOwnerOfDataWaitsForTwoTimesDHoweverLongItWasAway() {
        hear(ORIGINAL, 0);

        assertThat(admittedAt(60_000)).isEqualTo(61_000);
    }

    @Test
    void aRebootedNodeWithoutDataDoesNotWait() {
        keepsData = false;
        hear(ORIGINAL, 0);

        assertThat(admittedAt(60_000)).isEqualTo(60_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCopyIsRefusedAndTheOriginalKeepsItsPlace(boolean hasData) {
        keepsData = hasData;
        var admissions = new ArrayList<Admission>();
        for (int ms = 0; ms < 5000; ms += PERIOD_MS) {
            assertThat(hear(ORIGINAL, ms)).isEqualTo(Admission.ADMIT);
            admissions.add(hear(NEW, ms + 1));
        }

        assertThat(admissions).doesNotContain(Admission.ADMIT).endsWith(Admission.REFUSE);
    }

    /** The copy draws the original's packets, so the original is lost and fenced. */
    @Test
    void aCopyStaysRefusedWhileTheOriginalReboots() {
        for (int ms = 0; ms < 1000; ms += PERIOD_MS) {
            hear(ORIGINAL, ms);
            hear(NEW, ms + 1);
        }

        assertThat(hear(BootTag.ofLife(NEW).life(99), 60_000)).isEqualTo(Admission.REFUSE);
        var rebooted = BootTag.of("third boot").life(1);
        IntStream.range(600, 610).forEach(beat -> hear(rebooted, (long) beat * PERIOD_MS));
        assertThat(hear(rebooted, 61_000)).isEqualTo(Admission.ADMIT);
    }

    @Test
    void aBlackoutIsNoSilenceOfTheOriginal() {
        hear(ORIGINAL, 0);
        hear(NEW, 1);

        assertThat(hear(NEW, 30_000)).isEqualTo(Admission.HOLD);
    }

    @Test
    void aLateOrReplayedDatagramOfTheOldBootRefusesNobody() {
        hear(ORIGINAL, 1, 0);
        sequence = 10;
        hear(NEW, 2000);
        hear(ORIGINAL, 2, 2050);
        for (int ms = 2100; ms < 3050; ms += PERIOD_MS) {
            hear(ORIGINAL, 2, ms);
            assertThat(hear(NEW, ms)).isEqualTo(Admission.HOLD);
        }

        assertThat(hear(NEW, 3100)).isEqualTo(Admission.ADMIT);
    }

    /** Every pattern of lost datagrams over 14 periods, in which both machines send. */
    @Test
    void aNewBootIsAdmittedExactlyAfterTwoTimesDWithoutTheOldOne() {
        int beats = 14;
        var known = Optional.of(new NodeStanding(new Incarnation(1), Standing.MEMBER, OLD, true));
        int admitted = 0;
        for (int heard = 0; heard < 1 << beats; heard++) {
            var voter = new BootWatch();
            long quietSince = 0;
            boolean wereBothHeard = false;
            for (int beat = 0; beat < beats; beat++) {
                long now = MS * beat * PERIOD_MS;
                if ((heard >> beat & 1) == 1) {
                    voter.judge(ORIGINAL, beat + 1, known, Timings.DEFAULT, now);
                    quietSince = now;
                    wereBothHeard |= now > Timings.DEFAULT.lease().toNanos();
                }
                boolean isAdmitted = voter.judge(NEW, beat + 1, known, Timings.DEFAULT,
                        now) == Admission.ADMIT;
                assertThat(isAdmitted).isEqualTo(!wereBothHeard && now - quietSince >= 1000 * MS);
                admitted += isAdmitted ? 1 : 0;
            }
        }

        assertThat(admitted).isPositive();
    }

    @Test
    void aRefusedCopyWithdrawsAlthoughItsPeersHaveTalkedToIt() {
        var self = new NodeName("n1");
        var names = new DuplicateNames(self);
        names.accepted();

        names.objected(new NodeName("n2"), DuplicateNames.ofCopy(self), 0);

        assertThat(names.rejection(_ -> true, Duration.ofMillis(300), 400 * MS)).get().asString()
                .startsWith("two machines run as node n1");
    }
}
