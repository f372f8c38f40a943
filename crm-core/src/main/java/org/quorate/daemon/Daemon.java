package org.quorate.daemon;

import java.io.IOException;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.quorate.api.ApiServer;
import org.quorate.api.control.DetectionAdvice;
import org.quorate.api.control.Punctuality;
import org.quorate.daemon.alerts.Alerts;
import org.quorate.daemon.connections.ConnectionKeeper;
import org.quorate.daemon.journal.HistoryStore;
import org.quorate.daemon.keys.ClusterVault;
import org.quorate.daemon.logging.Narrator;
import org.quorate.daemon.loop.AttributeKeeper;
import org.quorate.daemon.loop.DcLoop;
import org.quorate.daemon.loop.Effects;
import org.quorate.daemon.loop.Endings;
import org.quorate.daemon.loop.Inbox;
import org.quorate.daemon.loop.Isolator;
import org.quorate.daemon.loop.JoinGate;
import org.quorate.daemon.loop.JoinRecord;
import org.quorate.daemon.loop.Loop;
import org.quorate.daemon.loop.PairKeeper;
import org.quorate.daemon.loop.PlugKeeper;
import org.quorate.daemon.loop.QuorumLossRecord;
import org.quorate.daemon.loop.WitnessKeeper;
import org.quorate.daemon.notices.NoticeKeeper;
import org.quorate.daemon.ports.ApiCertificates;
import org.quorate.daemon.ports.Ports;
import org.quorate.daemon.process.Crash;
import org.quorate.daemon.process.RunFolder;
import org.quorate.daemon.process.RunLock;
import org.quorate.daemon.replica.ReplicatedState;
import org.quorate.daemon.replica.VoterKeeper;
import org.quorate.daemon.settings.DaemonSettings;
import org.quorate.daemon.settings.ExecutorSetUp;
import org.quorate.daemon.settings.KeptDetection;
import org.quorate.daemon.settings.PeerLines;
import org.quorate.daemon.settings.VoterAddresses;
import org.quorate.daemon.witness.DutyFile;
import org.quorate.daemon.witness.WitnessProbes;
import org.quorate.daemon.witness.WitnessStore;
import org.quorate.daemon.witness.WitnessStores;
import org.quorate.dc.DcState;
import org.quorate.executor.LocalExecutor;
import org.quorate.executor.folders.ExecutorSettings;
import org.quorate.executor.isolation.GuardedWatchdog;
import org.quorate.executor.isolation.Guardian;
import org.quorate.executor.isolation.Pauses;
import org.quorate.executor.linux.CgroupMount;
import org.quorate.membership.AgreedLog;
import org.quorate.membership.Leadership;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;
import org.quorate.membership.ThreadPriority;
import org.quorate.membership.assembly.MembershipAssembly;
import org.quorate.membership.assembly.MembershipSettings;
import org.quorate.membership.setup.VoterMarker;
import org.quorate.node.LocalState;
import org.quorate.node.NodeEvent;
import org.quorate.state.Voters;
import org.quorate.state.ownership.MembershipFacts;
import org.quorate.state.ownership.Owners;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires one quorated. This is the only place where the pure code, its ports and their adapters meet. */
final class Daemon implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Daemon.class);
    private static final String GUARDIAN = "lib/guardian/quorate-guardian";

    private final DaemonSettings settings;
    private final VoterAddresses places;
    /** Identifies this daemon process. */
    private final String life = UUID.randomUUID().toString();
    private final InquiryDesk inquiries;
    private final MachineChecks machine;
    private final FileLock lock;
    private final HistoryStore history;
    private final LocalExecutor executor;
    private final GuardedWatchdog watchdog;
    private final Guardian guardian;
    private final ReplicatedState replicated;
    private final KeptDetection detection;
    private final VoterKeeper voterKeeper;
    private final AttributeKeeper attributes;
    private final MembershipAssembly membership;
    private final Effects effects;
    private final Loop loop;
    private final DcLoop dc;
    private final PairKeeper pair;
    private final WitnessKeeper witness;
    private final NoticeKeeper notices;
    private final PlugKeeper plugs;
    private final ConnectionKeeper connections;
    private final Control control;
    private final ApiServer api;
    private final Ports ports;
    private final Alerts alerts;
    /** The log can fail after it has opened and before everything is wired. It tells that only once. */
    private final CompletableFuture<MembershipEvent> earlyFailure = new CompletableFuture<>();
    /** Set once everything is wired; the log may replay entries before. */
    private final AtomicReference<Listener> listener = new AtomicReference<>(new Unwired());

    /** Receives state changes and membership events. */
    private interface Listener {

        default void changed() {}

        void onEvent(MembershipEvent event);
    }

    /** The listener before the wiring is complete. */
    private final class Unwired implements Listener {

        @Override
        public void onEvent(MembershipEvent event) {
            if (event instanceof MembershipEvent.Notice(var text)) {
                LOG.warn("{}", text);
            } else if (event instanceof MembershipEvent.LogFailed) {
                earlyFailure.complete(event);
            }
        }
    }

    /** Starts a guardian from its script. */
    interface GuardianStart {

        Guardian start(ExecutorSettings settings, Path script) throws IOException;
    }

    private Daemon(DaemonSettings settings, GuardianStart guardians) throws IOException, LogStartFailed {
        this.settings = settings;
        places = new VoterAddresses(settings.node(), settings.peers());
        lock = lockRunFolder(settings.folders().run());
        SecurityWarnings.atStart(settings);
        var sink = new AtomicReference<Effects>();
        detection = new KeptDetection(settings.folders().data());
        var voter = new MembershipSettings(settings.node(), settings.peers(), settings.folders().data(),
                settings.security(), detection.atStart());
        var keys = voter.keys(settings.cluster());
        var vault = new ClusterVault(() -> keys.held().sealingSecrets());
        var executorSettings = ExecutorSetUp.of(settings);
        executor = openExecutor(settings, executorSettings, vault, sink);
        machine = new MachineChecks(settings);
        var stores = witnessStores(settings, vault);
        inquiries = new InquiryDesk(life, executor.validations(), new WitnessProbes(stores), this::findings,
                this::log);
        history = HistoryStore.open(settings.folders().data().resolve("history"), InstantSource.system());
        alerts = new Alerts(settings.cluster(), settings.node(), life, executor.alerts());
        var drills = new Drills(life, settings.folders(), executor.processes());
        replicated = new ReplicatedState(() -> listener().changed(),
                new EntryReaders(life, new Narrator(Instant.now()), inquiries, alerts, drills, history));
        membership = MembershipAssembly.open(voter, keys, replicated, event -> listener().onEvent(event));
        watchdog = GuardedWatchdog.open(settings.folders().run(), settings.machine().watchdog());
        guardian = guardians.start(executorSettings, settings.folders().program().resolve(GUARDIAN));
        watchdog.awaitNotice();
        var self = self();
        var joins = new JoinRecord(settings.folders().run(), self.traits().boot());
        witness = witnessKeeper(self, stores, joins);
        notices = new NoticeKeeper(settings.node(), replicated, membership);
        voterKeeper = new VoterKeeper(replicated, membership, () -> keys.held().isRestricted());
        attributes = attributeKeeper();
        var inbox = new AtomicReference<Inbox>(_ -> {});
        Inbox toLoop = event -> inbox.get().accept(event);
        effects = new Effects(settings.node(), replicated,
                new Effects.Parts(membership, executor, guardian,
                        new Isolator(executor, membership.clock(), toLoop), endings(toLoop), joinGate(),
                        toLoop, witness::fence));
        sink.set(effects);
        plugs = new PlugKeeper(settings.node(), !keys.isSecure(), replicated, membership, effects);
        connections = connectionKeeper();
        loop = new Loop(LocalState.initial(self), replicated, effects, membership.clock());
        dc = dcLoop(() -> keys.held().keyring().restricted());
        followGuardian(toLoop);
        var identity = new QuorumLossRecord.Self(self.name(), self.life(), self.traits().boot());
        pair = pairKeeper(identity, toLoop, joins);
        control = new Control(settings, new Control.Parts(replicated, membership,
                new Control.Agents(executor.catalog(), vault, inquiries, executor.pauses(),
                        executor.alerts()),
                toLoop, effects.ended(), places, this::punctuality,
                new Control.Alone(identity, pair, loop::servedOrKept)), history);
        inbox.set(event -> {
            control.follow(event);
            loop.offer(event);
        });
        drills.wire(new Drills.Parts(control, this::mute));
        startThreads();
        api = ApiServer.start(settings.folders().socket(), settings.access().callers(), control);
        ports = openPorts();
    }

    private static FileLock lockRunFolder(Path run) throws IOException {
        RunFolder.provide(run);
        return RunLock.ofDaemon(run);
    }

    private static LocalExecutor openExecutor(DaemonSettings settings, ExecutorSettings executorSettings,
            ClusterVault vault, AtomicReference<Effects> sink) throws IOException {
        if (settings.tracking() == ExecutorSettings.Tracking.CGROUPS) {
            CgroupMount.provide(settings.folders().run());
        }
        return LocalExecutor.open(executorSettings, vault, reportsTo(sink));
    }

    private static WitnessStores witnessStores(DaemonSettings settings, ClusterVault vault)
            throws LogStartFailed {
        var folders = settings.folders();
        return new WitnessStores(
                new WitnessStore.Signer(VoterMarker.read(folders.data()).cluster().toString(),
                        settings.node(), BootNames.read().id()),
                vault,
                folders.program().resolve("lib/witness-disk.pl"), Path.of("/etc"));
    }

    /** It starts at once, because an inherited deadline is running. */
    private WitnessKeeper witnessKeeper(LocalState.Self self, WitnessStores stores, JoinRecord joins)
            throws IOException {
        var keeper = new WitnessKeeper(self, new WitnessKeeper.Parts(replicated, membership, watchdog, stores,
                new DutyFile(settings.folders().run()), joins));
        keeper.start();
        return keeper;
    }

    private AttributeKeeper attributeKeeper() {
        var keeper = new AttributeKeeper(settings.node(), replicated::current, membership.log()::submit);
        executor.tell(keeper);
        return keeper;
    }

    private ConnectionKeeper connectionKeeper() {
        return new ConnectionKeeper(settings.node(), settings.folders().run(), replicated::current,
                membership::give);
    }

    private Endings endings(Inbox toLoop) throws IOException {
        var endings = new Endings(executor, guardian::orders, replicated::current, toLoop);
        executor.relyOn(watchdog, endings::need);
        executor.escapes().tell(endings::escaped);
        return endings;
    }

    private void followGuardian(Inbox toLoop) {
        guardian.keep(loop::mustEnd);
        executor.pauses()
                .tell(new Pauses.Listener(id -> toLoop.accept(new NodeEvent.Closed(id)), loop::mustEnd));
    }

    private static LocalExecutor.Reports reportsTo(AtomicReference<Effects> sink) {
        return new LocalExecutor.Reports(result -> with(sink, wired -> wired.agentEnded(result)),
                result -> with(sink, wired -> wired.monitorEnded(result)),
                (ticket, outcome) -> with(sink, wired -> wired.fenced(ticket, outcome)));
    }

    private void startThreads() {
        var wired = new Wired();
        effects.log().joinWith(wired.router::timeAlone);
        listener.set(wired);
        listener().changed();
        dc.follow(membership.log().leadership());
        membership.exchange().tell(() -> listener().changed());
        loop.start();
        dc.start();
        pair.start();
        plugs.start();
        connections.start();
        settings.machine().notices().ifPresent(notices::start);
        control.keys().start();
        control.touchKeeper().start();
        alerts.watch(control, Crash::end);
        var _ = earlyFailure.thenAccept(wired::onEvent);
    }

    private Ports openPorts() throws IOException {
        return new Ports(settings.access().ports(), control, api,
                new ApiCertificates.Places(settings.folders().data().resolve("api.pem"),
                        settings.folders().settings().resolveSibling("api-certificate.pem")),
                Objects.requireNonNull(settings.peers().get(settings.node())).raft());
    }

    private AgreedLog log() {
        return membership.log();
    }

    /**
     * Starts everything.
     *
     * @throws LogStartFailed when the log is damaged, missing, or its address is in use
     */
    static Daemon start(DaemonSettings settings, GuardianStart guardians) throws IOException, LogStartFailed {
        var daemon = new Daemon(settings, guardians);
        daemon.membership.handleRemoteCommandsWith(
                new RemoteCommandRunner(settings.folders(), daemon.connections::store));
        LOG.info("quorated runs node={} cluster={} socket={}", settings.node(), settings.cluster(),
                settings.folders().socket());
        return daemon;
    }

    private Listener listener() {
        return listener.get();
    }

    private static void with(AtomicReference<Effects> sink, java.util.function.Consumer<Effects> what) {
        var wired = sink.get();
        if (wired != null) {
            what.accept(wired);
        }
    }

    private List<String> findings() {
        var state = replicated.current();
        var found = new ArrayList<>(control.keys().findings());
        found.addAll(machine.findings(state, state.voters().or(places.atSetUp(), Instant.now()).all(),
                replicated.ages().steady()));
        DetectionAdvice.of(membership.vitals().hiccups(), Owners.timings(state.configuration()))
                .ifPresent(found::add);
        return found;
    }

    private DcLoop dcLoop(Supplier<Set<NodeName>> restricted) {
        return new DcLoop(DcState.initial(settings.node()), replicated, effects.log(), membership.clock(),
                restricted);
    }

    private JoinGate joinGate() {
        return new JoinGate(settings.node(), () -> places.voters(replicated.current()),
                () -> Owners.timings(replicated.current().configuration()).failureDetection(), membership,
                () -> pair.awaitsPeer());
    }

    private LocalState.Self self() {
        return new LocalState.Self(settings.node(), life,
                OwnTraits.of(settings, watchdog, guardian, detection.atStart()), guardian.inheritance(),
                executor.pauses().obstacle().isEmpty()
                        ? LocalState.Pausing.POSSIBLE
                        : LocalState.Pausing.IMPOSSIBLE);
    }

    private PairKeeper pairKeeper(QuorumLossRecord.Self self, Inbox toLoop, JoinRecord joins) {
        return new PairKeeper(self, new PairKeeper.Parts(replicated, membership, places, attributes, effects,
                joins, toLoop, alerts), loop::isLeaving);
    }

    private Punctuality punctuality() {
        return new Punctuality(membership.vitals(), loop.urgency(), loop.delay(), effects.guardLeft());
    }

    /** Ends the daemon after a failure that no thread has caught, unless its log gets over that. */
    void uncaught(Thread thread, Throwable failure) {
        if (!membership.recoversFrom(failure)) {
            Crash.end(thread, failure);
        }
    }

    /** Waits until the daemon must exit, and returns the reason. */
    String await() throws InterruptedException {
        try {
            return effects.ended().get();
        } catch (ExecutionException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** The reason why the daemon failed; empty after a requested shutdown. */
    String failure() {
        return effects.failure();
    }

    /** Requests a clean leave; {@link #await} waits for it. */
    void leave() {
        loop.offer(new NodeEvent.LeaveAsked());
    }

    ThreadPriority urgency() {
        return loop.urgency();
    }

    boolean leaseLasts(Duration length) {
        return membership.lease().isHeld(membership.clock().nanos() + length.toNanos());
    }

    boolean leads() {
        return log().leadership() instanceof Leadership.Leads;
    }

    /** Drops this node's heartbeats for that long. */
    void mute(Duration length) {
        membership.mute(length);
    }

    Control control() {
        return control;
    }

    @Override
    public void close() throws IOException {
        ports.close();
        alerts.close();
        control.touchKeeper().close();
        api.close();
        control.invitations().close();
        control.keys().close();
        notices.close();
        plugs.close();
        connections.close();
        witness.close();
        pair.close();
        voterKeeper.close();
        attributes.close();
        membership.close();
        dc.close();
        loop.close();
        executor.close();
        guardian.close();
        watchdog.close();
        history.close();
        lock.release();
    }

    /** The listener after the wiring is complete. It passes events to the loops. */
    private final class Wired implements Listener {

        /** The voters whose addresses were last given to membership; guarded by this. */
        private Voters announcedVoters = Voters.NONE;
        private final PeerLines peerLines = new PeerLines(settings.folders().settings(), settings.node(),
                life);
        private Set<Owner> watched = Set.of();

        private final MembershipRouter router = new MembershipRouter(settings.node(), replicated, history,
                new MembershipRouter.Receivers(loop, dc, control, voterKeeper, pair, effects, alerts,
                        witness));

        /**
         * Called by the log's thread, and once by the starting thread. The two may race, so each call reads
         * the newest state.
         */
        @Override
        public synchronized void changed() {
            var newest = replicated.current();
            membership.standings(MembershipFacts.standings(newest, places.voters(newest)));
            if (!announcedVoters.equals(newest.voters())) {
                announcedVoters = newest.voters();
                membership.heartbeatPeers(places.heartbeats(newest));
            }
            peerLines.update(newest);
            voterKeeper.update();
            pair.update();
            witness.update();
            plugs.update();
            connections.update();
            attributes.update();
            detection.update(Owners.timings(newest.configuration()));
            var members = MembershipFacts.members(newest);
            if (!members.equals(watched)) {
                watched = members;
                membership.watch(members);
            }
            executor.follow(newest.configuration());
            loop.stateChanged();
            dc.stateChanged();
            control.keys().update();
            control.touch();
            executor.precedence().giveWayIfStarved();
        }

        @Override
        public void onEvent(MembershipEvent event) {
            if (event instanceof MembershipEvent.Notice(var text)) {
                machine.notice(text, replicated.ages().steady());
            }
            router.route(event);
        }
    }
}
