package org.quorate.executor.isolation;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.executor.folders.ExecutorSettings;
import org.quorate.executor.folders.ExecutorSettings.Tracking;
import org.quorate.executor.tracking.ResourceCgroups;
import org.quorate.membership.priority.UrgentProcess;

/** How the guardian is run on this node. */
public record GuardianProgram(List<String> command, Path log) {

    public GuardianProgram {
        command = List.copyOf(command);
    }

    public static GuardianProgram of(ExecutorSettings settings) {
        return of(settings, settings.folders().guardian());
    }

    static GuardianProgram of(ExecutorSettings settings, Path script) {
        var cgroups = settings.tracking() == Tracking.CGROUPS
                ? ResourceCgroups.open(settings.nodeToken()).folder()
                : Optional.<Path>empty();
        var run = settings.folders().run();
        return new GuardianProgram(List.of("setsid", "perl", script.toString(), run.toString(),
                settings.nodeToken(), cgroups.map(Path::toString).orElse("-")), run.resolve("guardian.log"));
    }

    /** Starts the guardian that stays. It writes one line to that file when it is ready. */
    Process watch(Path ready) throws IOException {
        return UrgentProcess.start(builder().redirectOutput(ready.toFile()));
    }

    /** Starts a guardian that only does what is asked for, or is due now or in a moment. */
    Process runOnce() throws IOException {
        var builder = builder().redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.command().add("now");
        return UrgentProcess.start(builder);
    }

    private ProcessBuilder builder() {
        var builder = new ProcessBuilder(command.toArray(String[]::new));
        builder.environment().clear();
        builder.environment().put("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
        return builder.redirectInput(new File("/dev/null"))
                .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
    }
}
