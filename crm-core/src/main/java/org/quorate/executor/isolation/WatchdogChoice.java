package org.quorate.executor.isolation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.executor.folders.GuardianNotes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses the device that the guardian feeds, and names it in the run folder ({@code Watchdog.pm}). */
final class WatchdogChoice {

    private static final Logger LOG = LoggerFactory.getLogger(WatchdogChoice.class);

    private final Path run;
    private final Optional<WatchdogDevice> wanted;
    private final WatchdogDrivers drivers;
    private final Set<Path> rejected = new HashSet<>();

    WatchdogChoice(Path run, Optional<WatchdogDevice> wanted, WatchdogDrivers drivers) {
        this.run = run;
        this.wanted = wanted;
        this.drivers = drivers;
    }

    /** The device that the guardian has been told of. */
    Optional<Path> named() throws IOException {
        return read(run).map(WatchdogDevice::path);
    }

    private static Optional<WatchdogDevice> read(Path run) throws IOException {
        var file = run.resolve("watchdog");
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        var words = Files.readString(file).strip().split(" ", 2);
        return words.length < 2 ? Optional.empty() : WatchdogDevice.parse(words[1] + " " + words[0] + "s", 1);
    }

    void reject(Path device, String flaw) {
        rejected.add(device);
        LOG.warn("the watchdog {} is not used, because it {}", device, flaw);
    }

    /** Names the best device that has not been rejected, or none. */
    void nameNext() throws IOException {
        var device = armed();
        if (device.isEmpty()) {
            // What is unfit resets nothing, so nobody needs to go on feeding it.
            Files.deleteIfExists(run.resolve("watchdog-on"));
            device = wanted.flatMap(setting -> found(setting).map(setting::at));
        }
        if (device.isPresent()) {
            GuardianNotes.write(run.resolve("watchdog"),
                    List.of(device.get().seconds() + " " + device.get().path()));
        } else {
            Files.deleteIfExists(run.resolve("watchdog"));
            wanted.ifPresent(missing -> LOG.warn("there is no watchdog device={}", missing.path()));
        }
    }

    /**
     * An earlier guardian's device runs on when that ends, and resets the machine unless the next feeds it.
     */
    private Optional<WatchdogDevice> armed() throws IOException {
        if (!Files.exists(run.resolve("watchdog-on"))) {
            return Optional.empty();
        }
        return read(run).filter(device -> isFit(device.path())).map(device -> {
            if (wanted.filter(setting -> setting.isAny() || setting.path().equals(device.path())).isEmpty()) {
                LOG.warn("the watchdog {} is on, and stays in use until a daemon starts while it is off",
                        device.path());
            }
            return wanted.map(setting -> setting.at(device.path())).orElse(device);
        });
    }

    private Optional<Path> found(WatchdogDevice setting) {
        if (!setting.isAny()) {
            return Optional.of(setting.path()).filter(Files::exists).filter(this::isFit);
        }
        return drivers.leftRunningBySbd().filter(this::isFit).or(this::free).or(() -> {
            drivers.loadSoftdog();
            return free();
        });
    }

    private Optional<Path> free() {
        return drivers.free().stream().filter(this::isFit).findFirst();
    }

    private boolean isFit(Path device) {
        if (!rejected.contains(device)) {
            drivers.flaw(device).ifPresent(flaw -> reject(device, flaw));
        }
        return !rejected.contains(device);
    }
}
