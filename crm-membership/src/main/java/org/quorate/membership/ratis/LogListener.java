package org.quorate.membership.ratis;

import java.util.Optional;
import org.quorate.membership.KnownLinks;
import org.quorate.membership.NodeName;
import org.quorate.membership.RemoteCommandHandler;

/** The log's callbacks. They run on log threads and must not block. */
public interface LogListener extends RemoteCommandHandler {

    /**
     * Reports that all entries up to {@code logIndex} are applied. The newest command among them is at
     * {@code commandIndex}, and has been passed to the state.
     */
    void applied(long commandIndex, long logIndex);

    /** The entry at {@code index} carries the token of this life. May be called more than once. */
    void tokenAgreed(long index);

    /** Leadership may have changed. */
    void leadershipMoved();

    /** Reports a one-sentence notice for the operator. */
    void notice(String text);

    /** The log cannot go on, and waiting would not help. */
    void failed(String why);

    /** The replica is closed because it cannot be written; empty when it is open again. */
    void unwritable(Optional<String> why);

    /** Whether this voter may vote: a majority of voters remembers no entry that its log lacks. */
    boolean isLogConfirmed();

    /** The highest applied index that a node's replica has reported, or -1. */
    long remembered(NodeName node, int number);

    /** Whether that replica may have entries that this log lacks, or is of a rival epoch. */
    boolean isEstranged(NodeName node, int number);

    /** Whether a second process uses the node's name, so that a vote could go to the wrong one. */
    boolean isClaimedTwice(NodeName node);

    /** Whether this node may submit as leader: it has had contact with a majority of voters within L. */
    boolean hasContact();

    /** The links on which the log may travel. */
    KnownLinks links();
}
