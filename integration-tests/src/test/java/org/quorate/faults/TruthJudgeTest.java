package org.quorate.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.faults.RoundRecord.Heartbeat;
import org.quorate.faults.RoundRecord.Period;
import org.quorate.faults.RoundRecord.Struck;
import org.quorate.faults.Testimony.Attempt;
import org.quorate.faults.Testimony.Said;
import org.quorate.faults.Testimony.ToldLoss;

/** Gives the fourth judge made-up traces of a minute, with the services web and address. Times are in s. */
class TruthJudgeTest {

    private final List<Struck> blows = new ArrayList<>();
    private final List<Sign> signs = new ArrayList<>();
    private final List<Heartbeat> wire = new ArrayList<>();
    private final List<Said> verdicts = new ArrayList<>();
    private final List<Attempt> commits = new ArrayList<>();
    private final List<ToldLoss> losses = new ArrayList<>();
    private final Map<String, Boolean> forecast = new TreeMap<>();
    private Chore.Kind chore = Chore.Kind.NOTHING;

    private static Period period(long from, long until) {
        return new Period(from * Micros.SECOND, until * Micros.SECOND);
    }

    private static Said said(long at, int code) {
        return new Said("n2", "nagios", period(at, at), code, "code " + code);
    }

    private void runs(String resource, String node, long from, long until) {
        LongStream.rangeClosed(from, until)
                .forEach(at -> signs.add(new Sign(node, resource, from, at * Micros.SECOND)));
    }

    private void strike(Blow.Kind kind) {
        blows.add(new Struck(new Blow(kind, "n1", 0, Duration.ZERO, Duration.ZERO), period(10, 40),
                period(10, 40)));
    }

    private List<String> objections(Said... more) {
        verdicts.addAll(List.of(more));
        var round = new StormRound(1, StormShape.THREE, new StormMachine(0, 2, List.of()), List.of(),
                new Chore(chore, "", Duration.ZERO));
        return new TruthJudge(
                new RoundRecord(round, period(0, 60), blows, period(0, 60), List.of(),
                        new RoundRecord.Traces(List.of(), wire, signs),
                        new Detections(round.machine().detection(), List.of())),
                new Testimony(Map.of("n2", said(0, 0)), verdicts, commits, List.of(), forecast, losses))
                .objections();
    }

    @BeforeEach
    void serve() {
        runs("web", "n3", 0, 60);
        runs("address", "n1", 0, 10);
    }

    @Test
    void okIsWrongOnceAServiceHasBeenDownForTenSeconds() {
        assertThat(objections(said(20, 0))).isEmpty();
        assertThat(objections(said(21, 0))).singleElement().asString().endsWith("address was down");
    }

    @Test
    void okIsWrongOnceAServiceHasRunTwiceForTenSeconds() {
        runs("web", "n2", 5, 60);

        assertThat(objections(said(14, 0))).isEmpty();
        assertThat(objections(said(15, 0))).singleElement().asString().endsWith("web ran twice");
    }

    @Test
    void okIsWrongOnceCommitsHaveFailedForTenSeconds() {
        LongStream.range(0, 20).forEach(at -> commits.add(new Attempt(period(at, at + 1), at < 5)));

        assertThat(objections(said(14, 0))).isEmpty();
        assertThat(objections(said(15, 0))).singleElement().asString().endsWith("could not commit");
    }

    @Test
    void aWarningNeedsACauseAndARestartIsNeverCritical() {
        assertThat(objections(said(1, 1))).singleElement().asString().endsWith("nothing had happened");

        chore = Chore.Kind.UPGRADE;
        assertThat(objections(said(2, 2))).singleElement().asString().contains("code 2", "was planned");
    }

    @Test
    void aLastingFaultNeedsAnAlarmWithinTenSeconds() {
        strike(Blow.Kind.TCP_CUT);

        assertThat(objections(said(20, 0), said(21, 1))).singleElement().asString()
                .contains("no node had an alarm");
        assertThat(objections(said(19, 1))).isEmpty();
    }

    @Test
    void forecastAndIncidentMustFitAPowerLoss() {
        strike(Blow.Kind.POWER_LOSS);
        runs("address", "n2", 13, 60);
        forecast.put("address", true);
        losses.add(new ToldLoss("n1", Map.of("address", 3_500_000L)));
        assertThat(objections()).isEmpty();

        forecast.put("address", false);
        losses.add(new ToldLoss("n2", Map.of("address", 1000L)));
        assertThat(String.join("\n", objections())).contains("wrong that address stays down", "blames n2",
                "has 2 incidents", "address was gone for");
    }

    @Test
    void anOutageMayLastUntilTheFirstAnnouncementOfTheAddress() {
        strike(Blow.Kind.POWER_LOSS);
        runs("address", "n2", 13, 60);
        losses.add(new ToldLoss("n1", Map.of("address", 4_500_000L)));
        assertThat(objections()).hasSize(1);

        wire.add(new Heartbeat("10.77.0.100", "all", Heartbeat.ANNOUNCEMENT, 14_000_000));
        assertThat(objections()).isEmpty();

        wire.add(new Heartbeat("10.77.0.100", "all", Heartbeat.ANNOUNCEMENT, 13_900_000));
        assertThat(objections()).hasSize(1);
    }
}
