package org.quorate.daemon.loop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.state.Boot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code joined} in the run folder: this node has applied its own join since its machine booted. A
 * daemon that crashes while it shoots would otherwise wait for ever for a peer that is off.
 */
public final class JoinRecord {

    private static final Logger LOG = LoggerFactory.getLogger(JoinRecord.class);

    private final Path file;
    private final String boot;
    private volatile boolean hasJoined;

    /** Where boots cannot be told apart, only this daemon's own join counts. */
    public JoinRecord(Path run, Boot boot) {
        file = run.resolve("joined");
        this.boot = boot.id();
        try {
            hasJoined = boot.isKnown() && Files.readString(file).strip().equals(boot.id());
        } catch (IOException e) {
            LOG.debug("no daemon has joined since the boot: {}", e.toString());
        }
    }

    boolean hasJoined() {
        return hasJoined;
    }

    /** Call when the applied state has this daemon's join. */
    void note() {
        if (hasJoined) {
            return;
        }
        hasJoined = true;
        try {
            Files.writeString(file, boot + "\n");
        } catch (IOException e) {
            LOG.warn("the next daemon will not fence before it has joined: {}", e.getMessage());
        }
    }
}
