package org.quorate.executor.operations;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.AttributePublisher;
import org.quorate.agent.ExitCode;
import org.quorate.agent.Shortage;
import org.quorate.agent.check.CheckSettings;
import org.quorate.agent.check.CheckState;
import org.quorate.agent.check.CheckState.Health;
import org.quorate.agent.check.Finding;
import org.quorate.agent.check.Subject;
import org.quorate.executor.check.CheckRunner;
import org.quorate.executor.launch.AgentRun;
import org.quorate.executor.linux.Rtnetlink;
import org.quorate.model.Problem;

/**
 * Runs resources of {@link CheckSettings#AGENT} inside the daemon. Such a resource is running while its state
 * file exists. Each recurring monitor makes one attempt and updates the node attribute. A failing check is
 * reported as running but degraded.
 */
public final class LocalChecks implements Operations {

    /** Runs the command of a script check. Its output is not evaluated. */
    @FunctionalInterface
    interface Commands {

        Finding run(Subject.Script script, Duration timeout, AgentRun run);
    }

    private final Path folder;
    private final Commands commands;
    private final AttributePublisher bulletin;
    private final CheckRunner checkRunner = new CheckRunner();
    /** A cache of the state files. */
    private final Map<String, CheckState> standings = new ConcurrentHashMap<>();
    private final Map<String, Shown> shown = new ConcurrentHashMap<>();

    /**
     * Prepares the checks of this node.
     *
     * @param folder where agents keep their state
     */
    public LocalChecks(Path folder, Commands commands, AttributePublisher bulletin) {
        this.folder = folder;
        this.commands = commands;
        this.bulletin = bulletin;
    }

    @Override
    public AgentOutcome run(AgentCall call, AgentRun run) {
        try {
            return switch (CheckSettings.read(call.resource(), call.parameters())) {
                case CheckSettings.Read.Settings(var settings) -> run(call, settings, run);
                case CheckSettings.Read.Wrong(var problems) -> switch (call.action()) {
                    case STOP -> stop(call, attribute(call));
                    case MONITOR -> call.isRecurring() ? wrong(problems) : probe(call);
                    default -> wrong(problems);
                };
            };
        } catch (IOException e) {
            return new AgentOutcome.CouldNotRun("the check cannot be made: " + e.getMessage());
        }
    }

    private AgentOutcome run(AgentCall call, CheckSettings settings, AgentRun run) throws IOException {
        return switch (call.action()) {
            case START -> {
                runAttempt(call, settings, run, Optional.empty());
                yield ended(ExitCode.OK);
            }
            case MONITOR -> call.isRecurring() ? monitor(call, settings, run) : probe(call);
            case STOP -> stop(call, settings.attribute());
            case RELOAD_AGENT, VALIDATE_ALL -> ended(ExitCode.OK);
            case RELOAD, PROMOTE, DEMOTE, NOTIFY, MIGRATE_TO, MIGRATE_FROM, META_DATA ->
                new AgentOutcome.Exited(ExitCode.UNIMPLEMENTED, "a check has no " + call.action().word(), "");
        };
    }

    private static AgentOutcome ended(ExitCode code) {
        return new AgentOutcome.Exited(code, "", "");
    }

    private static AgentOutcome wrong(List<Problem> problems) {
        return new AgentOutcome.Exited(ExitCode.CONFIGURED,
                problems.stream().map(Problem::toString).collect(Collectors.joining("; ")), "");
    }

    private static String attribute(AgentCall call) {
        return call.parameters().getOrDefault("name", call.resource());
    }

    private AgentOutcome probe(AgentCall call) {
        return ended(Files.exists(file(call)) ? ExitCode.OK : ExitCode.NOT_RUNNING);
    }

    private AgentOutcome monitor(AgentCall call, CheckSettings settings, AgentRun run) throws IOException {
        if (!Files.exists(file(call))) {
            standings.remove(call.resource());
            return ended(ExitCode.NOT_RUNNING);
        }
        var before = Optional.ofNullable(standings.get(call.resource())).or(() -> kept(call));
        var standing = runAttempt(call, settings, run, before);
        var now = standing.health() == Health.PASSES
                ? ended(ExitCode.OK)
                : new AgentOutcome.Exited(ExitCode.DEGRADED, "the check fails: " + standing.why(), "");
        return shown.compute(call.resource(),
                (_, last) -> last == null ? new Shown(now, System.nanoTime()) : last.next(now)).outcome();
    }

    /**
     * The outcome reported to the cluster. A change is reported a little later than the attribute, because
     * its log entry would invalidate the decision that the attribute triggered.
     *
     * @param since when the check last matched the reported outcome
     */
    private record Shown(AgentOutcome outcome, long since) {

        private static final Duration LATER = Duration.ofSeconds(1);

        Shown next(AgentOutcome now) {
            boolean isNew = !now.equals(outcome);
            return isNew && System.nanoTime() - since > LATER.toNanos()
                    ? new Shown(now, System.nanoTime())
                    : new Shown(outcome, isNew ? since : System.nanoTime());
        }
    }

    private CheckState runAttempt(AgentCall call, CheckSettings settings, AgentRun run,
            Optional<CheckState> before)
            throws IOException {
        var timeout = settings.timeout().compareTo(call.timeout()) < 0 ? settings.timeout() : call.timeout();
        var finding = switch (settings.subject()) {
            case Subject.Script script -> commands.run(script, timeout, run);
            case Subject.Interface(var name) -> link(name);
            default -> checkRunner.runAttempt(call.resource(), settings.subject(), timeout, run::isCancelled);
        };
        if (before.isPresent() && finding instanceof Finding.Failed(var why) && Shortage.explains(why)) {
            throw new IOException(why);
        }
        var standing = before.map(known -> known.after(finding, settings))
                .orElseGet(() -> CheckState.first(finding, settings));
        if (run.isCancelled()) {
            return before.orElse(standing);
        }
        if (!before.equals(Optional.of(standing)) || !standings.containsKey(call.resource())) {
            Files.writeString(file(call), standing.text() + "\n");
            standings.put(call.resource(), standing);
        }
        bulletin.say(settings.attribute(), standing.value(settings));
        return standing;
    }

    /** Asks the kernel, because the JDK does not see an interface that has no address. */
    private static Finding link(String name) {
        try {
            return switch (Rtnetlink.link(name)) {
                case UP -> new Finding.Passed();
                case DOWN -> new Finding.Failed(name + " is down, or has no link");
                case MISSING -> new Finding.Failed("there is no interface " + name);
            };
        } catch (IOException e) {
            return new Finding.Failed(String.valueOf(e.getMessage()));
        }
    }

    private AgentOutcome stop(AgentCall call, String attribute) throws IOException {
        standings.remove(call.resource());
        shown.remove(call.resource());
        Files.deleteIfExists(file(call));
        bulletin.say(attribute, "");
        return ended(ExitCode.OK);
    }

    private Path file(AgentCall call) {
        return folder.resolve("quorate-Check-" + call.resource() + ".state");
    }

    /** The state saved by an earlier run of the daemon. */
    private Optional<CheckState> kept(AgentCall call) {
        try {
            return CheckState.parse(Files.readString(file(call), StandardCharsets.UTF_8));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
