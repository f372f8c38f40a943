package org.quorate.membership;

/** The result of submitting a command to the {@link AgreedLog}. */
public sealed interface Submission {

    /** The command is in the log at {@code index} and was applied; {@code reply} is what apply returned. */
    @SuppressWarnings("ArrayRecordComponent") // opaque bytes, never compared
    record Agreed(long index, byte[] reply) implements Submission {}

    /** The command is not in the log and never will be. */
    record Refused(String why) implements Submission {}

    /** The outcome is unknown: the command may be in the log, or may still be added. */
    record Unknown(String why) implements Submission {}
}
