package org.quorate.api.http;

import java.util.List;
import org.quorate.model.Problem;

/** Ends a call with an error reply. Never thrown out of this package. */
public final class CallRefusal extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient Reply reply;

    public CallRefusal(int status, List<Problem> problems) {
        super(problems.toString(), null, false, false);
        reply = new Reply(status, Reply.problems(problems));
    }

    public CallRefusal(int status, String path, String message) {
        this(status, List.of(new Problem(path, message)));
    }

    public Reply reply() {
        return reply;
    }
}
