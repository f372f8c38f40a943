package org.quorate.agent.check;

/** The result of one attempt to check a {@link Subject}. */
public sealed interface Finding {

    record Passed() implements Finding {}

    /**
     * The attempt failed.
     *
     * @param why for an operator; without initial capital or final full stop
     */
    record Failed(String why) implements Finding {}

    /** The number that was found. */
    record Counted(long number) implements Finding {}
}
