package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.membership.FreePorts;
import org.quorate.membership.HostPort;
import org.quorate.membership.KnownLinks;
import org.quorate.membership.Link;
import org.quorate.membership.Link.Passage;
import org.quorate.membership.NodeName;
import org.quorate.membership.RemoteCommandHandler;
import org.quorate.membership.grpc.GrpcServer;

/** A peer with two links on loopback. It answers each call with the number of the link. */
class PeerRoutesTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final List<String> HOSTS = List.of("127.0.0.1", "127.0.0.2");

    private final HostPort first = FreePorts.next();
    private final List<GrpcServer> servers = new ArrayList<>();
    private final Set<Integer> unheard = ConcurrentHashMap.newKeySet();
    private final Map<Integer, Integer> longestAnswered = new ConcurrentHashMap<>();
    private final PeerRoutes routes = new PeerRoutes(first,
            new PeerTransport.Endpoint(first, KnownLinks.NONE, RemoteCommandHandler.NOBODY,
                    Optional.empty(), _ -> _ -> Optional.empty()),
            () -> List.of(link(0), link(1)));

    private Link link(int number) {
        var address = new HostPort(HOSTS.get(number), first.port());
        return new Link(new NodeName("n2"), number, address, address,
                unheard.contains(number) ? Passage.FAILS : Passage.PASSES, Passage.UNKNOWN);
    }

    private void listen(int... links) throws IOException {
        for (int number : links) {
            servers.add(GrpcServer.listen(link(number).to(), Optional.empty(), _ -> (path, request) -> {
                return request.length > longestAnswered.getOrDefault(number, Integer.MAX_VALUE)
                        ? new CompletableFuture<>()
                        : CompletableFuture.completedFuture(new byte[]{(byte) number});
            }));
        }
    }

    @AfterEach
    void close() throws IOException {
        routes.close();
        for (var server : servers) {
            server.close();
        }
    }

    @Test
    void callsLeaveALinkWhoseHeartbeatsFailAndReturnToIt() throws IOException {
        listen(0, 1);
        tickUntil(Passage.PASSES, Passage.PASSES);
        awaitUseOf(0);
        longestAnswered.put(0, 0);
        var waiting = routes.call(RaftMethod.APPEND, new byte[1]);

        unheard.add(0);

        awaitUseOf(1);
        assertThat(waiting).isCompletedExceptionally();
        unheard.clear();
        longestAnswered.clear();
        await().atMost(LIMIT).ignoreExceptions().until(() -> {
            routes.tick();
            return linkInUse() == 0;
        });
    }

    @Test
    void aClosedPortIsGoneAroundAndTriedAgain() throws IOException {
        listen(1);
        tickUntil(Passage.FAILS, Passage.PASSES);
        awaitUseOf(1);

        listen(0);

        tickUntil(Passage.PASSES, Passage.PASSES);
        awaitUseOf(0);
    }

    @Test
    void aPathThatPassesOnlySmallRequestsHasFailed() throws IOException {
        longestAnswered.put(0, 1400);
        listen(0, 1);

        tickUntil(Passage.FAILS, Passage.PASSES);

        awaitUseOf(1);
    }

    @ParameterizedTest
    @CsvSource({"APPEND, 1, true", "APPEND, 65536, false", "SNAPSHOT, 1, false"})
    void aSilentConnectionIsReplacedUnlessABulkyRequestIsOpen(RaftMethod method, int bytes, boolean isEnded)
            throws IOException {
        longestAnswered.put(0, 0);
        listen(0);
        awaitUseOf(0);
        var waiting = routes.call(method, new byte[bytes]);

        tick(TestedConnection.FAILED_TICKS);
        assertThat(waiting).isNotDone();
        tick(1);

        assertThat(waiting.isDone()).isEqualTo(isEnded);
    }

    @Test
    void theLogOfAPeerThatIsNotHeardIsUnknown() {
        tickUntil(Passage.FAILS, Passage.FAILS);
        unheard.addAll(List.of(0, 1));

        tick(1);

        assertThat(passages()).containsOnly(Passage.UNKNOWN);
    }

    private void tick(int times) {
        for (int tick = 0; tick < times; tick++) {
            routes.tick();
        }
    }

    private List<Passage> passages() {
        return List.of(routes.passage(0), routes.passage(1));
    }

    private void tickUntil(Passage... expected) {
        await().atMost(LIMIT).untilAsserted(() -> {
            routes.tick();
            assertThat(passages()).containsExactly(expected);
        });
    }

    private int linkInUse() {
        return routes.call(RaftMethod.APPEND, new byte[0]).join()[0];
    }

    private void awaitUseOf(int link) {
        await().atMost(LIMIT).ignoreExceptions().until(() -> linkInUse() == link);
    }
}
