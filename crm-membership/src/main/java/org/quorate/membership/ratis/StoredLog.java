package org.quorate.membership.ratis;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.quorate.membership.KnownLinks;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.heartbeat.AddressBook;
import org.quorate.membership.setup.Advice;
import org.quorate.membership.setup.DurableFile;
import org.quorate.membership.setup.VoterMarker;

/**
 * Checks the log on disk before Ratis opens it, and explains what is wrong with it.
 *
 * @param last the index of its last entry; -1 if there is none
 */
public record StoredLog(VoterMarker marker, long last) {

    private static final String AGAIN = Advice.RETURN + "; never copy another node's log here";

    /** Refuses a folder that belongs to another voter, or whose log is missing or damaged. */
    public static StoredLog check(LogSettings settings) throws LogStartFailed {
        var marker = ownMarker(settings);
        var group = settings.groupFolder(marker);
        var meta = group.resolve("current").resolve(TermFile.NAME);
        if (!Files.exists(meta)) {
            if (marker.log() == VoterMarker.Log.FORMATTED) {
                throw new LogStartFailed("the log of this node is gone", meta.toString(), AGAIN);
            }
            return new StoredLog(marker, -1);
        }
        try {
            SnapshotFolders.finishReplacement(group);
            long last = lastEntry(group, AppliedMark.read(settings.dataFolder()));
            if (!TermFile.isWhole(meta)) {
                TermFile.repair(meta, LogFiles.in(group).lastTerm());
            }
            if (!new PeersFile(group.resolve("current")).prepareStart(LogFiles.in(group))) {
                throw new LogStartFailed("the list of voters is damaged",
                        meta.resolveSibling(PeersFile.NAME).toString(), AGAIN);
            }
            removeOvertakenSegment(group);
            return new StoredLog(marker, last);
        } catch (IOException e) {
            throw new LogStartFailed("the log cannot be read or repaired", group.toString(),
                    String.valueOf(e.getMessage()));
        }
    }

    /**
     * A crash just after a snapshot has arrived leaves a log that ends before it. Ratis then purges only the
     * closed segments. With the open one left, it would vote as if it lacked the snapshot's entries, and
     * could append no entry.
     */
    private static void removeOvertakenSegment(Path group) throws IOException {
        var segment = LogFiles.in(group).overtakenSegment();
        if (segment.isPresent()) {
            Files.delete(segment.get());
            DurableFile.force(group.resolve("current"));
        }
    }

    /** Checks that the folder belongs to this node. It does not touch the log. */
    public static VoterMarker ownMarker(LogSettings settings) throws LogStartFailed {
        var marker = VoterMarker.read(settings.dataFolder());
        if (!marker.node().equals(settings.self())) {
            throw new LogStartFailed("this data folder belongs to node " + marker.node() + ", not to "
                    + settings.self(), settings.dataFolder().resolve(VoterMarker.FILE).toString(),
                    "Start the node with its own folder and name");
        }
        return marker;
    }

    /**
     * Checks that no entries are lost, and returns the last index. Ratis does not check: it starts with a
     * truncated log and deletes emptied segments. This voter would then vote and answer with fewer entries
     * than it has acknowledged.
     */
    private static long lastEntry(Path group, long applied) throws LogStartFailed {
        try {
            var files = LogFiles.in(group);
            refuse("the snapshot of the state is damaged", files.damagedSnapshot());
            refuse("the log is damaged", files.emptiedSegment());
            var missing = files.firstMissing();
            if (missing.isPresent()) {
                throw new LogStartFailed("entry " + missing.get() + " of the log is missing",
                        group.resolve("current").toString(), AGAIN);
            }
            long last = files.last();
            if (last < applied) {
                throw new LogStartFailed("the log is truncated: this node had entries up to " + applied
                        + ", and there are none after " + last, group.resolve("current").toString(), AGAIN);
            }
            return last;
        } catch (IOException | IllegalStateException e) {
            throw damaged(group).orElseGet(() -> new LogStartFailed("the log cannot be read",
                    group.toString(), AGAIN + " (" + e.getMessage() + ")"));
        }
    }

    private static void refuse(String what, Optional<String> file) throws LogStartFailed {
        if (file.isPresent()) {
            throw new LogStartFailed(what, file.get(), AGAIN);
        }
    }

    /** Checks that the port is free. Ratis reports a used port later and less clearly. */
    static void checkPort(LogSettings settings, KnownLinks links) throws LogStartFailed {
        var own = settings.listen();
        if (links.ownHosts().size() > 1 && !AddressBook.isOwn(own.host())) {
            // Another link carries the log until the address comes.
            return;
        }
        try (var socket = new ServerSocket(own.port(), 1, InetAddress.getByName(own.host()))) {
            socket.setReuseAddress(true);
        } catch (BindException e) {
            throw portTaken(settings, e);
        } catch (IOException e) {
            throw new LogStartFailed("the log's address cannot be used", own.toString(),
                    String.valueOf(e.getMessage()));
        }
    }

    private static LogStartFailed portTaken(LogSettings settings, Throwable cause) {
        return new LogStartFailed("the log's port is taken", settings.own().toString(),
                "Another daemon runs here, or the address is not one of this machine (tcp, "
                        + cause.getMessage()
                        + ")");
    }

    /** Translates a failed start of Ratis into an error for the operator. */
    static LogStartFailed explain(Throwable failure, LogSettings settings, VoterMarker marker) {
        var group = settings.groupFolder(marker);
        var damaged = damaged(group);
        if (damaged.isPresent()) {
            return damaged.get();
        }
        var full = full(settings.dataFolder(), settings.dataFolder().toFile().getUsableSpace());
        if (full.isPresent()) {
            return full.get();
        }
        var bind = cause(failure, BindException.class);
        if (bind.isPresent()) {
            return portTaken(settings, bind.get());
        }
        return new LogStartFailed("the log cannot be started (" + deepest(failure) + ")",
                settings.raftFolder().toString(), AGAIN);
    }

    /** Explains that the disk is too full for Ratis to start, if it is. */
    static Optional<LogStartFailed> full(Path folder, long usable) {
        return usable >= RaftOptions.LEAST_FREE
                ? Optional.empty()
                : Optional.of(new LogStartFailed("the disk of the log is nearly full (" + usable / 1_048_576
                        + " MB are free, " + RaftOptions.LEAST_FREE / 1_048_576 + " MB are needed)",
                        folder.toString(),
                        "Make room there, then type 'crm cluster start'; nothing is lost"));
    }

    /**
     * Finds the damaged file by reading every segment again. Ratis reports a bad entry, but not its location.
     */
    private static Optional<LogStartFailed> damaged(Path group) {
        try {
            return LogFiles.in(group).damagedSegment()
                    .map(file -> new LogStartFailed("the log is damaged", file, AGAIN));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static <T extends Throwable> Optional<T> cause(Throwable failure, Class<T> type) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (type.isInstance(each)) {
                return Optional.of(type.cast(each));
            }
        }
        return Optional.empty();
    }

    private static String deepest(Throwable failure) {
        Throwable last = failure;
        while (last.getCause() != null) {
            last = last.getCause();
        }
        return last.getClass().getSimpleName() + ": " + last.getMessage();
    }
}
