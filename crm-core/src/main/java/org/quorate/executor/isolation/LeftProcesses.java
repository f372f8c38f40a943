package org.quorate.executor.isolation;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.executor.launch.AgentRun;
import org.quorate.executor.launch.Keeper;
import org.quorate.executor.linux.Posix;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.executor.linux.ProcessTable.Stat;
import org.quorate.executor.operations.Operations;
import org.quorate.rules.KillableAgents;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a resource that rests on a kill count as stopped only when none of its processes is left. An agent
 * knows only its main process, so the workers of one that has died would run on beside the next owner. Other
 * resources keep their leftovers, because agents such as SAP's mean to leave a process. Thread-safe.
 */
public record LeftProcesses(HeldProcesses held, Operations agents) implements Operations {

    private static final Logger LOG = LoggerFactory.getLogger(LeftProcesses.class);
    /** From SIGTERM to SIGKILL. Some scripts only ask their service to end, and do not wait for that. */
    private static final Duration TIME_TO_END = Duration.ofSeconds(1);
    private static final Duration PAUSE = Duration.ofMillis(5);
    private static final int MOST_NAMED = 3;

    @Override
    public AgentOutcome run(AgentCall call, AgentRun run) {
        if (call.isRecurring() || !KillableAgents.hasProcessesToKill(call.agent(), call.meta())) {
            return agents.run(call, run);
        }
        long end = System.nanoTime() + call.timeout().toNanos();
        long began = ProcessTable.ticksNow();
        var outcome = agents.run(call, run);
        if (call.action() == AgentAction.STOP && outcome.code() == ExitCode.OK) {
            return ended(call.resource(), outcome, run, end);
        }
        if (call.action() == AgentAction.MONITOR && outcome.code() == ExitCode.NOT_RUNNING) {
            // A probe ends an ownership as a stop does, but must touch nothing. Its failure brings the stop.
            var left = held.leaders(call.resource()).stream().filter(one -> one.startTicks() < began)
                    .toList();
            return left.isEmpty() ? outcome : failure("it does not run, but has left processes: ", left);
        }
        return outcome;
    }

    private AgentOutcome ended(String resource, AgentOutcome stopped, AgentRun run, long end) {
        var left = held.all(resource);
        var service = left.stream().filter(process -> !Keeper.is(process.pid())).toList();
        if (!service.isEmpty()) {
            LOG.warn("the stop of {} has left processes, which are ended now: {}", resource, names(service));
            service.forEach(process -> Posix.terminate(process.pid()));
        }
        long now = System.nanoTime();
        long killAt = now + Math.min(TIME_TO_END.toNanos(), (end - now) / 2);
        // Even a stop that has used up its timeout leaves its kill the time to work.
        long giveUpAt = now + Math.max(end - now, TIME_TO_END.toNanos());
        while (!left.isEmpty() || !ProcessTable.isReadable()) {
            if (System.nanoTime() - giveUpAt > 0) {
                return left.isEmpty()
                        ? new AgentOutcome.CouldNotRun("the daemon cannot read /proc")
                        : failure("its processes do not end, even by SIGKILL: ", left);
            }
            if (System.nanoTime() - killAt >= 0) {
                // The keeper ends by itself. Until then it catches the children of those that are killed.
                left.stream().map(Stat::pid).filter(pid -> !Keeper.is(pid)).forEach(Posix::kill);
            }
            if (!run.pause(PAUSE)) {
                return new AgentOutcome.CouldNotRun("cancelled");
            }
            left = held.all(resource);
        }
        return stopped;
    }

    private static AgentOutcome failure(String what, List<Stat> processes) {
        return new AgentOutcome.Exited(ExitCode.ERROR, what + names(processes), "");
    }

    private static String names(List<Stat> processes) {
        return processes.stream().limit(MOST_NAMED).map(one -> ProcessTable.describe(one.pid()))
                .collect(Collectors.joining(", "))
                + (processes.size() > MOST_NAMED ? " and " + (processes.size() - MOST_NAMED) + " more" : "");
    }
}
