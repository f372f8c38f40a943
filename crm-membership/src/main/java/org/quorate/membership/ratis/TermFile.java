package org.quorate.membership.ratis;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.Properties;
import org.quorate.membership.setup.DurableFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs Ratis' file raft-meta, which holds the term and this voter's vote in it. On a full disk Ratis
 * replaces it with an empty file, and the next start fails.
 */
final class TermFile {

    static final String NAME = "raft-meta";

    private static final Logger LOG = LoggerFactory.getLogger(TermFile.class);
    /**
     * How many terms a repair skips. Every new leader writes an entry, so only consecutive failed elections
     * separate the term of the last entry from that of the last vote. Each takes at least 250 ms, so this
     * many would take three days.
     */
    private static final long SKIPPED_TERMS = 1_000_000;

    private TermFile() {}

    static boolean isWhole(Path file) throws IOException {
        return term(file).isPresent();
    }

    /** Whether the file holds that term, or a later one. Term 0 needs no file. */
    static boolean hasReached(Path file, long term) {
        try {
            return term == 0 || term(file).orElse(0) >= term;
        } catch (IOException e) {
            return false;
        }
    }

    /** Empty if the file is damaged. */
    private static OptionalLong term(Path file) throws IOException {
        var properties = new Properties();
        try {
            properties.load(new StringReader(Files.readString(file)));
        } catch (IllegalArgumentException e) {
            return OptionalLong.empty();
        }
        var term = properties.getProperty("term", "");
        return term.matches("\\d{1,18}") && properties.containsKey("votedFor")
                ? OptionalLong.of(Long.parseLong(term))
                : OptionalLong.empty();
    }

    /** Repairs the file for a replica that has just closed, and has voted in no later term than that. */
    static void repairIfDamaged(Path file, long newestTerm) throws IOException {
        if (Files.exists(file) && !isWhole(file)) {
            repair(file, newestTerm);
        }
    }

    /**
     * Writes a safe file, with a term in which this voter cannot have voted. The other voters reach that term
     * through an election.
     *
     * @param lastTerm the term of the last log entry
     */
    static void repair(Path file, long lastTerm) throws IOException {
        DurableFile.replace(file,
                ("term=" + (lastTerm + SKIPPED_TERMS) + "\nvotedFor=\n").getBytes(StandardCharsets.US_ASCII));
        LOG.warn("the log's term was lost, as on a full disk, and was repaired: file={}", file);
    }
}
