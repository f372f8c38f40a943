package org.quorate.daemon.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.n;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.history.RecordedEvents;
import org.quorate.history.RecordedStory;
import org.quorate.membership.NodeName;
import org.quorate.model.Alert;
import org.quorate.state.Command;
import org.quorate.state.Story;

/** What the two nodes of a story send to a person, together. */
class IncidentAlertsTest {

    private static final Alert MAIL = new Alert("mail", "/usr/lib/quorate/lib/alerts/mail", "ops", Map.of(),
            Map.of(), List.of());

    private final RecordedStory past = new RecordedStory();
    private final SortedMap<NodeName, IncidentAlerts> nodes = new TreeMap<>(
            Map.of(n("n1"), new IncidentAlerts(n("n1")), n("n2"), new IncidentAlerts(n("n2"))));
    private Instant steady = Instant.EPOCH;

    private List<String> sentWithin(int seconds) {
        var sent = new ArrayList<String>();
        for (var entry : past.entries) {
            nodes.forEach((name, node) -> {
                node.offer(() -> RecordedEvents.of(entry));
                new AlertEvents(name, entry.before(), entry.after()).of(entry.command())
                        .filter(event -> !node.isDetail(MAIL, event, entry))
                        .forEach(
                                event -> sent.add(name + ": " + event.get("node") + " " + event.get("desc")));
            });
        }
        past.entries.clear();
        for (int second = 0; second <= seconds; second++) {
            steady = steady.plusSeconds(1);
            nodes.forEach((name, node) -> node.due(past.story.state(), steady)
                    .forEach(event -> sent.add(name + ": " + event.get("rc") + " " + event.get("desc"))));
        }
        return sent;
    }

    @Test
    void aRecoveredFailureIsOneMessage() {
        past.crash("");
        past.restart();

        assertThat(sentWithin(60)).containsExactly(
                "n1: 0 db failed on n1; served again after 0.2 s: db on n1; see crm history incident 7");
    }

    @Test
    void aServiceThatStaysDownIsToldAndSoIsItsReturnAndThatOfItsNode() {
        past.apply(new Command.NodeLost(n("n1"), Story.i(1), "silent", past.tick()));
        assertThat(sentWithin(5))
                .containsExactly("n2: 2 n1 was lost; STILL DOWN: db; see crm history incident 7");
        assertThat(sentWithin(60)).isEmpty();

        past.apply(new Command.ConfirmDead("dead", n("n1"), Story.i(1), Story.ORIGIN, past.tick()));
        past.run(Story.start("n2", 1, "db"));
        assertThat(sentWithin(60)).singleElement().asString().startsWith("n2: 0 n1 was lost; served again");

        past.apply(Story.joined("n1", 2, Story.TRAITS));
        assertThat(sentWithin(60)).containsExactly("n2: n1 member");
    }

    @Test
    void plannedWorkIsNoMessage() {
        past.apply(new Command.NodeRestarting(n("n1"), Story.i(1), Duration.ofMinutes(1), past.tick()));
        past.apply(Story.joined("n1", 2, Story.TRAITS));
        past.run(Story.probe("n1", 2, "db"));
        past.apply(new Command.NodeLeaving(n("n2"), Story.i(1), past.tick()));
        past.apply(new Command.NodeLeft(n("n2"), Story.i(1), past.tick()));
        past.apply(Story.joined("n2", 2, Story.TRAITS));

        assertThat(sentWithin(60)).isEmpty();
    }

    @Test
    void anAgentOfPacemakerGetsItsEventsAndNoIncident() {
        var other = new Alert("smtp", "/usr/share/pacemaker/alerts/alert_smtp.sh", "", Map.of(), Map.of(),
                List.of());

        assertThat(other.wants(Map.of("kind", "incident"))).isFalse();
        assertThat(
                new IncidentAlerts(n("n1")).isDetail(other, Map.of("kind", "node"), past.entries.getFirst()))
                .isFalse();
    }

    @Test
    void aDeviceThatKeepsFailingIsOneMessage() {
        past.apply(new Command.NodeLost(n("n1"), Story.i(1), "silent", past.tick()));

        for (int attempt = 0; attempt < 3; attempt++) {
            past.adopt(Story.fence("n1", 1, "n2"));
            past.apply(past.result(1, 1));
        }

        assertThat(sentWithin(0)).filteredOn(message -> message.contains("fence")).hasSize(1);
    }
}
