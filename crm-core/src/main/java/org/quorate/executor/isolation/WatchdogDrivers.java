package org.quorate.executor.isolation;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What Linux says of its watchdogs without their being opened, which would start them.
 *
 * @param root the folder that has {@code dev}, {@code proc} and {@code sys}
 * @param commands runs a command line of plain words, and returns its output
 */
public record WatchdogDrivers(Path root, UnaryOperator<String> commands) {

    public static final WatchdogDrivers OF_THIS_MACHINE = new WatchdogDrivers(Path.of("/"),
            WatchdogDrivers::output);

    private static final Logger LOG = LoggerFactory.getLogger(WatchdogDrivers.class);
    private static final int COMMAND_SECONDS = 10;
    /** From linux/watchdog.h. */
    private static final int MAGIC_CLOSE = 0x100;
    private static final int ALARM_ONLY = 0x400;
    /** The watchdog of Intel's management engine. Linux 6.1 does not show its options. */
    private static final String ALARM_BY_NAME = "iamt_wdt";
    private static final Pattern AS_LOADED = Pattern.compile("softdog: initialized. soft_noboot=(-?\\d+)");
    private static final Pattern AS_CONFIGURED = Pattern
            .compile("(?m)^options softdog .*\\bsoft[_-]noboot=(\\S+)");

    /** The devices that do not run: hardware before software, and first those that can be turned off. */
    List<Path> free() {
        return devices().stream().filter(device -> !fact(device, "state").equals("active"))
                .sorted(Comparator.comparing(this::isSoftware).thenComparing(this::staysOn)).toList();
    }

    /**
     * Why the device would not reset the machine, as far as can be told. The guardian asks the driver too.
     */
    Optional<String> flaw(Path device) {
        var options = Optional.of(fact(device, "options")).filter(text -> text.matches("0x\\p{XDigit}{1,8}"))
                .map(Long::decode);
        if (fact(device, "identity").equals(ALARM_BY_NAME) || (options.orElse(0L) & ALARM_ONLY) != 0) {
            return Optional.of("only raises an alarm");
        }
        if (options.filter(bits -> (bits & MAGIC_CLOSE) == 0).isPresent() && !staysOn(device)) {
            return Optional.of("stops when the process that feeds it dies");
        }
        return isSoftware(device) && doesSoftdogOnlyLog()
                ? Optional.of(
                        "was loaded with soft_noboot=1; type 'modprobe -r softdog', and restart the daemon")
                : Optional.empty();
    }

    /**
     * Most kernels keep this parameter out of sysfs. They log it when the module is loaded, and once that
     * line has been overwritten only modprobe's configuration is left.
     */
    private boolean doesSoftdogOnlyLog() {
        return Optional.of(text(root.resolve("sys/module/softdog/parameters/soft_noboot")))
                .filter(value -> !value.isEmpty()).or(() -> last(AS_LOADED, commands.apply("dmesg")))
                .or(() -> last(AS_CONFIGURED, commands.apply("modprobe --showconfig")))
                .filter(value -> !value.equals("0")).isPresent();
    }

    private static Optional<String> last(Pattern setting, String text) {
        return setting.matcher(text).results().map(found -> found.group(1)).reduce((_, later) -> later);
    }

    /** The options on this line win over those of modprobe's configuration. */
    void loadSoftdog() {
        var _ = commands.apply("modprobe softdog nowayout=0 soft_noboot=0");
    }

    /**
     * A device that sbd feeds and cannot turn off. It resets the machine when sbd stops, unless it is fed on.
     */
    public Optional<Path> leftRunningBySbd() {
        return devices().stream().filter(device -> staysOn(device) && fact(device, "state").equals("active"))
                .filter(this::isHeldBySbd).findFirst();
    }

    /** For {@code crm cluster health}: such a device, unless the guardian waits to take it over. */
    public Optional<String> finding(Path run) {
        return leftRunningBySbd().filter(device -> !text(run.resolve("watchdog")).endsWith(" " + device))
                .map(device -> "sbd feeds the watchdog " + device
                        + ", which cannot be turned off, so the machine"
                        + " is reset when sbd stops; to have it fed on, set 'watchdog = auto' in"
                        + " quorated.conf and type: quorate cluster restart");
    }

    private boolean isHeldBySbd(Path device) {
        return entries(root.resolve("proc")).stream()
                .filter(process -> text(process.resolve("comm")).equals("sbd"))
                .flatMap(process -> entries(process.resolve("fd")).stream())
                .anyMatch(open -> described(open).equals(described(device)));
    }

    /**
     * A kernel without CONFIG_WATCHDOG_SYSFS shows no identity. There softdog is the one without hardware.
     */
    private boolean isSoftware(Path device) {
        var identity = fact(device, "identity");
        return identity.startsWith("Software") || (identity.isEmpty()
                && Files.exists(root.resolve("sys/module/softdog"))
                && described(device).filter(folder -> !Files.exists(folder.resolve("device"))).isPresent());
    }

    private boolean staysOn(Path device) {
        return fact(device, "nowayout").equals("1");
    }

    private List<Path> devices() {
        return entries(root.resolve("sys/class/watchdog")).stream()
                .map(folder -> root.resolve("dev").resolve(folder.getFileName())).toList();
    }

    private String fact(Path device, String name) {
        return described(device).map(folder -> text(folder.resolve(name))).orElse("");
    }

    /**
     * The folder in sysfs of the device that a path leads to. /dev/watchdog is a second name of the first.
     */
    private Optional<Path> described(Path path) {
        var device = real(path);
        return Optional.of(String.valueOf(device.getFileName()))
                .filter(name -> name.matches("watchdog\\d*") && device.startsWith(real(root.resolve("dev"))))
                .map(name -> root.resolve("sys/class/watchdog")
                        .resolve(name.equals("watchdog") ? "watchdog0" : name));
    }

    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException _) {
            return path;
        }
    }

    private static List<Path> entries(Path folder) {
        return Stream.ofNullable(folder.toFile().listFiles()).flatMap(Stream::of).map(File::toPath).sorted()
                .toList();
    }

    private static String text(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException _) {
            return "";
        }
    }

    private static String output(String command) {
        try {
            var process = new ProcessBuilder(
                    ("timeout -s KILL " + COMMAND_SECONDS + " " + command).split(" "))
                    .redirectError(ProcessBuilder.Redirect.DISCARD).redirectInput(new File("/dev/null"))
                    .start();
            try (var said = process.getInputStream()) {
                return new String(said.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException e) {
            LOG.debug("{} cannot be run: {}", command, e.getMessage());
            return "";
        }
    }
}
