package org.quorate.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.crmsh.lab.LabPlan;
import org.quorate.faults.RoundRecord.Shot;
import org.quorate.machines.DatabaseRig;

/** {@code ./verify --storm}: one round after the other, until the time is over (docs/design/faults.md). */
class StormTrial {

    /** The machines take minutes to set up, so they are kept until a round fails. */
    private @Nullable DrbdCluster machines;
    private @Nullable DatabaseRig database;
    private @Nullable RecipeSite site;

    /** The set-up of a recipe does not count. */
    private long end;

    private static String setting(String name) {
        return Objects.requireNonNull(System.getenv(name), name + " is missing; ./verify --storm sets it");
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void noJudgeObjectsToAnyRound() throws IOException, InterruptedException {
        end = Micros.now() + TimeUnit.MINUTES.toMicros(Long.parseLong(setting("QUORATE_MINUTES")));
        long first = Long.parseLong(setting("QUORATE_SEED"));
        var shape = setting("QUORATE_SHAPE");
        var failed = new ArrayList<String>();
        var margins = new LongSummaryStatistics();
        long seed = first;
        do {
            var result = play(seed, shape);
            ProgressPrinter.say(result.summary());
            result.margin().ifPresent(margins);
            if (!result.hasPassed()) {
                failed.add(result.seen().round().command());
            }
            seed++;
        } while (Micros.now() < end);

        ProgressPrinter.say("rounds: " + (seed - first) + ", failed: " + failed.size() + ", next seed: "
                + seed
                + (margins.getCount() == 0 ? "" : ", least margin: " + Micros.asSeconds(margins.getMin())));
        assertThat(failed).as("the commands that repeat the failed rounds").isEmpty();
    }

    private RoundResult play(long seed, String shape) throws IOException, InterruptedException {
        var recipe = Recipe.named(shape);
        if (recipe.isPresent()) {
            return playOnRecipe(seed, recipe.get());
        }
        if (shape.startsWith(StormRound.DATABASE)) {
            return playOnDatabase(StormRound.drawForDatabase(seed,
                    StormShape.named(shape.substring(StormRound.DATABASE.length()))));
        }
        var round = StormRound.draw(seed, shape.isEmpty() ? StormShape.of(seed) : StormShape.named(shape));
        if (!ProcessLimit.allows(round)) {
            ProgressPrinter.say("seed " + seed + " runs out of descriptors, because " + ProcessLimit.NEEDS);
            return RoundRun.play(Lie.NO_DESCRIPTORS.round(seed, round.shape(), Lie.CUTS.getFirst()));
        }
        return RoundRun.play(round);
    }

    private RoundResult playOnRecipe(long seed, Recipe recipe) throws IOException, InterruptedException {
        if (site == null) {
            long begun = Micros.now();
            site = new RecipeSite(recipe);
            site.setUp();
            end += Micros.now() - begun;
        }
        var result = RoundRun.play(StormRound.drawFor(seed, recipe), site);
        if (!result.hasPassed()) {
            site.keepServerLogs(result.folder());
            closeSite();
        }
        return result;
    }

    @AfterEach
    void closeSite() throws IOException {
        if (site != null) {
            ProgressPrinter.say(site.summary());
            site.close();
            site = null;
        }
    }

    private RoundResult playOnDatabase(StormRound round) throws IOException, InterruptedException {
        if (machines == null || database == null) {
            machines = new DrbdCluster(round.shape(), LabPlan.Init.LAB, DatabaseRig::prepare);
            database = new DatabaseRig(machines.lab());
            machines.bootWith(database, round.shape());
        }
        var result = RoundRun.play(round, machines, database);
        if (!result.hasPassed()) {
            closeDatabase();
        }
        return result;
    }

    @AfterEach
    void closeDatabase() throws IOException {
        if (machines != null && database != null) {
            long resets = machines.shots().stream().filter(shot -> shot.means() == Shot.Means.WATCHDOG)
                    .count();
            ProgressPrinter.say("acknowledged rows: " + database.writer().good() + ", fencings: "
                    + (machines.shots().size() - resets) + ", resets: " + resets);
            database.close();
            machines.close();
            machines = null;
            database = null;
        }
    }
}
