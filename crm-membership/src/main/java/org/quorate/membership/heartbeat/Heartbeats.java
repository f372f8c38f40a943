package org.quorate.membership.heartbeat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.quorate.membership.BootClock;
import org.quorate.membership.HostPort;
import org.quorate.membership.Link;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.MembershipView;
import org.quorate.membership.NodeName;
import org.quorate.membership.Reach;
import org.quorate.membership.Standings;
import org.quorate.membership.Timings;
import org.quorate.membership.Vitals;
import org.quorate.membership.lease.HeartbeatCore;
import org.quorate.membership.lease.HeartbeatEffect;
import org.quorate.membership.lease.HeartbeatEvent;
import org.quorate.membership.lease.HeartbeatState;
import org.quorate.membership.lease.Message;
import org.quorate.membership.priority.RealTime;
import org.quorate.membership.setup.Advice;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The heartbeat thread. It waits for datagrams and timers, steps the core and performs its effects. It
 * delivers all membership events. After a pause longer than D it drops the datagrams received meanwhile,
 * because they are stale.
 */
public final class Heartbeats implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Heartbeats.class);
    private static final long CLOSE_LIMIT_MS = 1000;
    /** After this many datagrams in a period the thread pauses, so that a flood cannot take a processor. */
    private static final int BURST = 16;

    private final HeartbeatSettings settings;
    private final BootClock clock;
    private final LogControl log;
    private final Consumer<MembershipEvent> listener;
    private final HeartbeatCore core;
    private final ReplicaProgress progress;
    private final SecureTransport transport;
    private final LinkSockets links;
    private final LinkBook book;
    private final PeerResolver resolver;
    private final Mailbox mailbox = new Mailbox();
    private final Arrivals arrivals = new Arrivals();
    private final VitalsRecorder recorder;
    private final Absences absences;
    private final Queue<MembershipEvent> pendingEvents = new ConcurrentLinkedQueue<>();
    /** How long the thread sleeps after a {@link #BURST}. */
    private final long pauseNanos;
    /** Whether the others look this node up, and so may not have its newest address yet. */
    private final boolean hasName;
    private final Thread thread;
    private volatile HeartbeatState state;
    private volatile boolean closing;
    private volatile boolean logChanged = true;
    /** Why the cluster rejects this node; empty if it does not. */
    private volatile String rejection = "";
    private volatile Optional<String> logFault = Optional.empty();
    private long wakeAt;
    private long polledAt;
    private long ranAt;
    /** The datagrams that were read since the last pause or Renew. */
    private int received;

    private Heartbeats(HeartbeatSettings settings, Standings known, Ports ports, LinkSockets links) {
        this.settings = settings;
        this.clock = ports.clock();
        this.log = ports.log();
        this.listener = ports.listener();
        this.links = links;
        this.book = new LinkBook(settings, clock, this::timings);
        this.hasName = PeerResolver.hasName(settings.own());
        this.resolver = new PeerResolver(links::wakeUp);
        this.progress = ports.progress();
        this.core = new HeartbeatCore(settings.self(), settings.timings());
        this.transport = new SecureTransport(settings, links, ports, new SecureRandom());
        this.wakeAt = clock.nanos();
        this.polledAt = wakeAt;
        this.recorder = new VitalsRecorder(wakeAt);
        this.absences = new Absences(wakeAt);
        this.pauseNanos = settings.timings().heartbeatPeriod().toNanos() / 50;
        this.state = HeartbeatState.begin(known, wakeAt);
        this.thread = Thread.ofPlatform().name("heartbeat").daemon().unstarted(this::run);
    }

    /** The dependencies of the heartbeat thread. */
    public record Ports(BootClock clock, InstantSource wallClock, LogControl log, ReplicaProgress progress,
            Kinships kinships, Consumer<MembershipEvent> listener) {}

    /** Binds the links and starts the thread. */
    public static Heartbeats start(HeartbeatSettings settings, Standings known, Ports ports)
            throws IOException, LogStartFailed {
        var heartbeats = new Heartbeats(settings, known, ports, LinkSockets.open(settings.listen()));
        var places = heartbeats.resolver.cached(settings.peers());
        heartbeats.takePeers(places);
        heartbeats.thread.start();
        if (PeerResolver.haveNames(settings.peers())) {
            heartbeats.setPeers(settings.peers());
        }
        return heartbeats;
    }

    /** Changes the peers. May be called from any thread and does not block. */
    public void setPeers(SortedMap<NodeName, List<HostPort>> peers) {
        resolver.resolve(peers);
    }

    private void takePeers(SortedMap<NodeName, List<InetSocketAddress>> places) {
        transport.setPeers(places);
        book.setPeers(places);
    }

    public LinkBook links() {
        return book;
    }

    /** What the nodes have said of themselves, beside these tested links. Thread-safe. */
    public Reach reach(List<Link> tested) {
        var applied = progress.applied();
        applied.put(settings.self(), state.appliedIndex());
        return new Reach(tested, applied, progress.incarnations());
    }

    /** Queues an event, from any thread. If the queue is full, a notice reports the dropped event. */
    public void post(HeartbeatEvent event) {
        if (!mailbox.offer(event)) {
            tellLater(new MembershipEvent.Notice(
                    "too many questions wait for the heartbeat thread; one was dropped"));
        }
        boolean canWait = event instanceof HeartbeatEvent.LogApplied;
        if (!canWait) {
            links.wakeUp();
        }
    }

    /** Queues an event for the listener. Thread-safe. */
    public void tellLater(MembershipEvent event) {
        pendingEvents.add(event);
        links.wakeUp();
    }

    /** Makes the heartbeat thread poll the log now. Thread-safe. */
    public void wakeUp() {
        logChanged = true;
        links.wakeUp();
    }

    /** The state after the latest step. Thread-safe. */
    public HeartbeatState state() {
        return state;
    }

    /** What this node hears, and how long its log has not advanced. Thread-safe. */
    public MembershipView view() {
        var latest = state;
        long now = clock.nanos();
        return latest.view(now).waitedAtLeast(latest.logWaited(settings.self(), now)).withLogFault(logFault);
    }

    /** Sets {@link MembershipView#logFault}. Thread-safe. */
    public void logFault(Optional<String> fault) {
        logFault = fault;
        wakeUp();
    }

    /** The timing statistics of the heartbeat thread. Thread-safe. */
    public Vitals vitals() {
        return recorder.vitals(timings().lease(), clock.nanos());
    }

    /** Runs the heartbeat loop. A failure is reported, because the node has no lease without this thread. */
    private void run() {
        var given = RealTime.askForThisThread(RealTime.Level.HEARTBEATS);
        recorder.runsWith(given);
        LOG.info("heartbeats priority={} pauses={}", given, RealTime.askForVirtualMachine());
        ranAt = clock.nanos();
        try (links) {
            loopUntilClosed();
        } catch (RuntimeException e) {
            LOG.error("the heartbeat thread failed", e);
            listener.accept(new MembershipEvent.LogFailed("the heartbeat thread failed: " + e));
        }
    }

    /** The JVM would interpret this loop for hours, so its body is a method. */
    private void loopUntilClosed() {
        while (!closing) {
            awaitAndRun();
        }
    }

    private void awaitAndRun() {
        if (received >= BURST) {
            received = 0;
            links.gather(pauseNanos);
        } else {
            links.await(wakeAt - ranAt);
        }
        long now = clock.nanos();
        recorder.woke(wakeAt, now);
        if (now - ranAt > timings().failureDetection().toNanos()) {
            afterPause(now - ranAt);
        }
        long renewedAt = state.renewedAt();
        runOnce(now);
        ranAt = clock.nanos();
        if (state.renewedAt() != renewedAt) {
            received = 0;
        }
    }

    /** The current timings. */
    private Timings timings() {
        return state.timings(settings.timings());
    }

    /** Drops the datagrams received during a pause: they may be as old as the pause. */
    private void afterPause(long pauseNanos) {
        step(new HeartbeatEvent.Tick());
        links.receive((_, _, _) -> {});
        transport.paused(pauseNanos, clock.nanos());
    }

    private void runOnce(long now) {
        if (logChanged || now - polledAt >= timings().heartbeatPeriod().toNanos()) {
            logChanged = false;
            polledAt = now;
            pollLog();
        }
        resolver.take().ifPresent(this::takePeers);
        mailbox.drain().forEach(this::step);
        for (var event = pendingEvents.poll(); event != null; event = pendingEvents.poll()) {
            listener.accept(event);
        }
        links.receive(this::receive);
        for (var each : arrivals.drain()) {
            step(new HeartbeatEvent.Received(each.from(), each.message()), each.link(), clock.nanos());
        }
        if (clock.nanos() >= wakeAt) {
            step(new HeartbeatEvent.Tick());
        }
        progress.saveIfDue(now);
        checkDuplicateName();
    }

    /** Withdraws this node if it uses another node's name, so that the two do not both vote under it. */
    private void checkDuplicateName() {
        if (!rejection.isEmpty() || transport.duplicateNames().isAccepted()) {
            return;
        }
        var patience = hasName
                ? PeerResolver.LOOK_UP_AGAIN.multipliedBy(3)
                : timings().heartbeatPeriod().multipliedBy(3);
        transport.duplicateNames().rejection(others -> state.isMajority(settings.self(), others), patience,
                clock.nanos()).ifPresent(why -> {
                    rejection = "the other nodes refuse this one: " + why;
                    listener.accept(new MembershipEvent.LogFailed(rejection + ". " + Advice.DUPLICATE_NAME));
                });
    }

    /** Drops all heartbeats for that long, for a drill. Thread-safe. */
    public void mute(Duration length) {
        links.mute(length);
        recorder.muted();
    }

    /** Why the other nodes reject this one permanently, if they do. Thread-safe. */
    public Optional<String> rejection() {
        return Optional.of(rejection).filter(why -> !why.isEmpty());
    }

    /** Whether a second process currently uses that node's name. Thread-safe. */
    public boolean isClaimedTwice(NodeName node) {
        return transport.duplicateNames().isClaimedTwice(node, timings().failureDetection(), clock.nanos());
    }

    /**
     * Polls the log. Runs when the log signals a change, and once per period because some changes are not
     * signalled.
     */
    private void pollLog() {
        var end = log.logEnd();
        if (!end.equals(state.logEnd())) {
            step(new HeartbeatEvent.LogGrew(end));
        }
        var leadership = log.leadership();
        if (!leadership.equals(state.leadership())) {
            step(new HeartbeatEvent.LeadershipKnown(leadership));
            recorder.led(leadership);
            listener.accept(new MembershipEvent.LeadershipChanged(leadership));
        }
    }

    private void receive(int link, InetSocketAddress source, ByteBuffer datagram) {
        received++;
        long now = clock.nanos();
        transport.open(link, source, datagram, now).ifPresent(verified -> {
            recorder.heard(verified.from(), verified.message(), now);
            book.heard(verified.from(), verified.message(), link, now);
            if (absences.endedBy(verified.from(), timings().lease(), now)) {
                Thread.ofVirtual().start(() -> log.reconnect(verified.from()));
            }
            progress.heard(verified.from(), verified.message(), verified.trailer())
                    .ifPresent(this::reportStaleLog);
            arrivals.add(verified.from(), link, verified.message());
        });
    }

    /** This node's log has lost entries, so it must not vote. Tells the other nodes how to replace it. */
    private void reportStaleLog(String why) {
        transport.broadcastObjection("this node is refused: " + why + "; type 'crm cluster replace "
                + settings.self() + "' here");
        listener.accept(new MembershipEvent.LogFailed(why + ". " + Advice.RETURN));
    }

    /**
     * Whether this node may vote in an election: a majority of voters, including this one, has reported what
     * it remembers of this node's log. May be called from any thread.
     */
    public boolean isLogConfirmed() {
        return state.isMajority(settings.self(), progress.confirmedBy());
    }

    /** The highest applied index that a node's replica has reported, or -1. Thread-safe. */
    public long remembered(NodeName node, int number) {
        return progress.of(node, number);
    }

    /** Whether a node has reported that it has applied the log up to this index. Thread-safe. */
    public boolean hasApplied(NodeName node, long index) {
        return progress.hasApplied(node, index);
    }

    private void step(HeartbeatEvent event) {
        step(event, SecureTransport.EVERY_LINK, clock.nanos());
    }

    private void step(HeartbeatEvent event, int link, long now) {
        var step = core.step(state, event, now);
        state = step.state();
        if (event instanceof HeartbeatEvent.StandingsApplied(var standings)) {
            transport.follow(standings, timings());
        }
        wakeAt = step.wakeAt();
        for (var effect : step.effects()) {
            perform(effect, link);
        }
    }

    private void perform(HeartbeatEffect effect, int link) {
        switch (effect) {
            case HeartbeatEffect.Send(var to, var message) ->
                transport.send(to, message,
                        message instanceof Message.Reply ? link : SecureTransport.EVERY_LINK);
            case HeartbeatEffect.Tell(var event) -> {
                recorder.told(event, timings(), clock.nanos());
                listener.accept(event);
            }
            case HeartbeatEffect.StandForElection(var leader, var term) ->
                Thread.ofVirtual().start(() -> log.stand(leader, term));
            case HeartbeatEffect.Resign(var why) -> {
                // Without a majority no log advances. The lease's end tells of that, unless it was planned.
                LOG.atLevel(state.leaseUntil() > clock.nanos() ? Level.WARN : Level.INFO)
                        .log("this node resigns as leader: {}", why);
                Thread.ofVirtual().start(() -> log.resign(why));
            }
            case HeartbeatEffect.HandOver(var to, var why) -> {
                LOG.info("leadership goes to node={}: {}", to, why);
                Thread.ofVirtual().start(() -> log.handOver(to));
            }
        }
    }

    @Override
    public void close() {
        closing = true;
        resolver.close();
        links.wakeUp();
        try {
            thread.join(CLOSE_LIMIT_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        progress.write();
    }
}
