package org.quorate.crmsh.client;

import java.util.List;
import org.quorate.codec.JsonAt;
import org.quorate.model.Problem;

/** The result of an API call. */
public sealed interface Reply {

    /** The call succeeded. */
    record Done(JsonAt body) implements Reply {}

    /** The daemon refused, with its HTTP status (docs/api.md says what each means). */
    record Refused(int status, List<Problem> problems) implements Reply {

        public Refused {
            problems = List.copyOf(problems);
        }
    }

    /** No daemon answers on the socket. */
    record Unreachable(String why) implements Reply {}

    /**
     * The connection closed or timed out before the reply was complete. The request may have taken effect.
     */
    record Broken(String why) implements Reply {}

    /** The user interrupted the wait. The request may have taken effect. */
    record Interrupted() implements Reply {}
}
