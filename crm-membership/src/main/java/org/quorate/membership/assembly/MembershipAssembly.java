package org.quorate.membership.assembly;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.quorate.membership.AgreedLog;
import org.quorate.membership.AgreedState;
import org.quorate.membership.BootClock;
import org.quorate.membership.BootTag;
import org.quorate.membership.HostPort;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Lease;
import org.quorate.membership.Link;
import org.quorate.membership.LocalReplica;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.Membership;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.MembershipView;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;
import org.quorate.membership.Reach;
import org.quorate.membership.RemoteCommandHandler;
import org.quorate.membership.Standings;
import org.quorate.membership.TakeoverQuestion;
import org.quorate.membership.Vitals;
import org.quorate.membership.heartbeat.AddressBook;
import org.quorate.membership.heartbeat.HeartbeatSettings;
import org.quorate.membership.heartbeat.Heartbeats;
import org.quorate.membership.heartbeat.ReplicaProgress;
import org.quorate.membership.keys.HeartbeatKeys;
import org.quorate.membership.keys.KeyExchange;
import org.quorate.membership.keys.NodeKeys;
import org.quorate.membership.lease.HeartbeatEvent;
import org.quorate.membership.libc.BoottimeClock;
import org.quorate.membership.ratis.LogSettings;
import org.quorate.membership.ratis.RatisAgreedLog;
import org.quorate.membership.ratis.ReopeningLog;
import org.quorate.membership.ratis.StoredLog;
import org.quorate.membership.ratis.WarrantFile;
import org.quorate.membership.setup.Advice;
import org.quorate.membership.setup.ClusterKey;
import org.quorate.membership.setup.VoterMarker;

/** The production membership: connects the Ratis log with the heartbeats on sockets. */
public final class MembershipAssembly implements Membership {

    /** The longest wait at start-up for other voters to confirm this node's log. */
    private static final Duration CONFIRMATION_LIMIT = Duration.ofMillis(400);
    private static final Duration CONFIRMATION_POLL = Duration.ofMillis(2);

    private final BootClock clock;
    private final Bridge bridge;
    private final ReopeningLog log;
    private final Epochs epochs;
    private final Heartbeats heartbeats;
    /** The caller may miss events before its first standings, so a stale log is reported again then. */
    private final AtomicBoolean isListenedTo = new AtomicBoolean();

    private MembershipAssembly(BootClock clock, Bridge bridge, ReopeningLog log, Heartbeats heartbeats,
            Epochs epochs) {
        this.epochs = epochs;
        this.clock = clock;
        this.bridge = bridge;
        this.log = log;
        this.heartbeats = heartbeats;
    }

    /**
     * Joins the cluster's log and heartbeats. The state is restored from the newest snapshot before this
     * returns. Other threads apply later entries and deliver events, possibly before this returns. The caller
     * must therefore call {@link #standings} once on the result.
     */
    public static MembershipAssembly open(MembershipSettings settings, NodeKeys keys, AgreedState state,
            Consumer<MembershipEvent> listener) throws LogStartFailed {
        var listening = Listening.of(settings, new AddressBook());
        var logSettings = logSettings(settings, listening);
        var stored = StoredLog.check(logSettings);
        var marker = stored.marker();
        keys.check(marker.cluster());
        var key = keys.isSecure()
                ? HeartbeatKeys.of(keys)
                : HeartbeatKeys.shared(ClusterKey.read(settings.security(), marker.cluster().toString()));
        var progress = ReplicaProgress.open(settings.dataFolder(), marker.number(), stored.last());
        var clock = new BoottimeClock();
        var epochs = new Epochs(settings.self(), clock, atSetUp(settings),
                WarrantFile.read(settings.dataFolder()), progress);
        var bridge = new Bridge(settings.timings(), clock, epochs);
        var heartbeats = startHeartbeats(settings, heartbeatSettings(settings, listening, marker, key),
                new Heartbeats.Ports(clock, InstantSource.system(), bridge, progress, epochs.kinships(),
                        listener));
        bridge.connectHeartbeats(heartbeats);
        long until = System.nanoTime() + CONFIRMATION_LIMIT.toNanos();
        try {
            var log = ReopeningLog.start(logSettings, stored, state, keys, bridge);
            epochs.connect(log);
            var rival = epochs.listenForRival();
            if (rival.isPresent()) {
                log.close();
                throw new LogStartFailed(Advice.rival(rival.get()), settings.dataFolder().toString(),
                        Advice.ONE_OF_TWO);
            }
            log.open().ifPresent(RatisAgreedLog::awaitReplay);
            awaitConfirmation(heartbeats, progress, until);
            // A sole voter may still run what an earlier daemon has started, so it must get to stop that.
            if (progress.staleReason().isPresent() && !epochs.kinships().isAlone()) {
                log.close();
                throw new LogStartFailed(progress.staleReason().get(), settings.dataFolder().toString(),
                        Advice.RETURN);
            }
            if (heartbeats.rejection().isPresent()) {
                log.close();
                throw new LogStartFailed(heartbeats.rejection().get(), settings.dataFolder().toString(),
                        Advice.DUPLICATE_NAME);
            }
            bridge.connect(log, heartbeats);
            return new MembershipAssembly(clock, bridge, log, heartbeats, epochs);
        } catch (LogStartFailed e) {
            heartbeats.close();
            throw e;
        }
    }

    /** Checks what {@link #open} needs besides the log and the ports, which a running daemon holds. */
    public static void check(MembershipSettings settings) throws LogStartFailed {
        var marker = StoredLog.ownMarker(logSettings(settings, Listening.of(settings, new AddressBook())));
        settings.keys(marker.cluster().toString()).check(marker.cluster());
    }

    /**
     * Waits for other voters to report the applied index that they remember for this node. Usually they
     * already have.
     */
    private static void awaitConfirmation(Heartbeats heartbeats, ReplicaProgress progress, long until) {
        while (!heartbeats.isLogConfirmed() && progress.staleReason().isEmpty()
                && heartbeats.rejection().isEmpty() && System.nanoTime() - until < 0) {
            LockSupport.parkNanos(CONFIRMATION_POLL.toNanos());
        }
    }

    /** Heartbeats start before the log, because a leader that gets no heartbeats from its voters resigns. */
    private static Heartbeats startHeartbeats(MembershipSettings settings, HeartbeatSettings heartbeats,
            Heartbeats.Ports ports) throws LogStartFailed {
        try {
            return Heartbeats.start(heartbeats, atSetUp(settings), ports);
        } catch (IOException e) {
            throw new LogStartFailed("the heartbeats cannot be started", settings.own().links().toString(),
                    String.valueOf(e.getMessage()));
        }
    }

    /** The local addresses that the log and each heartbeat link bind to. */
    private record Listening(HostPort log, List<HostPort> links) {

        static Listening of(MembershipSettings settings, AddressBook addresses) {
            boolean isVersion6 = settings.peers().values().stream()
                    .anyMatch(peer -> peer.raft().host().indexOf(':') >= 0);
            var own = settings.own();
            return new Listening(addresses.listen(own.raft(), isVersion6),
                    own.links().stream().map(link -> addresses.listen(link, isVersion6)).toList());
        }
    }

    private static LogSettings logSettings(MembershipSettings settings, Listening listening) {
        var peers = new TreeMap<NodeName, HostPort>();
        settings.peers().forEach((node, peer) -> peers.put(node, peer.raft()));
        return new LogSettings(settings.self(), peers, listening.log(), settings.dataFolder(),
                settings.timings());
    }

    private static HeartbeatSettings heartbeatSettings(MembershipSettings settings, Listening listening,
            VoterMarker marker, HeartbeatKeys key) {
        var peers = new TreeMap<NodeName, List<HostPort>>();
        settings.peers().forEach((node, peer) -> peers.put(node, peer.links()));
        return new HeartbeatSettings(settings.self(), marker.cluster(), peers, listening.links(), key,
                settings.timings(), BootTag.of(BootId.read()));
    }

    /** The standings before the first log entry: the configured voters, and no members. */
    private static Standings atSetUp(MembershipSettings settings) {
        return new Standings(-1, new TreeMap<>(), 0, new TreeSet<>(settings.peers().keySet()));
    }

    /** The highest applied index that a node's replica has reported, or -1. */
    long remembers(NodeName node, int number) {
        return heartbeats.remembered(node, number);
    }

    @Override
    public AgreedLog log() {
        return log;
    }

    public KeyExchange exchange() {
        return log.exchange();
    }

    @Override
    public LocalReplica replica() {
        return epochs;
    }

    /** See {@link ReopeningLog#recoversFrom}. */
    public boolean recoversFrom(Throwable failure) {
        return log.recoversFrom(failure);
    }

    @Override
    public void incarnation(Incarnation mine) {
        heartbeats.post(new HeartbeatEvent.IncarnationTaken(mine));
    }

    @Override
    public void standings(Standings standings) {
        epochs.follow(standings);
        heartbeats.post(new HeartbeatEvent.StandingsApplied(standings));
        if (!isListenedTo.getAndSet(true)) {
            epochs.staleReason().ifPresent(
                    why -> heartbeats.tellLater(new MembershipEvent.LogFailed(why + ". " + Advice.RETURN)));
        }
    }

    /** The other nodes that have found their own log stale, and what they said of it. Thread-safe. */
    public SortedMap<NodeName, String> stalePeers() {
        return epochs.kinships().stalePeers().all();
    }

    @Override
    public void heartbeatPeers(SortedMap<NodeName, List<HostPort>> peers) {
        heartbeats.setPeers(peers);
    }

    @Override
    public long votersSettled() {
        return heartbeats.state().votersSettled(clock.nanos());
    }

    @Override
    public SortedSet<NodeName> votersAnswering() {
        return heartbeats.state().votersAnswering(clock.nanos());
    }

    @Override
    public boolean hasApplied(NodeName node, long index) {
        return heartbeats.hasApplied(node, index);
    }

    @Override
    public void watch(Collection<Owner> members) {
        heartbeats.post(new HeartbeatEvent.Watch(new TreeSet<>(members)));
    }

    @Override
    public void ask(TakeoverQuestion question) {
        heartbeats.post(new HeartbeatEvent.Asked(question));
    }

    @Override
    public void withdraw(long questionId) {
        heartbeats.post(new HeartbeatEvent.Withdrawn(questionId));
    }

    @Override
    public void handOver(NodeName to) {
        heartbeats.post(new HeartbeatEvent.HandOverAsked(to));
    }

    @Override
    public Lease lease() {
        return () -> heartbeats.state().leaseUntil();
    }

    /** When this voter may last have given that node a lease. */
    public long grantedAt(NodeName node) {
        return heartbeats.state().grantedAt(node, clock.nanos());
    }

    /** The incarnation for which this node asks for a lease. */
    public Incarnation leaseHolder() {
        return heartbeats.state().leaseHolder();
    }

    @Override
    public MembershipView view() {
        return heartbeats.view()
                .waitedAtLeast(log.open().map(RatisAgreedLog::longestWait).orElse(Duration.ZERO));
    }

    public void handleRemoteCommandsWith(RemoteCommandHandler handler) {
        bridge.handleRemoteCommandsWith(handler);
    }

    /** Sends a remote command to another voter. The caller must cancel a reply that does not come. */
    public CompletableFuture<byte[]> give(NodeName node, byte[] command) {
        return log.open().flatMap(replica -> replica.give(node, command))
                .orElseGet(() -> CompletableFuture.failedFuture(new IOException("there is no connection")));
    }

    public Reach reach() {
        var links = new ArrayList<Link>();
        heartbeats.links().peers().forEach(peer -> links.addAll(heartbeats.links().to(peer)));
        log.open().ifPresent(replica -> links.replaceAll(replica::tested));
        return heartbeats.reach(links);
    }

    @Override
    public Vitals vitals() {
        return heartbeats.vitals();
    }

    @Override
    public BootClock clock() {
        return clock;
    }

    @Override
    public void close() {
        log.open().ifPresent(RatisAgreedLog::handOver);
        stop();
    }

    /**
     * Stops without notifying other nodes, like a crash. The log closes first: until then it answers votes
     * and may even be elected, which is useless for a node without heartbeats.
     */
    void stop() {
        bridge.close();
        log.close();
        heartbeats.close();
    }

    /** Drops this node's heartbeats, in and out, for that long. */
    public void mute(Duration length) {
        heartbeats.mute(length);
    }
}
