package org.quorate.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.codec.CommandCodec;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.model.ResourceId;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.Story;
import org.quorate.state.Voter;

/** A pair whose n1 serves db and falls silent. After 3 s n2 serves db, and after a minute they meet. */
class PairAccountsTest {

    private final RecordedStory past = new RecordedStory();
    private final Instant silent = past.tick();

    @BeforeEach
    void separate() {
        past.apply(new Command.FormPair(Stream.of("n1", "n2")
                .map(name -> new Voter(n(name), NodeStatus.Kind.NODE, 1, name + ":1", List.of(name + ":2")))
                .toList(), past.now));
        past.now = silent.plusSeconds(60);
    }

    private void join(String node, Optional<SortedMap<ResourceId, Instant>> served) {
        var join = new Command.NodeJoined(n(node), Story.i(2), "life", Story.TRAITS, past.tick());
        var entry = CommandCodec.encode(join,
                EntryNotes.NONE.after(served.map(all -> new TimeAlone(silent, all))));
        past.apply(join, CommandCodec.notes(JsonAt.root(Json.read(entry))));
    }

    @ParameterizedTest
    @CsvSource({"n1 n2, false", "n2 n1, false", "n1 n2, true", "n2 n1, true"})
    void oneIncidentNamesTheSilentNodeWithTheOutageOfItsService(String order, boolean wasOnlyCutOff) {
        for (var node : order.split(" ", -1)) {
            join(node, node.equals("n2")
                    ? Optional.of(new TreeMap<>(Map.of(r("db"), silent.plusSeconds(3))))
                    : wasOnlyCutOff ? Optional.of(new TreeMap<>()) : Optional.empty());
            past.commit("", Story.property("cluster-name", node));
        }
        var incidents = new ArrayList<Incident>();

        Incidents.read((_, reader) -> past.events().forEach(reader), incidents::add);

        assertThat(incidents).singleElement().satisfies(incident -> {
            assertThat(incident.headline()).isEqualTo("n1 was lost");
            assertThat(incident.cause().at()).isEqualTo(silent);
            assertThat(incident.outages()).extracting(Incident.Outage::node).containsExactly("n2");
            assertThat(incident.outage()).hasSeconds(3);
            assertThat(incident.timeline()).filteredOn(event -> event.kind() == HistoryEvent.Kind.NODE_LOST)
                    .extracting(HistoryEvent::node)
                    .isEqualTo(wasOnlyCutOff ? List.of("n1", "n2") : List.of("n1"));
            assertThat(incident.timeline().get(1))
                    .extracting(HistoryEvent::at, HistoryEvent::node, HistoryEvent::text)
                    .containsExactly(silent.plusSeconds(3), "n2",
                            "db serves on n2, which has taken it over by itself");
        });
    }
}
