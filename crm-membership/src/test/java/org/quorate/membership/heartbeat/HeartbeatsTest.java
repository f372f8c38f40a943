package org.quorate.membership.heartbeat;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.quorate.membership.heartbeat.FakeHeartbeatPeer.CLUSTER;
import static org.quorate.membership.heartbeat.FakeHeartbeatPeer.KEY;
import static org.quorate.membership.heartbeat.FakeHeartbeatPeer.LIMIT;
import static org.quorate.membership.heartbeat.FakeHeartbeatPeer.N1;
import static org.quorate.membership.heartbeat.FakeHeartbeatPeer.N2;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.membership.HostPort;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Leadership;
import org.quorate.membership.Lineage;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;
import org.quorate.membership.Standings;
import org.quorate.membership.Timings;
import org.quorate.membership.VoterList;
import org.quorate.membership.keys.HeartbeatKeys;
import org.quorate.membership.lease.HeartbeatEvent;
import org.quorate.membership.lease.LogEnd;
import org.quorate.membership.lease.Message;
import org.quorate.membership.libc.BoottimeClock;

/** Runs a real heartbeat thread against a {@link FakeHeartbeatPeer}. */
class HeartbeatsTest {

    @TempDir
    Path folder;

    private final List<MembershipEvent> events = new CopyOnWriteArrayList<>();
    private Optional<Heartbeats> running = Optional.empty();
    private FakeHeartbeatPeer peer = new FakeHeartbeatPeer();

    /** A fake log that fails the test on any request to change the leader. */
    private record NoLog(Supplier<Leadership> known) implements LogControl {

        @Override
        public void stand(NodeName silentLeader, long term) {
            throw new AssertionError("nobody leads here");
        }

        @Override
        public void resign(String why) {
            throw new AssertionError("nobody leads here");
        }

        @Override
        public void handOver(NodeName to) {
            throw new AssertionError("nobody leads here");
        }

        @Override
        public void reconnect(NodeName node) {
            // There are no connections.
        }

        @Override
        public Leadership leadership() {
            return known.get();
        }

        @Override
        public LogEnd logEnd() {
            return LogEnd.EMPTY;
        }
    }

    @BeforeEach
    void start() throws IOException, LogStartFailed {
        running = Optional.of(startAt(peer.target));
    }

    private Heartbeats startAt(HostPort address) throws IOException, LogStartFailed {
        return startAt(address, Timings.DEFAULT, Leadership.NoLeader::new);
    }

    private Heartbeats startAt(HostPort address, Timings atSetUp, Supplier<Leadership> leadership)
            throws IOException, LogStartFailed {
        var peers = new TreeMap<NodeName, List<HostPort>>();
        peers.put(N1, List.of(address));
        peers.put(N2, List.of(FakeHeartbeatPeer.address(peer.channel)));
        return startAmong(peers, atSetUp, leadership);
    }

    private Heartbeats startAmong(SortedMap<NodeName, List<HostPort>> peers, Timings atSetUp,
            Supplier<Leadership> leadership) throws IOException, LogStartFailed {
        var known = new Standings(-1, new TreeMap<>(), 0, new TreeSet<>(peers.keySet()));
        return Heartbeats.start(new HeartbeatSettings(N1, CLUSTER, peers, HeartbeatKeys.shared(KEY), atSetUp),
                known,
                new Heartbeats.Ports(new BoottimeClock(), InstantSource.system(),
                        new NoLog(leadership), progress(), new Kinships(() -> Lineage.NONE, Optional::empty),
                        events::add));
    }

    private ReplicaProgress progress() {
        return ReplicaProgress.open(folder, 1, 7);
    }

    @AfterEach
    void stop() throws IOException {
        running.ifPresent(Heartbeats::close);
        peer.channel.close();
    }

    private List<String> notices() {
        return events.stream().filter(MembershipEvent.Notice.class::isInstance)
                .map(event -> ((MembershipEvent.Notice) event).text()).toList();
    }

    @Test
    void answersAPeerThatPassedTheChallenge() {
        peer.introduce();

        long before = peer.answers();
        peer.send(peer.renew());

        await().atMost(LIMIT).until(() -> peer.answers() > before);
    }

    /** The report may come long after the start, from a node that was down at the time. */
    @Test
    void aStaleLogIsReportedOnBothSides() {
        peer.introduce();
        assertThat(events).noneMatch(MembershipEvent.LogFailed.class::isInstance);
        var renew = new Message.Renew(new Incarnation(3), 1, 0, Message.Hearing.TWO_WAY);

        peer.send(peer.seal(peer.wire, new Frame.Core(renew, new ReplicaTrailer(1, 1, 8)), Instant.now()));

        await().atMost(LIMIT).until(() -> events.stream()
                .anyMatch(event -> event instanceof MembershipEvent.LogFailed(var why)
                        && why.contains("entries up to 8 of the log, and it has none after 7")));
        await().atMost(LIMIT).until(() -> {
            peer.readAll();
            return peer.received.stream()
                    .anyMatch(frame -> frame.content() instanceof Frame.Objection(var text)
                            && text.contains("type 'crm cluster replace n1' here"));
        });
    }

    /** Sleeping for the current D / 5 is not a pause, even if that exceeds the D of the set-up. */
    @Test
    void aSleepLongerThanTheInitialFailureDetectionDropsNoDatagrams() {
        var slow = Timings.from(Duration.ofSeconds(5));
        peer.introduce();
        inForce(slow);

        for (int i = 0; i < 4; i++) {
            await().pollDelay(Timings.DEFAULT.failureDetection().multipliedBy(8).dividedBy(5))
                    .until(() -> true);
            peer.send(peer.renew());
            long sentAt = peer.sequence();

            await().atMost(LIMIT).until(() -> {
                peer.readAll();
                return peer.answersTo(sentAt) > 0;
            });
        }
    }

    @Test
    void logPollingFollowsTheCurrentTimings()
            throws IOException, LogStartFailed {
        stop();
        peer = new FakeHeartbeatPeer();
        events.clear();
        var leadership = new AtomicReference<Leadership>(new Leadership.NoLeader());
        running = Optional.of(startAt(peer.target, Timings.from(Timings.LONGEST), leadership::get));
        inForce(Timings.from(Timings.SHORTEST));
        var follows = new Leadership.Follows(N2, 1);

        leadership.set(follows);

        await().atMost(LIMIT).until(() -> events.contains(new MembershipEvent.LeadershipChanged(follows)));
    }

    /** A cable that is plugged in again delivers all the repetitions that the peer's kernel has kept. */
    @Test
    void ofABacklogOfRenewalsOnlyTheNewestIsAnswered() throws IOException, LogStartFailed {
        stop();
        peer = new FakeHeartbeatPeer();
        var turn = new Semaphore(1);
        running = Optional.of(startAt(peer.target, Timings.from(Timings.LONGEST), () -> {
            turn.acquireUninterruptibly();
            turn.release();
            return new Leadership.NoLeader();
        }));
        peer.introduce();
        turn.acquireUninterruptibly();
        running.orElseThrow().wakeUp();
        await().atMost(LIMIT).until(turn::hasQueuedThreads);
        long before = peer.answers();

        for (int i = 0; i < 30; i++) {
            peer.send(peer.renew());
        }
        turn.release();

        await().atMost(LIMIT).until(() -> peer.answers() > before && peer.answersTo(peer.sequence()) > 0);
        assertThat(peer.answers()).isEqualTo(before + 1);
    }

    private void inForce(Timings timings) {
        var voters = VoterList.settled(0, new TreeSet<>(List.of(N1, N2)));
        running.orElseThrow().post(
                new HeartbeatEvent.StandingsApplied(new Standings(0, new TreeMap<>(), voters, timings)));
        await().atMost(LIMIT)
                .until(() -> running.orElseThrow().state().timings(Timings.DEFAULT).equals(timings));
    }

    @Test
    void doesNotAnswerAPeerBeforeItPassesTheChallenge() {
        for (int i = 0; i < 20; i++) {
            peer.send(peer.renew());
        }

        await().atMost(LIMIT).until(() -> {
            peer.readAll();
            return peer.received.stream().anyMatch(frame -> frame.content() instanceof Frame.Challenge);
        });
        assertThat(peer.answers()).isZero();
    }

    @Test
    void aReplayedDatagramIsRefusedAndReported() {
        peer.introduce();
        var recorded = peer.renew();
        peer.send(recorded);
        long sentAt = peer.sequence();
        for (int i = 0; i < 20; i++) {
            peer.send(peer.renew());
        }
        await().atMost(LIMIT).until(() -> {
            peer.readAll();
            return peer.received.stream()
                    .anyMatch(frame -> FakeHeartbeatPeer.answeredTo(frame, peer.sequence()));
        });

        long before = peer.answersTo(sentAt);
        peer.send(recorded);

        await().atMost(LIMIT).until(() -> notices().stream().anyMatch(line -> line.contains("replayed")));
        peer.readAll();
        assertThat(peer.answersTo(sentAt)).isEqualTo(before);
    }

    @Test
    void aWrongKeyIsReportedWithTheNodeItComesFrom() {
        var other = new Wire(HeartbeatKeys.shared("fedcba9876543210".getBytes(US_ASCII)), CLUSTER);

        peer.send(peer.seal(other, new Frame.Echo(1), Instant.now()));

        await().atMost(LIMIT).until(() -> notices().stream()
                .anyMatch(line -> line.contains("node n2") && line.contains("cluster key")));
    }

    @Test
    void anotherClusterIsIgnoredQuietly() {
        peer.introduce();
        var other = new Wire(HeartbeatKeys.shared("fedcba9876543210".getBytes(US_ASCII)), new UUID(5, 5));
        peer.send(peer.seal(other, new Frame.Echo(1), Instant.now()));

        long before = peer.answers();
        peer.send(peer.renew());

        await().atMost(LIMIT).until(() -> peer.answers() > before);
        assertThat(notices()).isEmpty();
    }

    @Test
    void clockSkewIsReported() {
        peer.introduce();

        var ask = new Message.SilenceAsk(1, new Owner(N2, Incarnation.NONE));

        await().atMost(LIMIT).until(() -> {
            peer.send(peer.seal(peer.wire, new Frame.Core(ask, ReplicaTrailer.NONE),
                    Instant.now().minusSeconds(5)));
            return notices().stream().anyMatch(line -> line.contains("clocks") && line.contains("n2")
                    && line.contains("this one is ahead"));
        });
    }

    @Test
    void aDuplicateNodeNameIsReportedOnBothSides() throws IOException {
        peer.introduce();
        try (var impostor = FakeHeartbeatPeer.open()) {
            peer.send(impostor, peer.renew());

            await().atMost(LIMIT)
                    .until(() -> notices().stream()
                            .anyMatch(line -> line.contains("two nodes with one name")));
            await().atMost(LIMIT).until(() -> impostor.receive(ByteBuffer.allocate(Wire.LONGEST)) != null);
            await().atMost(LIMIT).until(() -> {
                peer.readAll();
                return peer.received.stream().anyMatch(frame -> frame.content() instanceof Frame.Objection);
            });
        }
    }

    @Test
    void aPortInUseIsReported() {
        assertThatThrownBy(() -> startAt(peer.target)).isInstanceOf(LogStartFailed.class)
                .hasMessageContaining("heartbeat port is taken").hasMessageContaining(peer.target.toString());
    }

    @Test
    void aFailureOfTheHeartbeatThreadIsReported() throws IOException, LogStartFailed {
        stop();
        peer = new FakeHeartbeatPeer();
        events.clear();
        var broken = new NoLog(() -> {
            throw new IllegalStateException("broken on purpose");
        });
        var known = new Standings(-1, new TreeMap<>(), 0, new TreeSet<>(List.of(N1)));
        var peers = new TreeMap<NodeName, List<HostPort>>();
        peers.put(N1, List.of(peer.target));
        running = Optional.of(Heartbeats.start(
                new HeartbeatSettings(N1, CLUSTER, peers, HeartbeatKeys.shared(KEY), Timings.DEFAULT), known,
                new Heartbeats.Ports(new BoottimeClock(), InstantSource.system(), broken, progress(),
                        new Kinships(() -> Lineage.NONE, Optional::empty), events::add)));

        await().atMost(LIMIT)
                .until(() -> events.stream().anyMatch(MembershipEvent.LogFailed.class::isInstance));
    }

    /** The link on which a new peer is heard first may work only in that direction. */
    @Test
    void challengesAPeerOnEveryLink() throws IOException, LogStartFailed {
        running.ifPresent(Heartbeats::close);
        var second = new FakeHeartbeatPeer();
        try (var channel = second.channel) {
            var peers = new TreeMap<>(Map.of(N1, List.of(peer.target, second.target), N2,
                    List.of(FakeHeartbeatPeer.address(peer.channel), FakeHeartbeatPeer.address(channel))));
            running = Optional.of(startAmong(peers, Timings.DEFAULT, Leadership.NoLeader::new));

            await().atMost(LIMIT).until(() -> {
                peer.send(peer.renew());
                second.readAll();
                return second.received.stream().anyMatch(frame -> frame.content() instanceof Frame.Challenge);
            });
        }
    }
}
