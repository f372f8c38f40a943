package org.quorate.node.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.node.isolation.Hold.Holder;
import org.quorate.node.isolation.Hold.Holding;
import org.quorate.node.isolation.Hold.Stage;
import org.quorate.node.isolation.HoldMachine.Effect;
import org.quorate.node.isolation.HoldMachine.Event;
import org.quorate.node.isolation.HoldMachine.Input;
import org.quorate.node.isolation.HoldMachine.Moment;
import org.quorate.node.isolation.HoldMachine.Next;
import org.quorate.state.ClusterState;
import org.quorate.state.Guard;
import org.quorate.state.Terms;
import org.quorate.state.Wait;

/** Holds the machine to its table in the manual, and to the rules that no input may break. */
class HoldMachineTest {

    private static final IsolationTimes TIMES = new IsolationTimes(ClusterState.EMPTY.configuration());
    private static final long ANCHOR = Duration.ofSeconds(10).toNanos();
    private static final long HOUR = Duration.ofHours(1).toNanos();
    private static final Holder OLD = new Holder.HeldOver(ANCHOR);
    private static final Moment EARLY = new Moment(0, ANCHOR, TIMES, true, false);
    private static final Moment LATE = new Moment(HOUR, ANCHOR, TIMES, false, false);
    private static final HoldTerms PAUSABLE = terms(Guard.PAUSE, Holding.START);
    private static final HoldTerms STOPPABLE = terms(Guard.STOP, Holding.START);
    private static final HoldTerms WATCHED = terms(Guard.WATCHDOG, Holding.START);

    private static final List<Row> ROWS = List.of(
            new Row(Event.TIME_PASSED, "due, guard PAUSE", PAUSABLE, Holder.CURRENT, LATE),
            new Row(Event.TIME_PASSED, "due, other guards", STOPPABLE, Holder.CURRENT, LATE),
            new Row(Event.CLOSED, "guard PAUSE", PAUSABLE, Holder.CURRENT, EARLY),
            new Row(Event.CLOSED, "other guards", STOPPABLE, Holder.CURRENT, EARLY),
            Row.of(Event.PAUSED), Row.of(Event.NOT_PAUSED),
            new Row(Event.LEASE_HELD, "not held over", PAUSABLE, Holder.CURRENT, EARLY),
            Row.of(Event.RESUMED), Row.of(Event.NOT_RESUMED), Row.of(Event.RELEASE), Row.of(Event.KILLED),
            new Row(Event.RELEASED, "held over, guard WATCHDOG", WATCHED, OLD, EARLY),
            new Row(Event.RELEASED, "held over, only demoted", terms(Guard.STOP, Holding.PROMOTION), OLD,
                    EARLY),
            new Row(Event.RELEASED, "otherwise", WATCHED, Holder.CURRENT, EARLY),
            new Row(Event.INCARNATION_ENDED, "", PAUSABLE, Holder.CURRENT, EARLY),
            Row.of(Event.FOUND), Row.of(Event.FOUND_STOPPED), Row.of(new HoldMachine.Granted(PAUSABLE)),
            Row.of(Event.GIVEN_AWAY), Row.of(Event.GIVEN_AWAY_IN_MAINTENANCE), Row.of(Event.ENDED),
            new Row(Event.INHERITED, "before the deadline", PAUSABLE, OLD, EARLY),
            new Row(Event.INHERITED, "after it", PAUSABLE, OLD, LATE),
            new Row(Event.INHERITED, "after it, guard WATCHDOG", WATCHED, OLD, LATE),
            new Row(Event.INHERITED_WITH_A_PAUSE, "before the deadline", PAUSABLE, OLD, EARLY),
            new Row(Event.INHERITED_WITH_A_PAUSE, "after it", PAUSABLE, OLD, LATE));

    private record Row(Input input, String when, HoldTerms terms, Holder holder, Moment now) {

        static Row of(Input input) {
            return new Row(input, "", PAUSABLE, OLD, EARLY);
        }

        String text() {
            var name = input instanceof Event event ? event.name() : input.getClass().getSimpleName();
            return line("`" + name + "`" + (when.isEmpty() ? "" : ", " + when), stage -> {
                var hold = new Hold(terms, stage, holder);
                return attempt(hold, input, now).map(next -> cell(hold, next)).orElse("refused");
            });
        }
    }

    private static HoldTerms terms(Guard guard, Holding holding) {
        return new HoldTerms(guard, holding,
                TIMES.of(new Terms(guard, Duration.ZERO, Duration.ZERO, Wait.endless()),
                        Duration.ofSeconds(1)));
    }

    private static Optional<Next> attempt(Hold hold, Input input, Moment now) {
        try {
            return Optional.of(HoldMachine.next(hold, input, now));
        } catch (IllegalStateException _) {
            return Optional.empty();
        }
    }

    private static String line(String first, Function<Stage, String> cell) {
        return Stream.of(Stage.values()).map(cell)
                .collect(Collectors.joining(" | ", "| " + first + " | ", " |")).replace("  ", " ");
    }

    private static String cell(Hold before, Next next) {
        if (next.hold().isEmpty()) {
            return "gone";
        }
        var after = next.hold().get();
        var holder = switch (after.holder()) {
            case Holder.Current _ -> "given back";
            case Holder.HeldOver _ -> "held over";
            case Holder.Reported _ -> "reported";
        };
        var effect = switch (next.effect()) {
            case Effect.Nothing _ -> "";
            case Effect.Pause _ -> "*pause*";
            case Effect.Resume _ -> "*resume*";
            case Effect.GiveUp _ -> "*give up*";
            case Effect.Stop _ -> "*stop*";
        };
        return Stream.of(after.stage() == before.stage() ? "" : after.stage().name(),
                after.holder().equals(before.holder()) ? "" : holder, effect)
                .filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
    }

    /** Tries each event on every hold, before its deadlines, after them, and under a much later lease. */
    private static void forEachChange(BiConsumer<Hold, Next> check) {
        var holds = Stream.of(Guard.values())
                .flatMap(guard -> Stream.of(Holding.values()).map(holding -> terms(guard, holding)))
                .flatMap(terms -> Stream.of(Stage.values())
                        .flatMap(stage -> Stream.of(Holder.CURRENT, OLD, new Holder.Reported(ANCHOR))
                                .map(holder -> new Hold(terms, stage, holder))));
        holds.forEach(hold -> {
            for (var now : List.of(EARLY, LATE, new Moment(HOUR, 2 * HOUR, TIMES, true, false))) {
                Stream.of(Event.values()).flatMap(event -> attempt(hold, event, now).stream())
                        .forEach(next -> check.accept(hold, next));
            }
        });
    }

    @Test
    void theManualShowsWhatEachInputDoesInEachStage() throws IOException {
        var page = Files.readAllLines(Path.of("../docs/design/terms.md"));
        var table = page.stream().dropWhile(line -> !line.equals(line("input", Stage::name))).skip(2)
                .takeWhile(line -> !line.isEmpty());

        assertThat(table).containsExactlyElementsOf(ROWS.stream().map(Row::text).toList());
        assertThat(ROWS).extracting(Row::input).contains(Event.values());
    }

    @Test
    void onlyTheLogResumesWhatIsHeldOverOrMovesItsDeadline() {
        forEachChange((hold, next) -> {
            if (hold.isHeldOver() && hold.guard().hasDeadline()) {
                assertThat(next.effect()).as("%s", hold).isNotEqualTo(new Effect.Resume());
                assertThat(next.hold().stream()).as("%s", hold).allMatch(after -> after.cap() <= ANCHOR);
            }
        });
    }

    @Test
    void neitherTimeNorATakeoverTouchesWhatIsUnmanaged() {
        var hold = Hold.leftOver(terms(Guard.UNMANAGED, Holding.START), ANCHOR);

        assertThat(List.of(Event.TIME_PASSED, Event.GIVEN_AWAY))
                .map(event -> HoldMachine.next(hold, event, LATE))
                .containsOnly(new Next(Optional.of(hold), Effect.NOTHING));
    }

    @Test
    void nothingIsPausedUnlessItsTermsAllowThat() {
        assertThat(Guard.values()).filteredOn(guard -> HoldMachine
                .next(Hold.taken(terms(guard, Holding.START)), Event.TIME_PASSED, LATE)
                .effect() instanceof Effect.Pause).containsExactly(Guard.PAUSE);
    }
}
