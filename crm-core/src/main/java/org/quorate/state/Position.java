package org.quorate.state;

/**
 * The position of a state in the log.
 *
 * @param index the last entry applied
 * @param relevant the last entry that can change a decision; a transition computed from an older state is
 *     refused
 * @param level the feature level that the log has stored, which only rises
 */
public record Position(long index, long relevant, int level) {

    /** The level of a log that has stored none, which is that of the first release. */
    public static final int FIRST_LEVEL = 1;

    public Position at(long newIndex) {
        return new Position(newIndex, relevant, level);
    }

    public Position madeRelevant() {
        return new Position(index, index, level);
    }

    public Position raisedTo(int higher) {
        return new Position(index, relevant, Math.max(level, higher));
    }
}
