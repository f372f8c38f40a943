package org.quorate.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code ./verify --lies}: one short round on three nodes for each lie (docs/design/faults.md). */
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class LiesTrial {

    static List<Lie> chosen() {
        var names = System.getenv().getOrDefault("QUORATE_LIES", "");
        var chosen = Stream.of(Lie.values())
                .filter(lie -> names.isEmpty() || List.of(names.split(" ", -1)).contains(lie.toString()))
                .toList();
        assertThat(chosen).as("'%s' among %s", names, List.of(Lie.values())).isNotEmpty();
        return chosen;
    }

    /** A stalled daemon leaves all to its guardian. A wrong plug needs a node that stays away. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("chosen")
    void noJudgeObjects(Lie lie) throws IOException, InterruptedException {
        var round = lie.round(StormRound.SCRIPTED, StormShape.THREE,
                lie == Lie.WRONG_PLUG ? Blow.Kind.SILENCE : Blow.Kind.DAEMON_STALLED);
        assumeTrue(ProcessLimit.allows(round), ProcessLimit.NEEDS);

        var result = RoundRun.play(round);

        ProgressPrinter.say(result.summary());
        assertThat(result.hasPassed()).as("the story is above, and in %s", result.folder()).isTrue();
    }
}
