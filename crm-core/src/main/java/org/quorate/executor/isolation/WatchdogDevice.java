package org.quorate.executor.isolation;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A watchdog device (Linux, Documentation/watchdog).
 *
 * @param seconds the timeout to request from its driver; at least 1
 */
public record WatchdogDevice(Path path, int seconds) {

    private static final Pattern WORDS = Pattern.compile("(auto|/\\S+)(?:\\s+([1-9]\\d{0,2})s)?");

    /** Lets {@link WatchdogChoice} choose the device. */
    private static final Path ANY = Path.of("auto");

    public WatchdogDevice {
        if (seconds < 1) {
            throw new IllegalArgumentException(
                    "a watchdog's timeout must be at least 1 s, not " + seconds + " s");
        }
    }

    /** Parses {@code auto} or a path, with an optional timeout such as {@code 2s}. */
    public static Optional<WatchdogDevice> parse(String text, int defaultSeconds) {
        var words = WORDS.matcher(text);
        return words.matches()
                ? Optional.of(new WatchdogDevice(Path.of(words.group(1)),
                        words.group(2) == null ? defaultSeconds : Integer.parseInt(words.group(2))))
                : Optional.empty();
    }

    boolean isAny() {
        return path.equals(ANY);
    }

    WatchdogDevice at(Path other) {
        return new WatchdogDevice(other, seconds);
    }
}
