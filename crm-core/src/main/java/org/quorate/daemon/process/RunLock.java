package org.quorate.daemon.process;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/** A lock held while the daemon runs, so that two daemons never share a run folder. */
public final class RunLock {

    static final String NAME = "quorated.lock";
    /** How long a daemon that was just told to stop may take to exit. */
    private static final Duration ENDING = Duration.ofSeconds(5);
    private static final Duration LOOK = Duration.ofMillis(20);

    private RunLock() {}

    /** Takes the lock for a daemon, and writes its process id into the file. */
    public static FileLock ofDaemon(Path run) throws IOException {
        var lock = take(run).orElseThrow(() -> new IOException("another quorated runs with the run "
                + "folder " + run
                + "; stop it with 'crm cluster stop', or name another folder in the settings"));
        lock.channel().truncate(0);
        lock.channel().write(StandardCharsets.US_ASCII.encode(ProcessHandle.current().pid() + "\n"));
        return lock;
    }

    /** Takes the lock until its channel is closed. Empty if another daemon keeps holding it. */
    public static Optional<FileLock> take(Path run) throws IOException {
        var file = run.resolve(NAME);
        // Whoever can read the file can lock it, and so keep every daemon from starting.
        var own = PosixFilePermissions.fromString("rw-------");
        var channel = FileChannel.open(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(own));
        Files.setPosixFilePermissions(file, own);
        long deadline = System.nanoTime() + ENDING.toNanos();
        var lock = channel.tryLock();
        while (lock == null && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(LOOK.toNanos());
            lock = channel.tryLock();
        }
        if (lock == null) {
            channel.close();
        }
        return Optional.ofNullable(lock);
    }
}
