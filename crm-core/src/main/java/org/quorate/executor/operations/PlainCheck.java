package org.quorate.executor.operations;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.agent.Vault;
import org.quorate.agent.check.CheckSettings;
import org.quorate.executor.folders.AgentOutput;
import org.quorate.executor.folders.ExecutorSettings;
import org.quorate.executor.folders.ExecutorSettings.Folders;
import org.quorate.executor.folders.ExecutorSettings.Tracking;
import org.quorate.executor.folders.OutputFolder;
import org.quorate.executor.launch.AgentLauncher;
import org.quorate.executor.launch.AgentRun;
import org.quorate.executor.tracking.ResourceCgroups;
import org.quorate.model.text.Printable;

/**
 * Runs one action of a check when its agent is called as a program. It uses the same code and state file as
 * the daemon, and sets the attribute with {@code attrd_updater}.
 */
public final class PlainCheck {

    private static final String PARAMETER = "OCF_RESKEY_";
    private static final String META = PARAMETER + "CRM_meta_";
    private static final Duration LONGEST = Duration.ofHours(1);
    /** The timeout of attrd_updater. */
    private static final Duration UPDATE_LIMIT = Duration.ofSeconds(15);

    private PlainCheck() {}

    /** Returns the exit status. Arguments and environment follow OCF 1.1. */
    public static int run(List<String> arguments, Map<String, String> environment, PrintStream err) {
        var action = arguments.size() == 1 ? AgentAction.of(arguments.getFirst()) : AgentAction.of("");
        if (action.isEmpty()) {
            err.println("usage: quorated --check ACTION    as the agent ocf:quorate:Check calls it");
            return ExitCode.ARGS.number();
        }
        try {
            var outcome = run(action.get(), environment, err);
            if (outcome instanceof AgentOutcome.Exited(_, var why, _) && !why.isEmpty()) {
                err.println(AgentOutput.REASON_PREFIX + Printable.line(why));
            }
            return outcome.code().number();
        } catch (IOException e) {
            err.println(AgentOutput.REASON_PREFIX + "cannot keep its state: " + Printable.line(e.toString()));
            return ExitCode.ERROR.number();
        }
    }

    private static AgentOutcome run(AgentAction action, Map<String, String> environment, PrintStream err)
            throws IOException {
        var state = Path.of(environment.getOrDefault("HA_RSCTMP", Folders.DEFAULT_AGENT_STATE.toString()));
        var folder = state.resolve("quorate-Check");
        var helpers = Path.of(environment.getOrDefault("HA_SBIN_DIR", "/usr/sbin"));
        var settings = new ExecutorSettings(new Folders(Folders.DEFAULT_OCF_ROOT, folder, helpers,
                Folders.DEFAULT_FENCE_AGENTS, state, folder), "check", 1, Tracking.MARKS);
        for (var each : List.of(settings.operations(), settings.output(), settings.work())) {
            Files.createDirectories(each);
        }
        var launcher = new AgentLauncher(settings, ResourceCgroups.none(),
                new OutputFolder(settings.output()),
                Vault.NONE);
        var checks = new LocalChecks(state, new ScriptChecks(launcher),
                (attribute, value) -> tell(helpers, attribute, value, err));
        return checks.run(call(action, environment), new AgentRun());
    }

    private static AgentCall call(AgentAction action, Map<String, String> environment) {
        var parameters = new TreeMap<String, String>();
        var meta = new TreeMap<String, String>();
        environment.forEach((name, value) -> {
            if (name.startsWith(META)) {
                meta.put(name.substring(META.length()), value);
            } else if (name.startsWith(PARAMETER)) {
                parameters.put(name.substring(PARAMETER.length()), value);
            }
        });
        meta.remove("interval", "0");
        parameters.remove("crm_feature_set");
        return new AgentCall(environment.getOrDefault("OCF_RESOURCE_INSTANCE", "default"),
                CheckSettings.AGENT,
                action, parameters, meta, LONGEST);
    }

    /**
     * Runs attrd_updater in the caller's environment, which locates the daemon. Without a cluster that fails,
     * but the check itself still succeeds.
     */
    private static void tell(Path helpers, String attribute, String value, PrintStream err) {
        var found = helpers.resolve("attrd_updater");
        var command = new ArrayList<>(
                List.of(Files.isExecutable(found) ? found.toString() : "attrd_updater", "-n", attribute));
        command.addAll(value.isEmpty() ? List.of("-D") : List.of("-U", value));
        var why = "";
        try {
            var process = new ProcessBuilder(command).redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.INHERIT)
                    .start();
            if (!process.waitFor(UPDATE_LIMIT)) {
                process.destroyForcibly();
                why = "attrd_updater hangs";
            } else if (process.exitValue() != 0) {
                why = "attrd_updater exited with " + process.exitValue();
            }
        } catch (IOException e) {
            why = String.valueOf(e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!why.isEmpty()) {
            err.println("the attribute " + Printable.line(attribute + "=" + value) + " was not set: "
                    + why);
        }
    }
}
