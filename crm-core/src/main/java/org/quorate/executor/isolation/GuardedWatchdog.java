package org.quorate.executor.isolation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.quorate.agent.Watchdog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A watchdog that the guardian operates, because the guardian outlives the daemon. Files in the run folder
 * tell it when to open and feed the device ({@code Watchdog.pm}).
 */
public final class GuardedWatchdog implements Watchdog, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(GuardedWatchdog.class);
    private static final Duration ANSWER = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(2);
    private static final Pattern WORKS = Pattern.compile("(?:ready|armed \\d+) (\\d+)");
    private static final Pattern TRIED = Pattern.compile("(?:ready|armed|failed) ");
    private static final Pattern ANSWERED = Pattern.compile("^(?:armed|failed) (\\d{1,18}) ");
    /** The deadline value for a disarmed watchdog. */
    private static final long NEVER = 0;

    private final Path says;
    private final WatchdogChoice choice;
    private final TwinRecord record;
    private volatile Optional<Duration> notice = Optional.empty();
    private long resetByMs;
    /** The second deadline, of a node that has submitted to a witness. The earlier one counts. */
    private long witnessMs = NEVER;
    private long number;
    private boolean isArmed;

    private GuardedWatchdog(Path says, WatchdogChoice choice, TwinRecord record, List<Long> earlier) {
        this.says = says;
        this.choice = choice;
        this.record = record;
        resetByMs = earlier.isEmpty() ? NEVER : earlier.get(0);
        number = earlier.isEmpty() ? 0 : earlier.get(1);
        isArmed = resetByMs != NEVER;
    }

    /**
     * Tells the guardian which device to use. Call it before the guardian starts. A watchdog that an earlier
     * daemon armed stays armed.
     *
     * @param wanted empty for none
     */
    public static GuardedWatchdog open(Path run, Optional<WatchdogDevice> wanted) throws IOException {
        return open(run, wanted, WatchdogDrivers.OF_THIS_MACHINE);
    }

    static GuardedWatchdog open(Path run, Optional<WatchdogDevice> wanted, WatchdogDrivers drivers)
            throws IOException {
        var choice = new WatchdogChoice(run, wanted, drivers);
        choice.nameNext();
        var says = run.resolve("watchdog-says");
        Files.deleteIfExists(says);
        var earlier = TwinRecord.read(run.resolve("reset"));
        var watchdog = new GuardedWatchdog(says, choice, TwinRecord.open(run.resolve("reset")), earlier);
        watchdog.write();
        return watchdog;
    }

    /** Waits for the running guardian to report the driver's timeout: up to 5 s for each device. */
    public void awaitNotice() throws IOException {
        var device = choice.named();
        while (device.isPresent()) {
            var unfit = "unfit " + device.get() + " ";
            var said = await(text -> text.startsWith(unfit) || TRIED.matcher(text).lookingAt());
            if (!said.startsWith(unfit)) {
                takeNotice(said);
                return;
            }
            choice.reject(device.get(), said.substring(unfit.length()));
            choice.nameNext();
            device = choice.named();
        }
    }

    private void takeNotice(String said) {
        var works = WORKS.matcher(said);
        notice = works.matches()
                ? Optional.of(Duration.ofMillis(Long.parseLong(works.group(1))))
                : Optional.empty();
        if (notice.isEmpty()) {
            LOG.warn("the watchdog cannot be used: {}", said);
        }
    }

    @Override
    public Optional<Duration> notice() {
        return notice;
    }

    @Override
    public synchronized void resetBy(long bootNanos) {
        resetByMs = Duration.ofNanos(bootNanos).toMillis();
        if (isArmed) {
            try {
                write();
            } catch (IOException e) {
                LOG.error("the watchdog will reset this machine, because its deadline cannot be extended:"
                        + " {}",
                        e.getMessage());
            }
        }
    }

    @Override
    public synchronized void arm(Consumer<Arming> told) {
        if (notice.isEmpty()) {
            told.accept(new Arming.Refused("this machine has no watchdog to rely on"));
            return;
        }
        try {
            number += isArmed ? 0 : 1;
            isArmed = true;
            write();
        } catch (IOException e) {
            told.accept(new Arming.Refused(String.valueOf(e.getMessage())));
            return;
        }
        awaitArming(told);
    }

    /**
     * Sets the deadline of the witness, in nanoseconds on CLOCK_BOOTTIME. With one the watchdog is armed,
     * whatever runs.
     */
    public synchronized void witnessBy(Optional<Long> deadline) throws IOException {
        number += witnessMs == NEVER && deadline.isPresent() ? 1 : 0;
        witnessMs = deadline.map(nanos -> Math.max(1, Duration.ofNanos(nanos).toMillis())).orElse(NEVER);
        write();
    }

    /**
     * Tells within 5 s whether the guardian has armed the watchdog for the deadlines that it has been given.
     */
    public synchronized void awaitArming(Consumer<Arming> told) {
        long mine = number;
        Thread.ofVirtual().name("watchdog").start(() -> told.accept(answer(mine)));
    }

    private Arming answer(long mine) {
        // The other user of the watchdog may have raised the number since.
        Predicate<String> isAnswer = text -> ANSWERED.matcher(text).results()
                .anyMatch(found -> Long.parseLong(found.group(1)) >= mine);
        var said = await(isAnswer);
        if (isAnswer.test(said) && said.startsWith("armed ")) {
            return new Arming.Armed();
        }
        return new Arming.Refused("the watchdog is not armed: " + said);
    }

    /** Waits for a matching status from the guardian. Returns the last status on timeout. */
    private String await(Predicate<String> wanted) {
        long deadline = System.nanoTime() + ANSWER.toNanos();
        var said = "the guardian does not answer";
        while (System.nanoTime() < deadline) {
            try {
                said = Files.exists(says) ? Files.readString(says).strip() : said;
            } catch (IOException e) {
                said = String.valueOf(e.getMessage());
            }
            if (wanted.test(said)) {
                return said;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        return said;
    }

    @Override
    public synchronized void disarm() {
        try {
            isArmed = false;
            write();
        } catch (IOException e) {
            LOG.error("the watchdog will reset this machine, as it cannot be disarmed: {}", e.getMessage());
        }
    }

    private void write() throws IOException {
        record.write(LongStream.of(isArmed ? resetByMs : NEVER, witnessMs).filter(ms -> ms != NEVER).min()
                .orElse(NEVER), number);
    }

    /** Leaves the watchdog to the guardian. */
    @Override
    public void close() throws IOException {
        record.close();
    }
}
