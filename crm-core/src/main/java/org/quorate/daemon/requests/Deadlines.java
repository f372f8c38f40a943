package org.quorate.daemon.requests;

import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.model.text.Durations;

/** Waits for the answer to a request. */
public final class Deadlines {

    /** The time for one request. */
    public static final Duration LIMIT = Duration.ofSeconds(3);

    private Deadlines() {}

    public static IOException passed() {
        return new IOException("does not answer within " + Durations.text(LIMIT));
    }

    /** The deadline is on {@link System#nanoTime}. */
    public static <T> T await(Future<T> answer, long deadline) throws IOException {
        try {
            return answer.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            throw passed();
        } catch (ExecutionException e) {
            var cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IOException(cause instanceof ConnectException
                    ? "cannot be reached"
                    : Objects.requireNonNullElse(cause.getMessage(), cause.toString()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("was given up, because the daemon ends", e);
        }
    }
}
