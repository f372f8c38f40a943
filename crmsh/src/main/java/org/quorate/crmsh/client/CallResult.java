package org.quorate.crmsh.client;

import java.util.List;
import org.quorate.codec.JsonAt;
import org.quorate.model.Problem;

/** The result of an API call. */
public sealed interface CallResult {

    /** The call succeeded. */
    record Done(JsonAt body) implements CallResult {}

    /** The daemon refused, with its HTTP status (docs/reference/api.md says what each means). */
    record Refused(int status, List<Problem> problems) implements CallResult {

        public Refused {
            problems = List.copyOf(problems);
        }
    }

    /** No daemon answers on the socket. */
    record Unreachable(String why) implements CallResult {}

    /**
     * The connection closed or timed out before the reply was complete. The request may have taken effect.
     */
    record Broken(String why) implements CallResult {}

    /** The user interrupted the wait. The request may have taken effect. */
    record Interrupted() implements CallResult {}
}
