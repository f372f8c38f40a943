package org.quorate.executor.operations;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentCatalog;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.agent.Objection;
import org.quorate.agent.check.CheckSettings;
import org.quorate.executor.launch.AgentLauncher;
import org.quorate.executor.launch.AgentRun;
import org.quorate.model.text.Durations;
import org.quorate.model.text.Printable;

/** Validates resources with this node's agents, without starting them. Thread-safe. */
public final class Validations {

    /** No further validation starts after this time. */
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final int AT_ONCE = 4;
    private static final int MOST_CHARACTERS = 400;

    private final AgentLauncher launcher;
    private final AgentCatalog catalog;
    private final Semaphore permits = new Semaphore(AT_ONCE, true);

    public Validations(AgentLauncher launcher, AgentCatalog catalog) {
        this.launcher = launcher;
        this.catalog = catalog;
    }

    /** Blocks for at most 10 s plus the timeout of the last call. */
    public List<Objection> of(List<AgentCall> calls) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var answers = calls.stream()
                    .map(call -> CompletableFuture.supplyAsync(() -> inTurn(call), threads)).toList();
            return answers.stream().flatMap(answer -> answer.join().stream()).toList();
        }
    }

    private Optional<Objection> inTurn(AgentCall call) {
        try {
            if (permits.tryAcquire(LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    return validated(call);
                } finally {
                    permits.release();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return objection(call, Objection.Kind.UNANSWERED, "the time limit was used up by other agents");
    }

    /** Skips checks: their parameters were validated when they were entered. */
    private Optional<Objection> validated(AgentCall call) {
        return switch (catalog.metadata(call.agent())) {
            case AgentCatalog.Lookup.Unknown(var why) -> objection(call, Objection.Kind.NO_AGENT, why);
            case AgentCatalog.Lookup.Unreadable(var why) -> objection(call, Objection.Kind.UNANSWERED, why);
            case AgentCatalog.Lookup.Found(var metadata) -> call.agent().isOcf()
                    && metadata.supports(AgentAction.VALIDATE_ALL)
                    && !call.agent().equals(CheckSettings.AGENT)
                            ? judged(call, new ExplainedOperations(launcher).run(call, new AgentRun()))
                            : Optional.empty();
        };
    }

    private static Optional<Objection> judged(AgentCall call, AgentOutcome outcome) {
        return switch (outcome) {
            case AgentOutcome.Exited(var code, var why, _) ->
                code.isHealthy() || code == ExitCode.UNIMPLEMENTED
                        || code == ExitCode.NOT_RUNNING
                                ? Optional.empty()
                                : objection(call, Objection.Kind.INVALID, why.isEmpty() ? code.text() : why);
            case AgentOutcome.NotInstalled(var why) -> objection(call, Objection.Kind.NO_AGENT, why);
            case AgentOutcome.CouldNotRun(var why) -> objection(call, Objection.Kind.UNANSWERED, why);
            case AgentOutcome.TimedOut(var after, _, _) -> objection(call, Objection.Kind.UNANSWERED,
                    "validate-all did not end within " + Durations.text(after));
        };
    }

    private static Optional<Objection> objection(AgentCall call, Objection.Kind kind, String why) {
        return Optional.of(new Objection(call.resource(), kind,
                Printable.line(why.substring(0, Math.min(why.length(), MOST_CHARACTERS)))));
    }
}
