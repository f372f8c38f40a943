package org.quorate.membership;

import java.time.Duration;
import java.util.SortedSet;
import java.util.concurrent.CompletionStage;

/**
 * The replicated log: a majority of voters agrees on the order of opaque commands. Every method may be called
 * from any thread and returns at once.
 */
public interface AgreedLog extends AutoCloseable {

    /** The most bytes of one command. */
    int LONGEST_COMMAND = 1 << 20;

    /**
     * Submits a command of at most 1 MiB. A follower forwards it to the leader. The stage completes within
     * {@code limit}, in (0 s, 60 s], and never exceptionally. It may complete on a log thread, so callbacks
     * must be short. A retried command is a new command: the {@link AgreedState} must make it idempotent.
     */
    CompletionStage<Submission> submit(byte[] command, Duration limit);

    /** The current leader, as far as this node knows. */
    Leadership leadership();

    /** The index of the newest entry this node has applied, of any kind; -1 when there is none. */
    long appliedIndex();

    /** The replicas of the log, as this node knows them. Empty while they are changing or unknown. */
    SortedSet<LogPeer> peers();

    /**
     * Adds or removes one replica. Works only on the leader, and only if the current replicas are
     * {@code from}. A new replica must already be running; it catches up first. The stage completes within
     * {@code limit}, in (0 s, 60 s], and never exceptionally.
     */
    CompletionStage<PeerChange> changePeers(SortedSet<LogPeer> from, SortedSet<LogPeer> to, Duration limit);

    /** The result of a change of replicas. */
    sealed interface PeerChange {

        record Changed() implements PeerChange {}

        /** This node saw no change. The change may still have happened: check {@link #peers}. */
        record NotChanged(String why) implements PeerChange {}
    }

    /** Closes this node's replica, in about 1 s at most. Does not throw. */
    @Override
    void close();
}
