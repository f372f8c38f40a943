package org.quorate.executor.systemd;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.freedesktop.dbus.errors.NoReply;
import org.freedesktop.dbus.exceptions.DBusException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Retries requests to systemd until a deadline. */
record UnitWait(long until, BooleanSupplier cancelled) {

    private static final Logger LOG = LoggerFactory.getLogger(UnitWait.class);

    /** The polling interval while a unit changes state. */
    private static final Duration PAUSE = Duration.ofMillis(20);

    /** The action timed out or was cancelled. */
    static final class Late extends Exception {

        private static final long serialVersionUID = 1;
    }

    /** A request to systemd. */
    @FunctionalInterface
    interface Question {

        String ask() throws DBusException;
    }

    /** One that nobody cancels. */
    static UnitWait of(Duration limit) {
        return new UnitWait(System.nanoTime() + limit.toNanos(), () -> false);
    }

    /** Retries while systemd is busy, as during a reload. */
    String ask(Question question) throws DBusException, Late {
        while (true) {
            try {
                return question.ask();
            } catch (NoReply e) {
                LOG.debug("systemd is busy: {}", e.getMessage());
                pause();
            }
        }
    }

    String until(Question question, Predicate<String> isEnough) throws DBusException, Late {
        while (true) {
            var answer = ask(question);
            if (isEnough.test(answer)) {
                return answer;
            }
            pause();
        }
    }

    private void pause() throws Late {
        if (cancelled.getAsBoolean() || System.nanoTime() - until > 0) {
            throw new Late();
        }
        try {
            Thread.sleep(PAUSE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Late();
        }
    }
}
