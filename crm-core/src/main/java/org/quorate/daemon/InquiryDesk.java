package org.quorate.daemon;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.quorate.agent.AgentCall;
import org.quorate.agent.Objection;
import org.quorate.agent.WitnessProbe;
import org.quorate.codec.CommandCodec;
import org.quorate.daemon.witness.WitnessProbes;
import org.quorate.executor.operations.Validations;
import org.quorate.membership.AgreedLog;
import org.quorate.membership.Submission;
import org.quorate.state.Command;

/** Asks other nodes through the log whether they could run resources, and answers when this one is asked. */
final class InquiryDesk {

    /** Longer than a node needs to run its agents, and shorter than the shell's timeout. */
    private static final Duration LIMIT = Duration.ofSeconds(24);

    private final String life;
    private final Function<List<AgentCall>, List<Objection>> objections;
    private final Supplier<AgreedLog> log;
    private final Map<String, CompletableFuture<Optional<List<Objection>>>> awaited;

    /**
     * Creates the desk.
     *
     * @param life names this run of the daemon, so that a later run ignores replayed inquiries
     * @param machine answers an inquiry without calls
     */
    InquiryDesk(String life, Validations validations, WitnessProbes witness, Supplier<List<String>> machine,
            Supplier<AgreedLog> log) {
        this.life = life;
        objections = calls -> calls.isEmpty()
                ? machine.get().stream().map(why -> new Objection("", Objection.Kind.INVALID, why)).toList()
                : WitnessProbe.of(calls.getFirst())
                        .map(probe -> witness.take(probe)
                                .map(why -> new Objection("", Objection.Kind.INVALID, why)).stream().toList())
                        .orElseGet(() -> validations.of(calls));
        this.log = log;
        awaited = new ConcurrentHashMap<>();
    }

    /**
     * Asks a daemon process to validate the calls and returns its objections. Empty if it does not answer
     * within 24 s.
     */
    CompletionStage<Optional<List<Objection>>> ask(String whom, List<AgentCall> calls) {
        var id = UUID.randomUUID().toString();
        var answer = new CompletableFuture<Optional<List<Objection>>>();
        awaited.put(id, answer);
        if (whom.equals(life)) {
            Thread.startVirtualThread(() -> answer.complete(Optional.of(objections.apply(calls))));
        } else {
            submit(new Command.Inquiry(id, whom, calls, Instant.now())).thenAccept(submission -> {
                if (submission instanceof Submission.Refused) {
                    answer.complete(Optional.empty());
                }
            });
        }
        return answer.completeOnTimeout(Optional.empty(), LIMIT.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((_, _) -> awaited.remove(id));
    }

    /** Handles an applied log entry without blocking. */
    void heard(Command command) {
        if (command instanceof Command.Inquiry(var id, var whom, var calls, _) && whom.equals(life)) {
            Thread.startVirtualThread(
                    () -> submit(new Command.InquiryAnswered(id, objections.apply(calls), Instant.now())));
        } else if (command instanceof Command.InquiryAnswered(var id, var answered, _)) {
            Optional.ofNullable(awaited.get(id))
                    .ifPresent(answer -> answer.complete(Optional.of(answered)));
        }
    }

    private CompletionStage<Submission> submit(Command command) {
        return log.get().submit(CommandCodec.encode(command), LIMIT);
    }
}
