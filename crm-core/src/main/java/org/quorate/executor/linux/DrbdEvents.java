package org.quorate.executor.linux;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.membership.priority.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports when a local DRBD resource loses its disk or goes down. Uses {@code drbdsetup events2}. */
public final class DrbdEvents implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DrbdEvents.class);
    /**
     * The process dies when its input ends, and so with the daemon, however that ends. RHEL 8 lacks
     * {@code setpriv --pdeathsig}.
     */
    public static final List<String> COMMAND = List.of("/bin/sh", "-c", """
            PATH=$PATH:/usr/sbin:/sbin
            command -v drbdsetup >/dev/null || exit
            exec 3<&0
            { read -r _ <&3; kill -9 $$; } >/dev/null 2>&1 &
            exec drbdsetup events2 all </dev/null""");
    private static final Pattern LOSS = Pattern
            .compile("^(?:destroy resource|change device(?=.* disk:(?:Failed|Diskless))) name:(\\S+)");

    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    /**
     * Prepares to read the events that the command prints.
     *
     * @param lost receives DRBD's resource name, on a separate thread; must return quickly
     */
    public DrbdEvents(List<String> command, Consumer<String> lost) {
        Threads.start(Thread.ofPlatform().name("drbd-events").daemon(), () -> listen(command, lost));
    }

    private void listen(List<String> command, Consumer<String> lost) {
        try {
            var process = new ProcessBuilder(command).redirectErrorStream(true).start();
            var _ = closed.thenRun(process::destroyForcibly);
            try (var lines = process.inputReader(StandardCharsets.UTF_8)) {
                lines.lines().map(LOSS::matcher).filter(Matcher::find)
                        .forEach(loss -> lost.accept(loss.group(1)));
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("cannot read DRBD events: {}", e.getMessage());
        }
    }

    @Override
    public void close() {
        closed.complete(null);
    }
}
