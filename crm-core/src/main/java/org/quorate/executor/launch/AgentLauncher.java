package org.quorate.executor.launch;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.agent.Shortage;
import org.quorate.agent.Vault;
import org.quorate.executor.folders.AgentOutput;
import org.quorate.executor.folders.ExecutorSettings;
import org.quorate.executor.folders.OutputFolder;
import org.quorate.executor.linux.NodeAddress;
import org.quorate.executor.tracking.ResourceCgroups;
import org.quorate.model.AgentName;
import org.quorate.model.text.Durations;

/** Runs an agent and blocks until it ends. */
public final class AgentLauncher {

    private static final String HEARTBEAT = "heartbeat";
    private static final String PLUGIN = "nagios";

    private final ExecutorSettings settings;
    private final AgentFiles files;
    private final AgentEnvironment environment;
    private final OutputFolder output;
    private final Unsealing unsealing;
    private final StartedPlugins checks;
    private final AtomicLong number = new AtomicLong();

    public AgentLauncher(ExecutorSettings settings, ResourceCgroups cgroups, OutputFolder output,
            Vault vault) {
        this.settings = settings;
        this.files = new AgentFiles(settings);
        this.environment = new AgentEnvironment(settings, cgroups);
        this.output = output;
        this.unsealing = new Unsealing(vault);
        this.checks = new StartedPlugins(settings.folders().run().resolve("checks"));
    }

    /** One of the commands that stand in for Pacemaker's and Corosync's. */
    public Path helper(String name) {
        return settings.folders().helpers().resolve(name);
    }

    /** Tells the neighbours that an address is here, as the agent does at its start. */
    public void announce(NodeAddress address) {
        var ip = address.address().getHostAddress().replaceFirst("%.*", "");
        var _ = command(List.of(helper("announce-address").toString(), address.nic(), ip, "5", "200"),
                Duration.ofSeconds(5), new AgentRun());
    }

    public AgentFiles files() {
        return files;
    }

    public AgentOutcome run(AgentCall call, AgentRun run) {
        return run(call, run, _ -> {});
    }

    /**
     * Runs the agent to its end.
     *
     * @param status receives the raw exit status, if the agent exited
     */
    public AgentOutcome run(AgentCall call, AgentRun run, IntConsumer status) {
        return switch (call.agent().standard()) {
            case "ocf" -> run(call, run, List.of(call.action().word()), status);
            case PLUGIN -> checks.run(call, run, look -> run(look, run,
                    NagiosConvention.arguments(look.parameters()), status));
            case "lsb", "service", "heartbeat" -> LsbConvention.word(call.action())
                    .map(word -> run(call, run, arguments(call, word), status))
                    .orElse(new AgentOutcome.Exited(ExitCode.UNIMPLEMENTED,
                            "a script has no " + call.action().word(), ""));
            default -> new AgentOutcome.CouldNotRun("agents of standard " + call.agent().standard()
                    + " cannot be run as a resource; use ocf, systemd, lsb, heartbeat or nagios");
        };
    }

    private static List<String> arguments(AgentCall call, String word) {
        var arguments = new ArrayList<String>();
        if (call.agent().standard().equals(HEARTBEAT)) {
            arguments.addAll(HeartbeatConvention.places(call.parameters()));
        }
        arguments.add(word);
        return arguments;
    }

    private AgentOutcome run(AgentCall call, AgentRun run, List<String> arguments, IntConsumer told) {
        var file = files.path(call.agent()).orElseThrow();
        if (!file.toFile().isFile()) {
            return new AgentOutcome.NotInstalled(
                    "there is no " + call.agent() + " on this node (" + file + ")");
        }
        if (!file.toFile().canExecute()) {
            var why = file + " is not executable";
            return call.isRecurring()
                    ? new AgentOutcome.CouldNotRun(why)
                    : new AgentOutcome.Exited(ExitCode.PERMISSION, why, "");
        }
        var command = new ArrayList<>(List.of(file.toString()));
        command.addAll(arguments);
        var spawn = Keeper.above(new AgentProcess.Spawn(command, environment.of(call), ""), call, settings);
        return switch (launch(spawn, call.timeout(), run, AgentOutput.KEPT)) {
            case Ended.Ran(AgentProcess.End.Exited(int status), var out, var error) -> {
                var outcome = exited(call, status, out, error);
                var shortage = ShortOfProcesses.during(call, outcome.code(), error,
                        (trial, limit) -> command(trial, limit, run));
                if (shortage.isPresent()) {
                    yield new AgentOutcome.CouldNotRun(shortage.get());
                }
                told.accept(status);
                yield outcome;
            }
            case Ended.Ran(AgentProcess.End.OutOfTime _, var out, var error) ->
                new AgentOutcome.TimedOut(call.timeout(), error + out);
            case Ended.Ran(AgentProcess.End.Cancelled _, _, _) ->
                new AgentOutcome.CouldNotRun("cancelled");
            case Ended.NotStarted(var why) -> new AgentOutcome.CouldNotRun(why);
        };
    }

    /** Runs a local command and returns its output; empty if it cannot be run. */
    public String ask(List<String> question, Duration timeout, AgentRun run) {
        return switch (command(question, timeout, run)) {
            case Ended.Ran(_, var out, var error) -> out + error;
            case Ended.NotStarted _ -> "";
        };
    }

    /** Runs a command that belongs to no resource. */
    public Ended command(List<String> command, Duration timeout, AgentRun run) {
        return command(command, Map.of(), timeout, run);
    }

    /** Runs a command with additional environment variables. */
    public Ended command(List<String> command, Map<String, String> variables, Duration timeout,
            AgentRun run) {
        return ShortOfProcesses
                .judged(launch(new AgentProcess.Spawn(command, environment.with(variables), ""),
                        timeout, run, AgentOutput.KEPT));
    }

    /** The result of a run. */
    public sealed interface Ended {

        record Ran(AgentProcess.End end, String out, String error) implements Ended {}

        record NotStarted(String why) implements Ended {}

        /** Describes the failure; empty for exit status 0. */
        default Optional<String> failure(Duration timeout) {
            return switch (this) {
                case Ran(AgentProcess.End.Exited(int status), var out, var error) -> {
                    var last = AgentOutput.lastLine(error + out);
                    yield status == 0
                            ? Optional.empty()
                            : Optional.of("it exited with " + status + (last.isEmpty() ? "" : ": " + last));
                }
                case Ran _ -> Optional.of("it did not end within " + Durations.text(timeout));
                case NotStarted(var why) -> Optional.of(why);
            };
        }
    }

    /** Runs any command like an agent, and keeps {@code kept} bytes of its output. */
    Ended launch(AgentProcess.Spawn spawn, Duration timeout, AgentRun run, int kept) {
        if (run.isCancelled()) {
            return new Ended.NotStarted("cancelled");
        }
        var out = output.open("out", kept);
        var error = output.open("err", kept);
        try {
            var told = unsealing.of(spawn);
            var process = AgentProcess.start(told.spawn(), record(), settings, out, error);
            run.started(process);
            var end = process.await(timeout);
            return new Ended.Ran(end, told.masked(out.text()), told.masked(error.text()));
        } catch (Unsealing.SealedElsewhere e) {
            return new Ended.NotStarted(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return new Ended.NotStarted(Shortage.NO_PROCESS + e.getMessage());
        } catch (InterruptedException e) {
            run.cancel();
            Thread.currentThread().interrupt();
            return new Ended.NotStarted("the executor was shut down");
        } finally {
            output.close(out);
            output.close(error);
        }
    }

    /** Runs an OCF agent's meta-data action. The process carries no resource mark. */
    Ended metadata(AgentName agent, Path file, Duration timeout) {
        var variables = new TreeMap<>(environment.common());
        environment.ocf(variables, agent.type(), agent);
        var command = List.of(file.toString(), AgentAction.META_DATA.word());
        return launch(new AgentProcess.Spawn(command, variables, ""), timeout, new AgentRun(),
                AgentOutput.LONGEST);
    }

    /** Runs a Nagios plugin with --help. */
    Ended help(Path file, Duration timeout) {
        return launch(new AgentProcess.Spawn(List.of(file.toString(), "--help"), environment.common(), ""),
                timeout, new AgentRun(), AgentOutput.LONGEST);
    }

    /** Runs a fence agent. It takes no arguments and reads its parameters from stdin. */
    public Ended fence(Path file, String input, Duration timeout, AgentRun run) {
        var variables = environment.common();
        // With this, the agents' library lifts its own limits of 3 to 20 s, and leaves the timeout to us.
        variables.put("PCMK_service", "pacemaker-fenced");
        var spawn = new AgentProcess.Spawn(List.of(file.toString()), variables, input);
        return launch(spawn, timeout, run, AgentOutput.LONGEST);
    }

    /** Runs cluster-glue's command {@code stonith}. */
    public Ended glue(List<String> arguments, Map<String, String> variables, Duration timeout, AgentRun run) {
        var command = new ArrayList<>(List.of(files.glue().command().toString()));
        command.addAll(arguments);
        var all = environment.common();
        all.putAll(variables);
        return launch(new AgentProcess.Spawn(command, all, ""), timeout, run, AgentOutput.LONGEST);
    }

    private Path record() {
        return settings.operations()
                .resolve(ProcessHandle.current().pid() + "-" + Long.toHexString(number.incrementAndGet()));
    }

    private static AgentOutcome exited(AgentCall call, int status, String out, String error) {
        if (call.agent().standard().equals(PLUGIN)) {
            var meaning = NagiosConvention.meaning(status);
            return new AgentOutcome.Exited(meaning,
                    meaning == ExitCode.OK ? "" : NagiosConvention.text(out, error), error + out);
        }
        var meaning = switch (call.agent().standard()) {
            case "ocf" -> ExitCode.of(status);
            case HEARTBEAT -> HeartbeatConvention.meaning(call.action(), status, out + error);
            default -> LsbConvention.meaning(call.action(), status);
        };
        return new AgentOutcome.Exited(meaning, reason(call, meaning, status, error), error + out);
    }

    /** The agent's exit reason. Without one, its raw status and the last line of its stderr. */
    private static String reason(AgentCall call, ExitCode meaning, int status, String error) {
        var reason = AgentOutput.exitReason(error);
        if (!reason.isEmpty()) {
            return reason;
        }
        var end = status > 128 && status < 160
                ? "killed by signal " + (status - 128)
                : call.agent().isOcf() && meaning.number() != status ? "it exited with " + status : "";
        var last = meaning.isHealthy() || meaning == ExitCode.NOT_RUNNING ? "" : AgentOutput.lastLine(error);
        return end.isEmpty() || last.isEmpty() ? end + last : end + ": " + last;
    }
}
