package org.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.api.http.TcpPort;
import org.quorate.membership.HostPort;
import org.quorate.model.Extras;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Activity;
import org.quorate.state.Command;
import org.quorate.state.Story;

class RoleServerTest {

    private final FakeControl control = new FakeControl();

    @AutoClose
    private final HttpClient client = HttpClient.newHttpClient();

    @AutoClose
    private final TcpPort server = RoleServer.start(new HostPort("127.0.0.1", 0), control);

    RoleServerTest() throws IOException {}

    @BeforeEach
    void configure() {
        var edits = Stream.of(Story.primitive("web"), Story.primitive("db"),
                new Resource.Clone(new ResourceId("ms"), new ResourceId("db"), Resource.Clone.Form.MS,
                        List.of(), List.of(), Extras.NONE),
                Story.primitive("shard"), new Resource.Clone(new ResourceId("shards"),
                        new ResourceId("shard"), Resource.Clone.Form.CLONE, List.of(),
                        List.of(NvSet.of(Map.of("globally-unique", "true", "promotable", "true", "clone-max",
                                "2"))),
                        Extras.NONE))
                .<ConfigurationEdit>map(ConfigurationEdit.PutResource::new).toList();
        control.submit(new Command.EditConfiguration("set up", Story.NOON, Story.ORIGIN, "", -1, edits),
                Duration.ofSeconds(1));
    }

    private int ask(String method, String path) throws IOException, InterruptedException {
        var request = java.net.http.HttpRequest
                .newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
                .method(method, BodyPublishers.noBody()).build();
        return client.send(request, BodyHandlers.ofString()).statusCode();
    }

    private int ask(String path) throws IOException, InterruptedException {
        return ask("GET", path);
    }

    @Test
    void answersYesOnlyWhereTheResourceRuns() throws IOException, InterruptedException {
        assertThat(ask("/role/web")).isEqualTo(503);

        control.runs("web", FakeControl.N2, new Activity.Active(Role.STARTED));
        assertThat(ask("/role/web")).isEqualTo(503);

        control.runs("web", FakeControl.N1, new Activity.Active(Role.STARTED));
        assertThat(List.of(ask("/role/web"), ask("HEAD", "/role/web"), ask("OPTIONS", "/role/web")))
                .containsOnly(200);

        control.runs("web", FakeControl.N1, new Activity.Failing(Role.STARTED, "monitor_10000"));
        assertThat(ask("/role/web")).isEqualTo(503);
    }

    @Test
    void onlyThePromotedInstanceOfACloneServes() throws IOException, InterruptedException {
        control.runs("db", FakeControl.N1, new Activity.Active(Role.UNPROMOTED));
        assertThat(ask("/role/ms")).isEqualTo(503);
        assertThat(ask("/role/ms/unpromoted")).isEqualTo(200);

        control.runs("db", FakeControl.N1, new Activity.Active(Role.PROMOTED));
        assertThat(ask("/role/ms")).isEqualTo(200);
        assertThat(ask("/role/ms/unpromoted")).isEqualTo(503);
    }

    @Test
    void oneInstanceOfAUniqueCloneIsEnough() throws IOException, InterruptedException {
        control.runs("shard:1", FakeControl.N1, new Activity.Active(Role.UNPROMOTED));
        assertThat(ask("/role/shards/unpromoted")).isEqualTo(200);
        assertThat(ask("/role/shards")).isEqualTo(503);

        control.runs("shard:1", FakeControl.N1, new Activity.Active(Role.PROMOTED));
        assertThat(ask("/role/shards/unpromoted")).isEqualTo(503);
        assertThat(ask("/role/shards")).isEqualTo(200);
    }

    @Test
    void withoutALeaseNothingServes() throws IOException, InterruptedException {
        control.runs("web", FakeControl.N1, new Activity.Active(Role.STARTED));

        control.loseQuorum();

        assertThat(ask("/role/web")).isEqualTo(503);
    }

    @Test
    void otherRequestsAreRefused() throws IOException, InterruptedException {
        assertThat(ask("/role/none")).isEqualTo(404);
        assertThat(ask("/v1/status")).isEqualTo(404);
        assertThat(ask("/")).isEqualTo(404);
        assertThat(ask("POST", "/role/web")).isEqualTo(405);
    }

    @Test
    void halfSentRequestsKeepNoCheckOut() throws IOException, InterruptedException {
        var sockets = new ArrayList<Socket>();
        try {
            while (sockets.size() < 700) {
                sockets.add(new Socket(InetAddress.getLoopbackAddress(), server.port()));
                sockets.getLast().getOutputStream().write('G');
            }

            assertThat(ask("/role/web")).isEqualTo(503);
        } finally {
            for (var socket : sockets) {
                socket.close();
            }
        }
    }
}
