package org.quorate.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * {@code ./verify --crowd}: the storm's most crowded machine, under one kind of fault again and again
 * (docs/design/faults.md).
 */
@Timeout(value = 1, unit = TimeUnit.HOURS)
class CrowdTrial {

    private static final StormMachine CROWDED = new StormMachine(5000, 200, List.of());
    private static final Chore NO_CHORE = new Chore(Chore.Kind.NOTHING, "", Duration.ZERO);
    private static final int STALLS = 100;
    private static final int STALLS_OF_A_ROUND = 25;
    /** The limit of rounds, for stalls that do not count. */
    private static final int ROUNDS = 8;
    private static final Duration BETWEEN = Duration.ofSeconds(8);
    /** A stall counts if this many resources ran before it. Three of the 200 have no deadline on n1. */
    private static final int RUNNING = 190;

    @Test
    void allIsDownBeforeTheTakeoverWaitEndsWhenTheDaemonStalls() throws IOException, InterruptedException {
        var margins = new LongSummaryStatistics();
        for (int round = 0; round < ROUNDS && margins.getCount() < STALLS; round++) {
            var stalls = Collections.nCopies((int) Math.min(STALLS_OF_A_ROUND, STALLS - margins.getCount()),
                    new Blow(Blow.Kind.DAEMON_STALLED, "n1", 0, Duration.ZERO, Duration.ofSeconds(1)));
            var result = play(
                    new StormRound(StormRound.SCRIPTED, StormShape.THREE, CROWDED, stalls, NO_CHORE));
            result.marginsWithAtLeast(RUNNING).forEach(margins::accept);
            ProgressPrinter.say("stalls with " + RUNNING + " or more resources up: " + margins.getCount()
                    + ", least margin: " + Micros.asSeconds(margins.getMin()));
        }

        assertThat(margins.getCount()).isGreaterThanOrEqualTo(STALLS);
    }

    @Test
    void blackoutsHarmNothing() throws IOException, InterruptedException {
        var blackouts = new ArrayList<Blow>();
        for (int millis : List.of(200, 400, 600, 800, 1000, 1500, 2000, 3000)) {
            blackouts.add(new Blow(Blow.Kind.BLACKOUT, "n1", 0, BETWEEN.multipliedBy(2L * blackouts.size()),
                    Duration.ofMillis(millis)));
        }

        var machine = new StormMachine(CROWDED.crowd(), CROWDED.resources(),
                List.of(StormMachine.Trait.OWN_FILES));

        var result = play(
                new StormRound(StormRound.SCRIPTED, StormShape.THREE, machine, blackouts, NO_CHORE));

        assertUntouched(result, "8 blackouts of 0.2 to 3 s");
    }

    @Test
    void lossWithAVoterDownHarmsNothing() throws IOException, InterruptedException {
        var length = Duration.ofMinutes(5);
        var faults = List.of(
                new Blow(Blow.Kind.POWER_LOSS, "arbiter", 0, Duration.ZERO, length.plus(BETWEEN)),
                new Blow(Blow.Kind.LOSS, "n1", 10, BETWEEN.dividedBy(2), length));

        var result = play(new StormRound(StormRound.SCRIPTED, StormShape.ARBITER, CROWDED, faults, NO_CHORE));

        assertUntouched(result, "10 % loss with one voter down, for 5 minutes");
    }

    /** The judges would excuse more after a long silence. */
    private static void assertUntouched(RoundResult result, String faults) {
        var seen = result.seen();
        var restarted = Running.of(seen.signs()).stream().filter(run -> run.from() > seen.storm().from())
                .map(Running::resource)
                .filter(name -> List.of(StormService.Kind.PAUSED, StormService.Kind.DATA)
                        .contains(seen.round().kindOf(name)));

        assertThat(restarted).as("servers that are not the same process\n" + result.story()).isEmpty();
        assertThat(seen.shots()).as(result.story()).isEmpty();
        ProgressPrinter.say(faults + ": no daemon killed, nobody fenced, the same server processes");
    }

    /** No resource can move, so each fault meets all of them. */
    private static RoundResult play(StormRound round) throws IOException, InterruptedException {
        var confined = round.services().stream()
                .map(service -> "location %1$s-only %1$s rule -inf: #uname ne %2$s\n".formatted(
                        service.name(),
                        service.home()))
                .collect(Collectors.joining());
        var result = RoundRun.play(round, _ -> {}, confined, HealingJudge.limit(round));
        assertThat(result.hasPassed()).as(result.story()).isTrue();
        return result;
    }
}
