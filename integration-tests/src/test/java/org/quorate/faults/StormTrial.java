package org.quorate.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code ./verify --storm}: one round after the other, until the time is over (docs/faults.md). */
class StormTrial {

    private static String setting(String name) {
        return Objects.requireNonNull(System.getenv(name), name + " is missing; ./verify --storm sets it");
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void noJudgeObjectsToAnyRound() throws IOException, InterruptedException {
        long end = Micros.now() + TimeUnit.MINUTES.toMicros(Long.parseLong(setting("QUORATE_MINUTES")));
        long first = Long.parseLong(setting("QUORATE_SEED"));
        var shape = setting("QUORATE_SHAPE");
        var failed = new ArrayList<String>();
        var margins = new LongSummaryStatistics();
        long seed = first;
        do {
            var round = StormRound.draw(seed,
                    shape.isEmpty() ? StormShape.of(seed) : StormShape.named(shape));
            var result = RoundRun.play(round);
            ProgressPrinter.say(result.summary());
            result.margin().ifPresent(margins);
            if (!result.hasPassed()) {
                failed.add(round.command());
            }
            seed++;
        } while (Micros.now() < end);

        ProgressPrinter.say("rounds: " + (seed - first) + ", failed: " + failed.size() + ", next seed: "
                + seed
                + (margins.getCount() == 0 ? "" : ", least margin: " + Micros.asSeconds(margins.getMin())));
        assertThat(failed).as("the commands that repeat the failed rounds").isEmpty();
    }
}
