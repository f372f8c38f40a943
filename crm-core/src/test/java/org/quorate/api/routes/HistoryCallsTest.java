package org.quorate.api.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.access.Rights;
import org.quorate.api.FakeControl;
import org.quorate.api.callers.Call;
import org.quorate.api.callers.Caller;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.HttpRequest;
import org.quorate.api.http.Reply;
import org.quorate.daemon.journal.HistoryStore;
import org.quorate.history.HistoryEvent;
import org.quorate.history.RecordedStory;
import org.quorate.state.Access;
import org.quorate.state.Story;

class HistoryCallsTest {

    private final RecordedStory past = new RecordedStory();
    private final HistoryStore store;
    private final Routes routes;

    HistoryCallsTest(@TempDir Path data) {
        past.crash("gone");
        past.restart();
        store = HistoryStore.open(data.resolve("history"), () -> past.now);
        past.entries.forEach(entry -> store.record(entry, 0));
        var control = new FakeControl();
        control.history = store;
        routes = Routes.of(control, () -> past.now.plusSeconds(60));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private String get(String call, String query) throws InterruptedException {
        Reply reply;
        try {
            reply = routes
                    .answer(new Call(new Caller("ann", Rights.of(Access.Right.ADMIN)), HttpRequest.of("GET",
                            "/v1/history/" + call + "?" + query, new byte[0], "")));
        } catch (CallRefusal refusal) {
            reply = refusal.reply();
        }
        return reply.status() + " " + reply.body().line().replace("\"", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            status    | at=2026-01-01T12:00:00.450Z         | 200 | failing:true
            status    | at=2026-01-01T12:00:00.450Z         | 200 | dc:n2
            why       | at=2026-01-01T12:00:01Z&resource=db | 200 | db runs on n1
            cib       | at=2026-01-01T12:00:00Z             | 200 | version:0
            graph     | index=8                             | 200 | after:[2.1]
            changes   | ''                                  | 200 | objects:[db],content:true
            events    | node=n2&resource=db                 | 200 | events:[]
            events    | kind=failure                        | 200 | output:gone
            incidents | number=1                            | 200 | length:200ms
            status    | at=2025-01-01T00:00:00Z             | 404 | has no record
            status    | at=2027-01-01T00:00:00Z             | 404 | in the future
            version   | number=99                           | 404 | there is no version 99
            status    | ''                                  | 400 | needs either
            events    | since=noon                          | 400 | should be a time
            events    | kind=falure                         | 400 | did you mean
            incidents | number=-1                           | 400 | should be a number
            """)
    void answers(String call, String query, String status, String part) throws InterruptedException {
        assertThat(get(call, query)).startsWith(status).contains(part);
    }

    @Test
    void saysWhenThisNodeHadNoQuorum() throws InterruptedException {
        store.recordLocal(HistoryEvent.of(0, past.now.plusSeconds(5), HistoryEvent.Kind.QUORUM_LOST, "")
                .on(Story.n("n1")));

        assertThat(get("status", "at=" + past.now.plusSeconds(4))).doesNotContain("NO QUORUM");
        assertThat(get("status", "at=" + past.now.plusSeconds(6))).contains("n1 had NO QUORUM");
    }
}
