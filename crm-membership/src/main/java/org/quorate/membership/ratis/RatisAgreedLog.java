package org.quorate.membership.ratis;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.quorate.membership.AgreedLog;
import org.quorate.membership.Leadership;
import org.quorate.membership.Link;
import org.quorate.membership.LogPeer;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.NodeName;
import org.quorate.membership.Submission;
import org.quorate.membership.heartbeat.LogControl;
import org.quorate.membership.lease.LogEnd;
import org.quorate.membership.setup.VoterMarker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The agreed log on Apache Ratis. docs/design/ratis.md explains which parts of Ratis are avoided. */
public final class RatisAgreedLog implements LogControl {

    private static final Logger LOG = LoggerFactory.getLogger(RatisAgreedLog.class);
    static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration TOKEN_LIMIT = Duration.ofSeconds(10);
    static final Duration CLOSE_LIMIT = Duration.ofSeconds(30);

    private final VoterMarker marker;
    private final RaftGroupId group;
    private final RaftServer server;
    private final RaftServer.Division division;
    private final LogEndReader end;
    private final RatisStateMachine machine;
    private final Submitter submitter;
    private final RaftPeers peers;
    private final PeerConnections connections;
    private final LeaderChanges leaderChanges;
    private final AtomicLong adminCalls = new AtomicLong(1);
    private final Started started;
    private final Thread closer = Thread.ofPlatform().name("log-close").daemon().unstarted(this::closeServer);
    private volatile boolean closing;

    private RatisAgreedLog(VoterMarker marker, RaftServer server, ClientId client,
            Started started) throws IOException {
        this.marker = marker;
        this.server = server;
        this.machine = started.machine();
        this.started = started;
        this.group = RaftGroupId.valueOf(marker.cluster());
        this.division = server.getDivision(group);
        this.end = new LogEndReader(division.getRaftLog());
        this.peers = new RaftPeers(marker, server, division, client, adminCalls::getAndIncrement);
        this.leaderChanges = new LeaderChanges(marker, server, peers, client,
                adminCalls::getAndIncrement);
        this.submitter = new Submitter(server, machine, client, group);
        this.connections = PeerConnections.of(server);
        machine.setPeerCheck(peers::hasSelf);
    }

    private record Started(RatisStateMachine machine, LogListener listener, long lifeToken,
            RivalElection rival, TermWrites terms) {}

    /** Where an opening of the replica takes up the state, and whom it tells if it breaks down. */
    record Opening(Resumption from, Consumer<Breakdown> broken) {}

    /** Starts this node's replica from its data folder. It never replaces a missing log with an empty one. */
    static RatisAgreedLog start(LogSettings settings, StoredLog stored, SignedState state,
            LogListener listener, Opening opening) throws LogStartFailed {
        var marker = stored.marker();
        StoredLog.checkPort(settings, listener.links());
        var peerAddresses = new PeerAddresses(settings.peers());
        var tls = PeerTls.of(state.keys(), new PeerTls.Calls(peerAddresses, listener::notice));
        var limits = new PeerLimits(state);
        var warrant = WarrantFile.read(settings.dataFolder());
        var isAlone = new AtomicReference<BooleanSupplier>(warrant::isPresent);
        var rival = new RivalElection();
        var filter = new RequestFilter(marker.peerId(), new VoteGuard(listener, settings.timings(), rival),
                peer -> isAlone.get().getAsBoolean()
                        || listener.isEstranged(VoterMarker.nodeOf(peer), VoterMarker.numberOf(peer)),
                state.keys(), limits);
        var properties = RaftOptions.of(settings, REQUEST_TIMEOUT);
        if (stored.last() >= 0) {
            RaftOptions.leaveFirstElectionToHeartbeats(properties);
        }
        long token = new SecureRandom().nextLong();
        var clientId = ClientId.randomId();
        long marked = AppliedMark.read(settings.dataFolder());
        try {
            if (warrant.isPresent() && stored.last() <= warrant.get().index()) {
                new PeersFile(settings.groupFolder(marker).resolve("current"))
                        .reduceTo(RaftPeers.own(settings, marker), warrant.get().index());
            }
            var mark = AppliedMark.open(settings.dataFolder(), marked);
            var machine = new RatisStateMachine(state, listener,
                    new RatisStateMachine.Life(clientId, token, mark, opening.from(), warrant,
                            opening.broken()));
            var parameters = new PeerTransport.Endpoint(settings.listen(), listener.links(), listener, tls,
                    shown -> filter.gate(shown, machine::isClosing)).asParameters();
            var server = RaftServer.newBuilder().setServerId(RaftPeerId.valueOf(marker.peerId()))
                    .setGroup(RaftPeers.beginning(settings, marker))
                    .setProperties(properties).setParameters(parameters)
                    .setThreadGroup(new ReplicaThreads(marker.peerId(), machine::isClosing))
                    .setStateMachineRegistry(_ -> machine).setOption(RaftStorage.StartupOption.RECOVER)
                    .build();
            var division = server.getDivision(RaftGroupId.valueOf(marker.cluster()));
            limits.follow(division);
            ReplicaStart.startOrClose(server, division, machine);
            var terms = TermWrites.of(division.getRaftLog(), division.getRaftStorage());
            if (marker.log() != VoterMarker.Log.FORMATTED) {
                marker.formatted().write(settings.dataFolder());
            }
            var log = new RatisAgreedLog(marker, server, clientId,
                    new Started(machine, listener, token, rival, terms));
            peerAddresses.knownBy(log.peers::known);
            isAlone.set(() -> warrant.isPresent() && log.replicas().equals(Set.of(settings.self())));
            log.connections.keepTesting(log.peers::known);
            log.proposeFirstEntries();
            return log;
        } catch (IOException | RuntimeException e) {
            throw StoredLog.explain(e, settings, marker);
        }
    }

    /** The command of a pending warrant comes first, and then the token. */
    private void proposeFirstEntries() {
        if (replicas().equals(Set.of(marker.node()))) {
            Thread.ofVirtual().start(() -> stand(marker.node(), 0));
        }
        machine.pendingWarrant().ifPresentOrElse(
                warrant -> submitter.submit(warrant.entry(), TOKEN_LIMIT).thenRun(() -> {
                    if (!closing) {
                        proposeFirstEntries();
                    }
                }), this::proposeToken);
    }

    /**
     * Submits this life's token. The voter counts only after it has applied that entry, which cannot predate
     * this life. The index is also taken from the reply, because an entry that arrives inside a snapshot is
     * never applied individually.
     */
    private void proposeToken() {
        submitter.submit(Envelope.write(new Envelope.LifeToken(started.lifeToken())), TOKEN_LIMIT)
                .thenAccept(submission -> {
                    if (submission instanceof Submission.Agreed(var index, var _)) {
                        started.listener().tokenAgreed(index);
                    } else if (!closing) {
                        proposeToken();
                    }
                });
    }

    CompletionStage<Submission> submit(byte[] entry, Duration limit) {
        return submitter.submit(entry, limit);
    }

    /** How long the oldest pending submission of this node has waited. */
    public Duration longestWait() {
        return submitter.longestWait();
    }

    @Override
    public Leadership leadership() {
        var info = division.getInfo();
        long term = info.getCurrentTerm();
        var leader = info.getLeaderId();
        if (info.isLeader()) {
            return info.isLeaderReady() ? new Leadership.Leads(term) : new Leadership.Elected();
        }
        return leader == null || leader.equals(server.getId())
                ? new Leadership.NoLeader()
                : new Leadership.Follows(VoterMarker.nodeOf(leader.toString()), term);
    }

    /** See {@link ReplicaStart#awaitReplay}. */
    public void awaitReplay() {
        ReplicaStart.awaitReplay(division);
    }

    long appliedIndex() {
        return division.getInfo().getLastAppliedIndex();
    }

    SortedSet<LogPeer> peers() {
        return peers.stable();
    }

    CompletionStage<AgreedLog.PeerChange> changePeers(SortedSet<LogPeer> from, SortedSet<LogPeer> to,
            Duration limit) {
        return peers.change(from, to, limit);
    }

    @Override
    public LogEnd logEnd() {
        try {
            return end.read();
        } catch (IllegalStateException e) {
            machine.reportClosed(division.getInfo().getCurrentRole());
            return LogEnd.EMPTY;
        }
    }

    /** The link, with what is known of the log's passage on it. */
    public Link tested(Link link) {
        return peers.idOf(link.peer()).map(peer -> link.withLog(connections.passage(peer, link.number())))
                .orElse(link);
    }

    public Optional<CompletableFuture<byte[]>> give(NodeName node, byte[] command) {
        return peers.idOf(node).flatMap(peer -> connections.give(peer, command));
    }

    @Override
    public void reconnect(NodeName node) {
        peers.idOf(node).ifPresent(connections::reconnect);
    }

    @Override
    public void handOver(NodeName to) {
        leaderChanges.handOver(to);
    }

    /** Hands leadership to any other voter before a shutdown, if this node leads. */
    public void handOver() {
        leaderChanges.handOver();
    }

    @Override
    public void resign(String why) {
        leaderChanges.resign();
    }

    @Override
    public void stand(NodeName silentLeader, long term) {
        leaderChanges.stand(silentLeader, term,
                () -> started.rival().mayBeUnderWay(logEnd(), System.nanoTime()));
    }

    VoterMarker marker() {
        return marker;
    }

    SortedSet<NodeName> replicas() {
        return peers.names();
    }

    Resumption reached() {
        return machine.reached();
    }

    void close() {
        if (!closeInTime()) {
            LOG.warn("the log was not closed within {} s", CLOSE_LIMIT.toSeconds());
        }
    }

    /** The newest term that this replica has seen, even if it could not store it. */
    long term() {
        return leaderChanges.term();
    }

    /** The newest term that this replica has tried to store. A write that is under way is waited for. */
    long writtenTerm() {
        return started.terms().newestTerm();
    }

    /** Whether the replica has ended, so that another may use its files. May be called again. */
    synchronized boolean closeInTime() {
        if (!closing) {
            closing = true;
            machine.expectClose();
            submitter.close();
            closer.start();
        }
        // A stalled disk blocks the server for ever. The node must still fall silent and exit.
        try {
            return closer.join(CLOSE_LIMIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void closeServer() {
        ReplicaClosing.close(server, division);
    }
}
