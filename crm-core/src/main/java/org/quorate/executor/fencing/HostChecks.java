package org.quorate.executor.fencing;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.agent.AgentMetadata;
import org.quorate.agent.FenceAction;
import org.quorate.agent.FenceCall;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.FenceDevice.Cover;
import org.quorate.agent.FenceOutcome;
import org.quorate.executor.launch.AgentRun;

/** Asks fence devices whether they can fence a node, where that is not configured. */
final class HostChecks {

    /** How long a device's host list is cached. One that lacks the target may come from a faulty moment. */
    private static final Duration FRESH = Duration.ofSeconds(60);

    private record Listed(FenceDevice by, String answer, long atNanos) {}

    private final FenceAttempts attempts;
    private final Map<String, Listed> lists = new ConcurrentHashMap<>();

    HostChecks(FenceAttempts attempts) {
        this.attempts = attempts;
    }

    /** Why the device of a call cannot fence its target; empty when it can. */
    Optional<String> refusal(FenceCall call, AgentMetadata metadata, AgentRun run) {
        var device = call.device();
        boolean knows = switch (device.covers(call.target())) {
            case YES -> true;
            case NO -> false;
            case ASK -> switch (device.hostCheck(metadata)) {
                case NONE -> true;
                case STATIC_LIST -> false;
                case DYNAMIC_LIST -> isListed(call, metadata, run);
                case STATUS -> hasStatus(call, metadata, run);
            };
        };
        return knows
                ? Optional.empty()
                : Optional.of("device " + device.id() + " cannot fence " + call.target()
                        + ": it does not know it" + (device.covers(call.target()) == Cover.ASK
                                ? " as " + device.alias(call.target())
                                : ""));
    }

    /**
     * If the list action fails, uses the previous list. Without any list, falls back to the status action.
     */
    private boolean isListed(FenceCall call, AgentMetadata metadata, AgentRun run) {
        var known = lists.get(call.device().id());
        if (known != null && !known.by().equals(call.device())) {
            known = null;
        }
        if (known == null || System.nanoTime() - known.atNanos() > FRESH.toNanos()
                || !call.device().isListedIn(known.answer(), call.target())) {
            if (attempts.run(as(FenceAction.LIST, call), metadata,
                    run) instanceof FenceOutcome.Done(var out)) {
                known = new Listed(call.device(), out, System.nanoTime());
                lists.put(call.device().id(), known);
            }
        }
        return known == null
                ? call.device().configuredCheck().isEmpty() && hasStatus(call, metadata, run)
                : call.device().isListedIn(known.answer(), call.target());
    }

    /** Whether the device reports the node as on or off. Either answer shows that it knows the node. */
    private boolean hasStatus(FenceCall call, AgentMetadata metadata, AgentRun run) {
        return switch (attempts.run(as(FenceAction.STATUS, call), metadata, run)) {
            case FenceOutcome.Done _,FenceOutcome.IsOff _ -> true;
            case FenceOutcome.NoStatus _ -> false;
            case FenceOutcome.Failed _,FenceOutcome.TimedOut _,FenceOutcome.NotInstalled _ -> false;
        };
    }

    private static FenceCall as(FenceAction action, FenceCall call) {
        return new FenceCall(call.device(), action, action == FenceAction.LIST ? "" : call.target(),
                call.timeout());
    }
}
