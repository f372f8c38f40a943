package org.quorate.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Command;
import org.quorate.state.DrillFault;
import org.quorate.state.Story;

class IncidentsTest {

    private final RecordedStory past = new RecordedStory();

    private static List<Incident> incidents(List<HistoryEvent> events) {
        var all = new ArrayList<Incident>();
        Incidents.read((_, reader) -> events.forEach(reader), all::add);
        return all;
    }

    private Incident only() {
        var all = incidents(past.events());
        assertThat(all).hasSize(1);
        return all.getFirst();
    }

    private static List<String> outages(Incident incident) {
        return incident.outages().stream().map(outage -> (outage.resource() + " " + outage.length().toMillis()
                + " " + outage.end() + " " + outage.node()).strip()).toList();
    }

    @Test
    void aPlannedRestartIsNoIncident() {
        past.restart();

        assertThat(incidents(past.events())).isEmpty();
    }

    @Test
    void aFailedMonitorLastsUntilTheStartAndNoLonger() {
        past.crash("no such process");
        past.restart();
        past.restart();

        assertThat(outages(only())).containsExactly("db 200 RECOVERED n1");
        assertThat(only().timeline()).hasSize(6);
        assertThat(only().cause().fact(HistoryEvent.Fact.OUTPUT)).isEqualTo("no such process");
        assertThat(IncidentAdvice.of(only())).anyMatch(line -> line.contains("monitor interval of db"))
                .anyMatch(line -> line.endsWith("crm changes show 1"));
    }

    @Test
    void aFailureAfterTheRecoveryIsAnotherIncident() {
        past.crash("");
        past.restart();
        past.crash("");

        assertThat(incidents(past.events())).flatMap(IncidentsTest::outages)
                .containsExactly("db 200 RECOVERED n1", "db 0 NOT_YET");
    }

    @Test
    void aResourceThatKeepsFailingHasOneIncident() {
        for (int i = 0; i < 20; i++) {
            past.crash("");
            past.restart();
        }

        assertThat(only().number()).isEqualTo(only().cause().index());
        assertThat(outages(only())).hasSize(20).containsOnly("db 200 RECOVERED n1");
    }

    @Test
    void aFailureAfterATimeOfHealthBeginsAnotherIncident() {
        for (int i = 0; i < 3; i++) {
            past.crash("");
            past.restart();
        }
        var events = new ArrayList<>(past.events());
        var last = events.getLast();
        events.add(HistoryEvent.of(last.index() + 1, last.at().plusSeconds(31), HistoryEvent.Kind.FAILURE, "")
                .about(List.of("db")));

        assertThat(incidents(events)).extracting(Incident::number).hasSize(2).endsWith(last.index() + 1);
    }

    @Test
    void aNodeThatMissedEarlierIncidentsGivesTheSameNumber() {
        past.crash("");
        past.restart();
        int missed = past.events().size();
        past.crash("");
        var all = past.events();

        assertThat(incidents(all.subList(missed, all.size()))).extracting(Incident::number)
                .containsExactly(incidents(all).getLast().number());
    }

    @Test
    void failuresInOneEntryHaveDifferentNumbers() {
        var failures = Stream.of("a", "b").map(
                id -> HistoryEvent.of(7, past.now, HistoryEvent.Kind.FAILURE, "").about(List.of(id)))
                .toList();

        assertThat(incidents(failures)).extracting(Incident::number).containsExactly(7L, 8L);
    }

    @Test
    void aFailedAttemptBelongsToTheSameIncident() {
        past.crash("");
        past.adopt(stop("n1", 1, "db"), start("n1", 1, "db"));
        past.apply(past.result(1, 0));
        past.apply(past.result(2, 5));
        past.run(stop("n1", 1, "db"), start("n2", 1, "db"));

        assertThat(outages(only())).containsExactly("db 400 RECOVERED n2");
        assertThat(IncidentAdvice.of(only())).anyMatch(line -> line.contains("software of db on n1"));
    }

    @Test
    void aDependentHasItsOwnOutageEvenWhenAllResultsComeInOneEntry() {
        past.commit("", new ConfigurationEdit.PutResource(Story.primitive("web")));
        past.run(start("n1", 1, "web"));
        past.crash("");
        past.adopt(stop("n1", 1, "web"), stop("n1", 1, "db"), start("n1", 1, "db"), start("n1", 1, "web"));
        past.apply(new Command.ActionResults(
                IntStream.rangeClosed(1, 4).mapToObj(number -> past.result(number, 0)).toList(), past.now));

        assertThat(outages(only())).containsExactly("db 300 RECOVERED n1", "web 340 RECOVERED n1");
    }

    @Test
    void aLostNodeTakesItsResourcesDownUntilTheyStartElsewhere() {
        past.apply(new Command.NodeLost(Story.n("n1"), Story.i(1), "silent", past.tick()));
        past.apply(new Command.ConfirmDead("dead", Story.n("n1"), Story.i(1), Story.ORIGIN, past.tick()));
        past.run(start("n2", 1, "db"));

        assertThat(outages(only())).containsExactly("db 200 RECOVERED n2");
        assertThat(only().timeline()).anyMatch(event -> event.text().contains("confirmed"));
    }

    @Test
    void anOutageCountsFromTheLastHeartbeatHoweverLateTheLogLearnsOfIt() {
        var why = SilenceText.of(new TreeMap<>(
                Map.of(Story.n("n2"), Duration.ofMinutes(4), Story.n("n3"), Duration.ofMinutes(15))));
        past.now = past.now.plus(Duration.ofHours(1));
        past.apply(new Command.NodeLost(Story.n("n1"), Story.i(1), why, past.tick()));
        past.apply(new Command.ConfirmDead("dead", Story.n("n1"), Story.i(1), Story.ORIGIN, past.tick()));
        past.run(start("n2", 1, "db"));

        assertThat(only().outage()).hasMillis(240_200);
    }

    @Test
    void anOutageWithoutQuorumCountsFromItsLoss() {
        int before = past.events().size();
        var loss = HistoryEvent.of(past.events().getLast().index(), past.now, HistoryEvent.Kind.QUORUM_LOST,
                "");
        past.now = past.now.plusSeconds(147);
        past.apply(new Command.NodeLost(Story.n("n1"), Story.i(1), "silent", past.tick()));
        past.apply(new Command.ConfirmDead("dead", Story.n("n1"), Story.i(1), Story.ORIGIN, past.tick()));
        past.run(start("n2", 1, "db"));
        var events = new ArrayList<>(past.events());
        events.add(before, loss);

        assertThat(incidents(events)).singleElement().satisfies(incident -> {
            assertThat(outages(incident)).containsExactly("db 147300 RECOVERED n2");
            assertThat(incident.timeline()).contains(loss);
        });
    }

    @Test
    void anOutageThatRunsIntoAGapHasNoKnownEnd() {
        past.crash("");
        int gap = past.events().size();
        past.restart();
        var events = new ArrayList<>(past.events());
        events.add(gap, HistoryEvent.of(9, past.now, HistoryEvent.Kind.GAP, ""));

        assertThat(incidents(events)).flatMap(IncidentsTest::outages).containsExactly("db 0 UNKNOWN");
    }

    @Test
    void aDrillIsMarkedAndIsNoFailover() {
        past.apply(
                new Command.Drill("drill", DrillFault.SILENCE, Story.n("n1"), "", "", Duration.ZERO,
                        past.now));
        past.apply(new Command.NodeLost(Story.n("n1"), Story.i(1), "silent", past.tick()));
        past.apply(new Command.ConfirmDead("dead", Story.n("n1"), Story.i(1), Story.ORIGIN, past.tick()));
        past.run(start("n2", 1, "db"));
        var failovers = new Failovers();
        past.events().forEach(failovers::take);

        assertThat(IncidentAdvice.of(only())).singleElement().asString().contains("this was a drill");
        assertThat(only().outage()).as("without the lease of 300 ms").hasMillis(400);
        assertThat(failovers.tally().count()).isZero();
    }

    @Test
    void theOutageOfAFailoverIsPartialUntilItsLastResourceServes() {
        var failovers = new Failovers();
        failovers.take(HistoryEvent.of(1, past.tick(), HistoryEvent.Kind.NODE_LOST, "").on(Story.n("n1")));
        for (var resource : List.of("disk", "db")) {
            failovers.take(HistoryEvent.of(1, past.now, HistoryEvent.Kind.DOWN, "").about(List.of(resource)));
        }

        var isPartial = new ArrayList<Boolean>();
        for (var resource : List.of("disk", "db")) {
            failovers.take(HistoryEvent.of(2, past.tick(), HistoryEvent.Kind.UP, "").on(Story.n("n2"))
                    .about(List.of(resource)));
            isPartial.add(failovers.tally().last().orElseThrow().isPartial());
        }

        assertThat(isPartial).containsExactly(true, false);
    }

    @Test
    void theFailuresAfterThatOfADrillAreReal() {
        past.apply(
                new Command.Drill("drill", DrillFault.SERVICE, Story.n("n1"), "", "db", Duration.ZERO,
                        past.now));
        for (int i = 0; i < 4; i++) {
            past.crash("");
            past.restart();
        }

        assertThat(incidents(past.events())).extracting(Incident::isDrill).containsExactly(true, false);
    }

    private Command.NodeJoined join(String node) {
        var plain = Story.joined(node, 2, Story.TRAITS);
        return new Command.NodeJoined(plain.node(), plain.incarnation(), plain.life(), plain.traits(),
                past.tick());
    }

    /** A voter that has never heard an incarnation reports the time since its own start. */
    private void loseUnheard(String node) {
        past.apply(new Command.NodeLost(Story.n(node), Story.i(2),
                SilenceText.of(new TreeMap<>(Map.of(Story.n("n3"), Duration.ofDays(9)))), past.tick()));
    }

    /** A node that hears nothing can still send its request to join. */
    @Test
    void aNodeThatRejoinsAndIsLostAtOnceHasOneIncident() {
        past.apply(join("n1"));
        loseUnheard("n1");
        past.apply(new Command.ConfirmDead("dead", Story.n("n1"), Story.i(2), Story.ORIGIN, past.tick()));
        past.run(start("n2", 1, "db"));

        assertThat(outages(only())).containsExactly("db 300 RECOVERED n2");
        assertThat(only().timeline()).anyMatch(event -> event.text().contains("confirmed"));
    }

    @Test
    void aSecondLossSoonAfterTheRecoveryAddsItsOutage() {
        past.apply(join("n1"));
        past.run(Story.probe("n1", 2, "db"));
        loseUnheard("n1");

        assertThat(outages(only())).containsExactly("db 100 RECOVERED n1", "db 0 NOT_YET");
    }

    @Test
    void aLaterLossIsAnotherIncidentWhoseSilenceBeginsNoEarlierThanTheJoin() {
        past.apply(join("n2"));
        past.now = past.now.plusMillis(19_900);
        loseUnheard("n2");

        assertThat(incidents(past.events()))
                .extracting(incident -> incident.cause().fact(HistoryEvent.Fact.UNNOTICED))
                .containsExactly("", "20s");
    }
}
