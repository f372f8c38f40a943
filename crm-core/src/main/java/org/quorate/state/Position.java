package org.quorate.state;

/**
 * The position of a state in the log.
 *
 * @param index the last entry applied
 * @param relevant the last entry that can change a decision; a transition computed from an older state is
 *     refused
 */
public record Position(long index, long relevant) {}
