package org.quorate.history;

import java.time.Instant;
import org.quorate.state.ClusterState;

/**
 * The agreed state at an earlier time.
 *
 * @param since when the last entry in it was agreed
 * @param dc the last node that had acted as DC; empty if none is known
 */
public record PastState(ClusterState state, Instant since, String dc) {}
