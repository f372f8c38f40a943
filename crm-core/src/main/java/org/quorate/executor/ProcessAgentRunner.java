package org.quorate.executor;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.AgentResult;
import org.quorate.agent.AgentRunner;
import org.quorate.executor.launch.AgentRun;
import org.quorate.executor.linux.Posix;
import org.quorate.executor.operations.Reloads;
import org.quorate.executor.tracking.ResourceTraces;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs agents as processes. */
final class ProcessAgentRunner implements AgentRunner {

    private static final Logger LOG = LoggerFactory.getLogger(ProcessAgentRunner.class);

    private final Reloads operations;
    private final JobQueue jobs;
    private final RecurringMonitors monitors;
    private final ResourceTraces traces;
    private final Consumer<AgentResult> report;
    private final Map<Long, AgentRun> open = new ConcurrentHashMap<>();
    /** The resource of each start and promotion that waits for its turn, by ticket. */
    private final Map<Long, String> queuedClaims = new ConcurrentHashMap<>();

    ProcessAgentRunner(Reloads operations, JobQueue jobs, RecurringMonitors monitors,
            ResourceTraces traces, Consumer<AgentResult> report) {
        this.operations = operations;
        this.jobs = jobs;
        this.monitors = monitors;
        this.traces = traces;
        this.report = report;
    }

    @Override
    public void run(long ticket, AgentCall call) {
        if (call.action() == AgentAction.STOP || call.action() == AgentAction.DEMOTE) {
            monitors.end(call.resource());
        }
        var run = new AgentRun();
        if (open.putIfAbsent(ticket, run) != null) {
            throw new IllegalStateException("ticket " + ticket + " is open already");
        }
        if (call.action() == AgentAction.START || call.action() == AgentAction.PROMOTE) {
            queuedClaims.put(ticket, call.resource());
        }
        if (!jobs.submit(JobQueue.Kind.OPERATION.of(call), call.resource(), call.urgency(),
                () -> perform(ticket, call, run))) {
            queuedClaims.remove(ticket);
            var why = new AgentOutcome.CouldNotRun(JobQueue.LONGEST + " operations are already queued");
            var now = Posix.bootTime();
            finish(new AgentResult(ticket, why, now, now));
        }
    }

    @Override
    public void cancel(long ticket) {
        var run = open.get(ticket);
        if (run != null) {
            run.cancel();
        }
    }

    @Override
    public void cancelQueuedClaims(Set<String> resources) {
        queuedClaims.forEach((ticket, resource) -> {
            if (resources.contains(resource)) {
                cancel(ticket);
            }
        });
    }

    void cancelAll() {
        open.values().forEach(AgentRun::cancel);
    }

    private void perform(long ticket, AgentCall call, AgentRun run) {
        queuedClaims.remove(ticket);
        var started = Posix.bootTime();
        var reloadable = operations.ask(call);
        var outcome = traces.watch(call, () -> operations.run(call, run));
        var ended = Posix.bootTime();
        LOG.debug("ran agent resource={} agent={} action={} code={} ms={}", call.resource(), call.agent(),
                call.action().word(), outcome.code().number(), ended.minus(started).toMillis());
        finish(new AgentResult(ticket, outcome, started, ended, reloadable.get()));
    }

    private void finish(AgentResult result) {
        open.remove(result.ticket());
        report.accept(result);
    }
}
