package org.quorate.membership.keys;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.quorate.membership.Submission;

/** The log, as far as the keys need it. Thread-safe. */
public interface KeyLog {

    CompletionStage<Submission> submit(KeyEntry entry, Duration limit);

    /** The keyring that this replica has applied. */
    Optional<Keyring> agreed();

    /** Replaces this voter's connections, so that they show its present certificate. */
    void reconnectAll();
}
