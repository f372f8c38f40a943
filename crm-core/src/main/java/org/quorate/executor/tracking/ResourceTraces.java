package org.quorate.executor.tracking;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.executor.folders.ExecutorSettings;
import org.quorate.executor.linux.NodeAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records what resources set up on this node while their agents run, so that the guardian can
 * remove it without the agents. Thread-safe, if each resource runs one agent at a time.
 */
public final class ResourceTraces {

    private static final Logger LOG = LoggerFactory.getLogger(ResourceTraces.class);

    private final ResourceAddresses addresses;
    private final DetachedServices services;
    private final Unkillables unkillables;
    private final KernelState kernel;

    private ResourceTraces(Path run, Path agentState) throws IOException {
        addresses = new ResourceAddresses(folder(run, "addresses"), folder(run, "addresses-before"));
        services = new DetachedServices(folder(run, "services"), folder(run, "services-begun"), agentState);
        unkillables = new Unkillables(folder(run, "unkillable"));
        kernel = new KernelState(folder(run, "undo"));
    }

    /** Loads the records of an earlier daemon. Its agents must have exited. */
    public static ResourceTraces open(ExecutorSettings settings) throws IOException {
        return new ResourceTraces(settings.folders().run(), settings.folders().agentState());
    }

    private static Path folder(Path run, String name) throws IOException {
        var folder = Files.createDirectories(run.resolve(name));
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
        return folder;
    }

    /** Runs an agent and records its effects. The agent is not run if recording is impossible. */
    public AgentOutcome watch(AgentCall call, Supplier<AgentOutcome> agent) {
        boolean mayBringUp = mayBringUp(call);
        if (mayBringUp) {
            try {
                addresses.begins(call);
                services.begins(call);
                kernel.note(call);
                unkillables.begins(call);
            } catch (IOException e) {
                return new AgentOutcome.CouldNotRun(
                        "the cluster would be unable to isolate it after the start: " + e.getMessage());
            }
        }
        var outcome = agent.get();
        try {
            unkillables.ended(call, outcome.code());
        } catch (IOException e) {
            return new AgentOutcome.CouldNotRun("it is running, but the cluster would be unable to "
                    + "isolate it: " + e.getMessage());
        }
        try {
            if (mayBringUp) {
                addresses.began(call);
                services.began(call);
            } else if (call.action() == AgentAction.MONITOR && isActive(outcome.code())) {
                addresses.found(call);
                services.found(call);
                kernel.note(call);
            } else if (call.action() == AgentAction.STOP && outcome.code() == ExitCode.OK) {
                addresses.forget(call.resource());
                services.forget(call.resource());
                kernel.forget(call.resource());
            }
        } catch (IOException e) {
            LOG.error("cannot record addresses and services resource={} why=\"{}\"", call.resource(),
                    e.getMessage());
        }
        return outcome;
    }

    public static boolean mayBringUp(AgentCall call) {
        return switch (call.action()) {
            case START, PROMOTE, MIGRATE_FROM, RELOAD, RELOAD_AGENT ->
                !call.agent().standard().equals("stonith");
            case STOP, MONITOR, DEMOTE, NOTIFY, MIGRATE_TO, META_DATA, VALIDATE_ALL -> false;
        };
    }

    /** Whether the resource is active, in any role, even if degraded or failed while promoted. */
    public static boolean isActive(ExitCode code) {
        return code.isHealthy() || code == ExitCode.FAILED_PROMOTED;
    }

    public Unkillables unkillables() {
        return unkillables;
    }

    /** Call when the guardian has killed the resource, and so has removed its addresses and their record. */
    public void killed(String resource) {
        addresses.removed(resource);
    }

    /** Records the process in the pid file of a start whose agent has just ended. */
    public void recordServices(String resource) {
        try {
            services.record(resource);
        } catch (IOException e) {
            LOG.error("cannot record services resource={} why=\"{}\"", resource, e.getMessage());
        }
    }

    /** Records the process in a running resource's pid file, if the recorded one has ended. */
    public void readPidFiles(AgentCall call) {
        try {
            services.found(call);
        } catch (IOException e) {
            LOG.error("cannot record services resource={} why=\"{}\"", call.resource(), e.getMessage());
        }
    }

    /** The same with the files that such a service usually has, unless the process is another resource's. */
    public void guessPidFiles(AgentCall call, Predicate<Long> isFree) {
        try {
            services.guess(call, isFree);
        } catch (IOException e) {
            LOG.error("cannot record services resource={} why=\"{}\"", call.resource(), e.getMessage());
        }
    }

    /** Announces the IPv4 addresses of a resource, and returns the others. */
    public List<NodeAddress> announceAddresses(String resource) {
        addresses.announce(resource);
        return addresses.version6(resource);
    }

    /** Whether a pause takes addresses from the resource. */
    public boolean hasAddresses(AgentCall call) {
        return addresses.has(call);
    }

    /** The services that left their agents' session, marks and control group, and still run. */
    public Set<Long> detached(Predicate<String> resources) {
        return services.running(resources);
    }

    /** The pids of the running detached services of one resource. */
    public Set<Long> detached(String resource) {
        return services.running(resource);
    }
}
