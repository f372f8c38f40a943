package org.quorate.daemon.loop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.state.Boot;
import org.quorate.state.Voters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this node has done since its machine booted. The run folder keeps it, so a restored data folder cannot
 * take it back. Thread-safe.
 *
 * <p>The file {@code joined} says that the node has applied its own join. A daemon that crashes while it
 * shoots would otherwise wait for ever for a peer that is off. The file {@code voters} has the version of the
 * last list of voters that the node has applied after its join. A log without that list is an old copy.
 */
public final class JoinRecord {

    private static final Logger LOG = LoggerFactory.getLogger(JoinRecord.class);

    private final Path file;
    private final Path voters;
    private final String boot;
    private volatile boolean hasJoined;
    private volatile long votersVersion;
    private volatile boolean isVouchedFor;

    /** Where boots cannot be told apart, only this daemon's own join counts. */
    public JoinRecord(Path run, Boot boot) {
        file = run.resolve("joined");
        voters = run.resolve("voters");
        this.boot = boot.id();
        try {
            hasJoined = boot.isKnown() && Files.readString(file).strip().equals(boot.id());
            votersVersion = Long.parseLong(Files.readString(voters).strip());
        } catch (IOException | NumberFormatException e) {
            LOG.debug("no daemon has recorded its join since the boot: {}", e.toString());
        }
    }

    boolean hasJoined() {
        return hasJoined;
    }

    /** Whether the node may serve as a sole voter with that list of voters. */
    boolean isCurrent(Voters applied) {
        return isVouchedFor || (hasJoined && applied.version() >= votersVersion);
    }

    /** Call when a fence device, the witness or the operator has shown that the peer does not serve. */
    public void vouch() {
        isVouchedFor = true;
    }

    /** Call when the applied state has this daemon's join. */
    synchronized void note(Voters applied) {
        if (hasJoined && votersVersion == applied.version()) {
            return;
        }
        hasJoined = true;
        votersVersion = applied.version();
        try {
            Files.writeString(voters, votersVersion + "\n");
            Files.writeString(file, boot + "\n");
        } catch (IOException e) {
            LOG.warn("the next daemon will not fence before it has joined: {}", e.getMessage());
        }
    }
}
