package org.quorate.executor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentCatalog;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.AgentResult;
import org.quorate.agent.AgentRunner;
import org.quorate.agent.AttributePublisher;
import org.quorate.agent.FenceOutcome;
import org.quorate.agent.FenceRunner;
import org.quorate.agent.MonitorRunner;
import org.quorate.agent.NeedsReset;
import org.quorate.agent.Vault;
import org.quorate.agent.Watchdog;
import org.quorate.executor.fencing.FenceAttempts;
import org.quorate.executor.fencing.ProcessFenceRunner;
import org.quorate.executor.fencing.RegisteredDevices;
import org.quorate.executor.fencing.Unfencing;
import org.quorate.executor.folders.ExecutorSettings;
import org.quorate.executor.folders.ExecutorSettings.Tracking;
import org.quorate.executor.folders.OutputFolder;
import org.quorate.executor.isolation.Confinement;
import org.quorate.executor.isolation.EscapedServices;
import org.quorate.executor.isolation.HeldProcesses;
import org.quorate.executor.isolation.LeftProcesses;
import org.quorate.executor.isolation.Pauses;
import org.quorate.executor.isolation.ResourceProcesses;
import org.quorate.executor.launch.AgentLauncher;
import org.quorate.executor.launch.AgentRun;
import org.quorate.executor.launch.InstalledAgents;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.executor.operations.LocalChecks;
import org.quorate.executor.operations.MountedDevices;
import org.quorate.executor.operations.Operations;
import org.quorate.executor.operations.Reloads;
import org.quorate.executor.operations.ScriptChecks;
import org.quorate.executor.operations.TimedOperations;
import org.quorate.executor.operations.Validations;
import org.quorate.executor.systemd.SystemdUnits;
import org.quorate.executor.tracking.OrphanAgents;
import org.quorate.executor.tracking.ResourceCgroups;
import org.quorate.executor.tracking.ResourceTraces;
import org.quorate.executor.tracking.Unkillables;
import org.quorate.model.Configuration;
import org.quorate.node.isolation.GuardOrders;

/**
 * Wires together everything that runs agents on this node. The caller must hold a lock on the run folder,
 * which only one executor may use.
 */
public final class LocalExecutor implements AutoCloseable {

    private static final int THROTTLE_SECONDS = 10;
    /** The guardian may close a resource by old orders just after the last new ones were written. */
    private static final int LOOK_SECONDS = 1;

    /**
     * The receivers of results. They run on executor threads, must be quick, and must not wait for the
     * executor.
     */
    public record Reports(Consumer<AgentResult> operations, Consumer<AgentResult> monitors,
            BiConsumer<Long, FenceOutcome> fencing) {}

    private final Throttle throttle;
    private final ScheduledExecutorService timer;
    private final ResourceCgroups cgroups;
    private final RecurringMonitors monitors;
    private final SystemdUnits units;
    private final ProcessAgentRunner runner;
    private final InstalledAgents catalog;
    private final Validations validations;
    private final AlertRunner alerts;
    private final AgentLauncher launcher;
    private final ProcessFenceRunner fencing;
    private final ResourceProcesses processes;
    private final ResourceTraces traces;
    private final JobQueue jobs;
    private final TimedOperations operations;
    private final Pauses pauses;
    private final EscapedServices escapes;
    private final Confinement confinement;
    private final Precedence precedence = new Precedence(Precedence.LONGEST_WAIT);
    private final AtomicReference<AttributePublisher> bulletin = new AtomicReference<>(
            AttributePublisher.NONE);

    private LocalExecutor(ExecutorSettings settings, Vault vault, Reports reports) throws IOException {
        cgroups = settings.tracking() == Tracking.CGROUPS
                ? ResourceCgroups.open(settings.nodeToken())
                : ResourceCgroups.none();
        timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name("executor-timer").daemon().factory());
        units = SystemdUnits.ofThisMachine(settings.folders().run());
        var output = new OutputFolder(settings.output());
        launcher = new AgentLauncher(settings, cgroups, output, vault);
        jobs = new JobQueue(settings.parallel());
        throttle = new Throttle(settings.parallel(), Throttle::loadOfThisMachine, jobs::allow);
        catalog = new InstalledAgents(launcher);
        validations = new Validations(launcher, catalog);
        alerts = new AlertRunner(launcher);
        var attempts = new FenceAttempts(launcher, catalog);
        var unfencing = new Unfencing(settings.devices(), attempts);
        traces = ResourceTraces.open(settings);
        processes = new ResourceProcesses(settings.nodeToken(), cgroups, traces);
        pauses = new Pauses(Pauses.Guarding.of(settings), cgroups, traces, new Resumes());
        var agents = Operations.of(launcher, new RegisteredDevices(settings.devices(), attempts), unfencing,
                units,
                new LocalChecks(settings.folders().agentState(), new ScriptChecks(launcher), this::say));
        var held = new HeldProcesses(processes, units.held(), settings);
        var mounts = new MountedDevices(launcher);
        var thorough = new LeftProcesses(held, (call, run) -> mounts.run(call, run, agents));
        escapes = new EscapedServices(held, traces, mounts, launcher.files(), this::say);
        confinement = new Confinement(settings.folders().run(), cgroups, processes, traces, escapes);
        operations = new TimedOperations(InstantSource.system(), (call, run) -> perform(call, run, thorough));
        monitors = new RecurringMonitors(operations, jobs, timer, call -> watched(call, held),
                reports.monitors());
        runner = new ProcessAgentRunner(new Reloads(operations, catalog, timer), jobs, monitors, traces,
                reports.operations());
        fencing = new ProcessFenceRunner(attempts, unfencing, reports.fencing());
        var _ = timer.scheduleWithFixedDelay(throttle::update, THROTTLE_SECONDS, THROTTLE_SECONDS,
                TimeUnit.SECONDS);
        var _ = timer.scheduleWithFixedDelay(pauses::look, LOOK_SECONDS, LOOK_SECONDS, TimeUnit.SECONDS);
        output.sweepOn(timer);
    }

    private AgentOutcome perform(AgentCall call, AgentRun run, Operations agents) {
        precedence.giveWay();
        return confinement.watch(call,
                () -> escapes.run(call, run, (one, itsRun) -> pauses.run(one, itsRun, agents)));
    }

    /** The processes whose end makes the resource's monitor run. */
    private List<Long> watched(AgentCall call, HeldProcesses held) {
        return launcher.files().isUnit(call.agent())
                ? units.mainProcess(call)
                : held.leaders(call.resource()).stream().map(ProcessTable.Stat::pid).toList();
    }

    private void say(String attribute, String value) {
        bulletin.get().say(attribute, value);
    }

    /**
     * Creates the folders and kills the agents that an earlier daemon left running. Their services keep
     * running.
     *
     * @param vault decrypts sealed parameters for agents
     * @throws IOException if a folder cannot be created
     */
    public static LocalExecutor open(ExecutorSettings settings, Vault vault, Reports reports)
            throws IOException {
        for (var folder : new Path[]{settings.folders().run(), settings.operations(), settings.output(),
                settings.work()}) {
            Files.createDirectories(folder);
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
        }
        Files.createDirectories(settings.folders().agentState());
        OrphanAgents.kill(settings.operations());
        return new LocalExecutor(settings, vault, reports);
    }

    /** Applies the configuration's limit on concurrent operations and monitors. */
    public void follow(Configuration configuration) {
        throttle.follow(configuration);
    }

    /** Call before the guardian gets new orders. */
    public void expect(GuardOrders orders) {
        pauses.expect(orders);
    }

    /** Takes the guardian's new orders into account. */
    public void follow(GuardOrders orders) throws IOException {
        pauses.follow(orders);
        confinement.follow(orders);
        traces.unkillables().follow(orders);
    }

    public Precedence precedence() {
        return precedence;
    }

    public AgentRunner runner() {
        return runner;
    }

    public MonitorRunner monitors() {
        return monitors;
    }

    public AgentCatalog catalog() {
        return catalog;
    }

    public AlertRunner alerts() {
        return alerts;
    }

    public Validations validations() {
        return validations;
    }

    public FenceRunner fencing() {
        return fencing;
    }

    /** Sets where checks publish their attributes. */
    public void tell(AttributePublisher readers) {
        bulletin.set(readers);
    }

    /**
     * Enables the watchdog. It is armed before a resource starts that only a reset stops for certain, and
     * stays armed until all such resources have stopped.
     *
     * @param needs says whether a resource needs it; called for each action, so it must be quick
     */
    public void relyOn(Watchdog watchdog, Function<String, NeedsReset> needs) throws IOException {
        traces.unkillables().relyOn(new Unkillables.Reliance(watchdog, needs));
    }

    /**
     * Arms the watchdog for a resource that is running, and waits up to 5 s for that.
     *
     * @throws IOException if it cannot be armed
     */
    public void armFor(String resource) throws IOException {
        traces.unkillables().add(resource);
    }

    public EscapedServices escapes() {
        return escapes;
    }

    public Confinement confinement() {
        return confinement;
    }

    public Pauses pauses() {
        return pauses;
    }

    /** Announces a resource's addresses again, in the background. */
    public void announce(String resource) {
        Thread.ofVirtual().name("announce")
                .start(() -> traces.announceAddresses(resource).forEach(launcher::announce));
    }

    /** Ends the recurring monitors of a resource, as its stop would. */
    public void endMonitors(String resource) {
        monitors.end(resource);
    }

    /** Finds and kills processes of resources. */
    public ResourceProcesses processes() {
        return processes;
    }

    /** Kills the running agents, but not their services. Open tickets end as cancelled. */
    @Override
    public void close() {
        timer.shutdownNow();
        monitors.cancelAll();
        runner.cancelAll();
        fencing.cancelAll();
        escapes.close();
        units.close();
        alerts.close();
        cgroups.removeEmpty();
    }

    private final class Resumes implements Pauses.Agents {

        @Override
        public void start(AgentCall call, AgentRun run, Consumer<AgentOutcome> ended) {
            if (!jobs.submit(JobQueue.Kind.OPERATION, call.resource(),
                    () -> ended.accept(traces.watch(call, () -> operations.run(call, run))))) {
                ended.accept(
                        new AgentOutcome.CouldNotRun(JobQueue.LONGEST + " operations are already queued"));
            }
        }

        @Override
        public void monitor(String resource) {
            monitors.resume(resource);
        }
    }
}
