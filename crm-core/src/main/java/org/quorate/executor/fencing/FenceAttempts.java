package org.quorate.executor.fencing;

import java.time.Duration;
import java.util.function.UnaryOperator;
import org.quorate.agent.AgentCatalog.Lookup;
import org.quorate.agent.AgentMetadata;
import org.quorate.agent.FenceAction;
import org.quorate.agent.FenceCall;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.FenceOutcome;
import org.quorate.agent.FenceRequest;
import org.quorate.agent.GlueConvention;
import org.quorate.executor.folders.AgentOutput;
import org.quorate.executor.launch.AgentLauncher;
import org.quorate.executor.launch.AgentLauncher.Ended;
import org.quorate.executor.launch.AgentProcess.End;
import org.quorate.executor.launch.AgentRun;
import org.quorate.executor.launch.InstalledAgents;
import org.quorate.model.AgentName;
import org.quorate.model.Secrets;
import org.quorate.model.text.Printable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one fence action on the caller's thread, once the device is free. Retries according to
 * {@code pcmk_*_retries}.
 */
public final class FenceAttempts {

    private static final Logger LOG = LoggerFactory.getLogger(FenceAttempts.class);
    /** A retry needs at least this fraction of the timeout left, as in Pacemaker's fencer. */
    private static final double LEAST_LEFT = 0.3;
    private static final int MOST_RETRIES = 100;
    private static final int DEFAULT_RETRIES = 2;
    private static final int STATUS_OFF = 2;
    private static final FenceOutcome CANCELLED = new FenceOutcome.Failed("cancelled", "");

    private final AgentLauncher launcher;
    private final InstalledAgents catalog;
    private final DeviceSlots slots = new DeviceSlots();

    public FenceAttempts(AgentLauncher launcher, InstalledAgents catalog) {
        this.launcher = launcher;
        this.catalog = catalog;
    }

    /** The metadata of a device's agent. */
    Lookup metadata(FenceDevice device) {
        return AgentName.parse("stonith:" + device.agent()).map(catalog::metadata)
                .orElse(new Lookup.Unknown("not a fence agent: " + device.agent()));
    }

    boolean isPlugin(AgentMetadata metadata) {
        return launcher.files().isGluePlugin(metadata.name());
    }

    FenceOutcome run(FenceCall call, AgentRun run) {
        return switch (metadata(call.device())) {
            case Lookup.Unknown(var why) -> new FenceOutcome.NotInstalled(why);
            case Lookup.Unreadable(var why) -> new FenceOutcome.Failed(why, "");
            case Lookup.Found(var metadata) -> run(call, metadata, run);
        };
    }

    FenceOutcome run(FenceCall call, AgentMetadata metadata, AgentRun run) {
        var multilineProblem = call.device().multilineProblem();
        if (multilineProblem.isPresent()) {
            return new FenceOutcome.Failed(multilineProblem.get(), "");
        }
        try {
            var slot = slots.take(call.device(), run);
            if (slot == null) {
                return CANCELLED;
            }
            try {
                return attempt(call, metadata, run);
            } finally {
                slot.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return CANCELLED;
        }
    }

    private FenceOutcome attempt(FenceCall call, AgentMetadata metadata, AgentRun run) {
        var allowed = FenceTimes.timeout(call);
        long deadline = System.nanoTime() + allowed.toNanos();
        int retries = FenceTimes.retries(call, DEFAULT_RETRIES, MOST_RETRIES);
        FenceOutcome outcome = new FenceOutcome.TimedOut(allowed, "");
        for (int attempt = 0; attempt <= retries && !run.isCancelled(); attempt++) {
            var left = Duration.ofNanos(deadline - System.nanoTime());
            if (left.toMillis() < 1 || (attempt > 0 && left.toMillis() < allowed.toMillis() * LEAST_LEFT)) {
                break;
            }
            outcome = isPlugin(metadata)
                    ? runPlugin(call, left, run)
                    : runAgent(call, metadata, left, run);
            if (!(outcome instanceof FenceOutcome.Failed)) {
                break;
            }
            LOG.warn("fence agent failed device={} action={} target={} attempt={} outcome={}",
                    call.device().id(), call.action().word(), call.target(), attempt + 1,
                    words(outcome));
        }
        return run.isCancelled() ? CANCELLED : outcome;
    }

    private FenceOutcome runAgent(FenceCall call, AgentMetadata metadata, Duration limit, AgentRun run) {
        var file = launcher.files().path(metadata.name()).orElseThrow();
        var input = FenceRequest.lines(call, metadata) + corosyncStandIn(call.device(), metadata);
        return outcome(call, launcher.fence(file, input, limit, run), limit);
    }

    /**
     * A plugin has no status of a node, so its list answers. The status of the device would not do: it
     * succeeds for any name, and a plugin for one machine resets that machine whatever the target is.
     */
    private FenceOutcome runPlugin(FenceCall call, Duration limit, AgentRun run) {
        if (call.action() != FenceAction.STATUS) {
            return outcome(call,
                    launcher.glue(GlueConvention.arguments(call), GlueConvention.variables(call), limit, run),
                    limit);
        }
        var list = runPlugin(new FenceCall(call.device(), FenceAction.LIST, "", limit), limit, run);
        return list instanceof FenceOutcome.Done(var hosts) && !call.device().isListedIn(hosts, call.target())
                ? new FenceOutcome.Failed("the plugin does not list " + call.target(), "")
                : list;
    }

    /** Without a {@code key}, fence_scsi makes one from Corosync's names and numbers. */
    private String corosyncStandIn(FenceDevice device, AgentMetadata metadata) {
        var name = "corosync_cmap_path";
        return metadata.parameter(name).isPresent() && device.parameter(name).isEmpty()
                ? name + "=" + launcher.helper("corosync-cmapctl") + "\n"
                : "";
    }

    /** Formats the outcome for the log: one line. */
    static String words(FenceOutcome outcome) {
        return Printable.line(outcome.toString());
    }

    /** Masks the device's passwords, except in its list of hosts: that is only read, and must stay whole. */
    private static FenceOutcome outcome(FenceCall call, Ended ended, Duration limit) {
        UnaryOperator<String> mask = text -> Secrets.masked(text, call.device().parameters());
        return switch (ended) {
            case Ended.Ran(End.Exited(int status), var out, var error) -> {
                if (status == 0) {
                    yield new FenceOutcome.Done(call.action() == FenceAction.LIST ? out : mask.apply(out));
                }
                yield call.action() == FenceAction.STATUS && status == STATUS_OFF
                        ? new FenceOutcome.IsOff()
                        : new FenceOutcome.Failed(
                                "exit status " + status + ": " + AgentOutput.lastLine(mask.apply(error)),
                                mask.apply(error + out));
            }
            case Ended.Ran(End.OutOfTime _, var out, var error) ->
                new FenceOutcome.TimedOut(limit, mask.apply(error + out));
            case Ended.Ran(End.Cancelled _, _, _) -> CANCELLED;
            case Ended.NotStarted(var why) -> new FenceOutcome.Failed(why, "");
        };
    }
}
