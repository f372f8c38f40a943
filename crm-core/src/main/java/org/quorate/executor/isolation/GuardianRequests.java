package org.quorate.executor.isolation;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.quorate.executor.folders.Closings;
import org.quorate.executor.folders.Closings.How;
import org.quorate.executor.folders.Closings.Mark;
import org.quorate.executor.linux.Posix;
import org.quorate.executor.tracking.OrphanAgents;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the guardian pause, kill or resume a resource now, and waits for that. If the guardian is dead or
 * stands still, its program is run once instead. Thread-safe, for one thread per resource.
 */
public final class GuardianRequests {

    private static final Logger LOG = LoggerFactory.getLogger(GuardianRequests.class);
    /** How long the guardian may take to begin. The second run then still fits the isolation budget. */
    private static final Duration PATIENCE = Duration.ofMillis(40);
    /** A resume takes a few system calls. */
    private static final Duration LONGEST_RESUME = Duration.ofMillis(100);
    /** Longer than two of the guardian's children may take, one after the other. */
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration FIRST_LOOK = Duration.ofMillis(1);
    private static final Duration SLOWEST_LOOK = Duration.ofMillis(16);
    /** Among all who wait, on average. Hundreds of them would otherwise take a whole processor. */
    private static final Duration BETWEEN_ANY_LOOKS = Duration.ofMillis(1);
    /** The limit of guardians that may die over one request. */
    private static final int ATTEMPTS = 3;

    private final Closings closings;
    private final GuardianProgram program;
    private final AtomicLong lastNumber = new AtomicLong();
    private final AtomicInteger waiting = new AtomicInteger();
    /** One run takes all requests that wait. */
    private final ReentrantLock secondRun = new ReentrantLock();

    public GuardianRequests(Closings closings, GuardianProgram program) {
        this.closings = closings;
        this.program = program;
    }

    /**
     * Returns the resource's marks, which have all ended. What a dead guardian left half done is killed.
     *
     * @throws IOException if no guardian does it; the resource may then still run
     */
    List<Mark> ask(How how, String resource) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            var abandoned = closings.marks(resource).stream().filter(Mark::isAbandoned).toList();
            var name = newName();
            awaitBeginning(closings.ask(abandoned.isEmpty() ? how : How.KILL, name, resource));
            await(resource, () -> isOver(closings.marks(resource), name));
            abandoned.forEach(Mark::endAsKilled);
            var marks = closings.marks(resource);
            if (marks.stream().noneMatch(Mark::isAbandoned)) {
                return marks.stream().filter(Mark::hasEnded).toList();
            }
        }
        throw new IOException(ATTEMPTS + " guardians died while they took " + resource + " down");
    }

    /**
     * Returns when a guardian has resumed the resource, or has refused that. One that stands still meanwhile
     * is killed, because the resource's next pause waits for this call.
     */
    void resume(String resource) throws IOException {
        awaitBeginning(closings.ask(How.RESUME, newName(), resource));
        if (!comesTrue(() -> closings.openers(resource).isEmpty(), LONGEST_RESUME)) {
            var stalled = closings.openers(resource);
            LOG.warn("the guardian stands still while it resumes {}, so it is replaced", resource);
            stalled.forEach(guardian -> Posix.kill(guardian.pid()));
            OrphanAgents.awaitEnd(stalled);
        }
    }

    /** Returns when a guardian is at work. One that stands in stays for a deadline that is near. */
    void wake() throws IOException {
        awaitBeginning(closings.wake());
    }

    private String newName() {
        return ProcessHandle.current().pid() + "-" + lastNumber.incrementAndGet();
    }

    /** Waits for what the guardian does to the resource by itself. Returns false if it died over that. */
    boolean awaitEnd(String resource) throws IOException {
        await(resource, () -> closings.marks(resource).stream().allMatch(GuardianRequests::isOver));
        return closings.marks(resource).stream().noneMatch(Mark::isAbandoned);
    }

    private static boolean isOver(List<Mark> marks, String name) {
        return marks.stream().anyMatch(mark -> mark.name().equals(name))
                && marks.stream().allMatch(GuardianRequests::isOver);
    }

    private static boolean isOver(Mark mark) {
        return mark.hasEnded() || mark.isAbandoned();
    }

    private void awaitBeginning(Path request) throws IOException {
        BooleanSupplier isTaken = () -> !request.toFile().exists();
        if (comesTrue(isTaken, PATIENCE)) {
            return;
        }
        secondRun.lock();
        try {
            if (!isTaken.getAsBoolean()) {
                runOnce();
            }
            if (!comesTrue(isTaken, LIMIT)) {
                throw new IOException("no guardian has taken " + request + " within " + LIMIT.toSeconds()
                        + " s; its log is " + program.log());
            }
        } finally {
            secondRun.unlock();
        }
    }

    private void runOnce() {
        LOG.info("the guardian has not answered within {} ms, so its program runs once more",
                PATIENCE.toMillis());
        try {
            var _ = program.runOnce();
        } catch (IOException e) {
            // The guardian that stays may only be slow.
            LOG.warn("cannot run the guardian's program: {}", e.getMessage());
        }
    }

    private void await(String resource, BooleanSupplier hasEnded) throws IOException {
        if (!comesTrue(hasEnded, LIMIT)) {
            throw new IOException("the guardian has not taken " + resource + " down within "
                    + LIMIT.toSeconds() + " s; its log is " + program.log());
        }
    }

    private boolean comesTrue(BooleanSupplier fact, Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        long pause = FIRST_LOOK.toNanos();
        while (!fact.getAsBoolean()) {
            long left = end - System.nanoTime();
            if (left <= 0) {
                return fact.getAsBoolean();
            }
            long ofAll = waiting.incrementAndGet() * BETWEEN_ANY_LOOKS.toNanos();
            LockSupport.parkNanos(Math.min(Math.max(pause, ofAll), left));
            waiting.decrementAndGet();
            pause = Math.min(2 * pause, SLOWEST_LOOK.toNanos());
        }
        return true;
    }
}
