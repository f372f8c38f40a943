package org.quorate.executor.isolation;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A watchdog device (Linux, Documentation/watchdog).
 *
 * @param seconds the timeout to request from its driver; at least 1
 */
public record WatchdogDevice(Path path, int seconds) {

    private static final Logger LOG = LoggerFactory.getLogger(WatchdogDevice.class);
    private static final Path CLASS = Path.of("/sys/class/watchdog");
    private static final int LOADING_SECONDS = 10;
    private static final Pattern WORDS = Pattern.compile("(auto|/\\S+)(?:\\s+([1-9]\\d{0,2})s)?");

    /** Lets {@link #found} choose the device. */
    private static final Path ANY = Path.of("auto");

    public WatchdogDevice {
        if (seconds < 1) {
            throw new IllegalArgumentException(
                    "a watchdog's timeout must be at least 1 s, not " + seconds + " s");
        }
    }

    /** Parses {@code auto} or a path, with an optional timeout such as {@code 2s}. The default is 1 s. */
    public static Optional<WatchdogDevice> parse(String text) {
        var words = WORDS.matcher(text);
        return words.matches()
                ? Optional.of(new WatchdogDevice(Path.of(words.group(1)),
                        words.group(2) == null ? 1 : Integer.parseInt(words.group(2))))
                : Optional.empty();
    }

    /**
     * Resolves the device; empty if there is none. For {@code auto} it picks the first unused one, hardware
     * before software, and loads softdog as a last resort.
     */
    Optional<WatchdogDevice> found() {
        if (!path.equals(ANY)) {
            return Files.exists(path) ? Optional.of(this) : Optional.empty();
        }
        return free(CLASS).or(() -> {
            loadSoftware();
            return free(CLASS);
        }).map(device -> new WatchdogDevice(device, seconds));
    }

    static Optional<Path> free(Path kinds) {
        try (var devices = Files.list(kinds)) {
            return devices.filter(device -> !said(device, "state").equals("active"))
                    .min(Comparator
                            .comparing((Path device) -> said(device, "identity").startsWith("Software"))
                            .thenComparing(Comparator.naturalOrder()))
                    .map(device -> Path.of("/dev").resolve(device.getFileName()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static String said(Path device, String name) {
        try {
            return Files.readString(device.resolve(name)).strip();
        } catch (IOException e) {
            return "";
        }
    }

    private static void loadSoftware() {
        try {
            var process = new ProcessBuilder("modprobe", "softdog", "nowayout=0")
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD).redirectInput(new File("/dev/null"))
                    .start();
            if (!process.waitFor(LOADING_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            LOG.debug("no modprobe: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
