package org.quorate.crmsh.demo;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.quorate.crmsh.lab.Poller;

/** Reports the outages and answers that the polling client sees. Not thread-safe. */
final class ClientWatch {

    private final Poller poller;
    private final Service service;
    private final BiConsumer<String, String> events;
    private long seen = System.nanoTime();
    private long answers;
    private long lastGood;
    private boolean isOutageReported;
    private String servedBy = "";
    private Duration longest = Duration.ZERO;

    ClientWatch(Poller poller, Service service, BiConsumer<String, String> events) {
        this.poller = poller;
        this.service = service;
        this.events = events;
    }

    /** Reports the answers received since the last call. */
    void look() {
        for (var answer : poller.since(seen)) {
            seen = answer.nanos() + 1;
            if (answer.ok()) {
                good(answer);
            } else if (lastGood != 0 && !isOutageReported
                    && answer.nanos() - lastGood > service.noiseLimit().toNanos()) {
                isOutageReported = true;
                events.accept("client", "no answer: " + answer.text());
            }
        }
    }

    private void good(Poller.Answer answer) {
        answers++;
        var silence = Duration.ofNanos(lastGood == 0 ? 0 : answer.nanos() - lastGood);
        if (silence.compareTo(service.noiseLimit()) > 0) {
            events.accept("client",
                    answer.text() + " answers, after " + silence.toMillis() + " ms of silence");
        } else if (!answer.text().equals(servedBy)) {
            events.accept("client", answer.text() + " answers at " + service.place());
        }
        servedBy = answer.text();
        isOutageReported = false;
        lastGood = answer.nanos();
        longest = silence.compareTo(longest) > 0 ? silence : longest;
    }

    /** The status line for the bottom of the screen. */
    String summary(long now) {
        var state = lastGood == 0
                ? "no answer yet"
                : now - lastGood > service.noiseLimit().toNanos()
                        ? "silence for " + (now - lastGood) / 1_000_000 + " ms"
                        : servedBy + " answers";
        return service.place() + "  " + state + "  (" + answers + " answers, longest silence "
                + longest.toMillis()
                + " ms)";
    }

    Optional<String> servedBy() {
        return servedBy.isEmpty() ? Optional.empty() : Optional.of(servedBy);
    }
}
