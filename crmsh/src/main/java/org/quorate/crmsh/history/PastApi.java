package org.quorate.crmsh.history;

import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.quorate.codec.Json;
import org.quorate.crmsh.client.Api;
import org.quorate.crmsh.client.CallResult;
import org.quorate.model.Problem;

/**
 * Answers the shell's queries from an earlier cluster state, and refuses every change.
 *
 * @param moment the query that names the state: {@code at=TIME} or {@code index=NUMBER}
 */
public record PastApi(Api source, String moment) implements Api {

    private static final Pattern RECORDED = Pattern.compile("/v1/(status|cib|why)(?:\\?(resource=.*))?");
    private static final CallResult REFUSED = new CallResult.Refused(409, List.of(new Problem("",
            "this cannot be done in the past; use status, configure show or resource why")));

    @Override
    public CallResult get(String pathAndQuery, Duration limit) {
        var call = RECORDED.matcher(pathAndQuery);
        if (!call.matches()) {
            return REFUSED;
        }
        var rest = call.group(2) == null ? "" : "&" + call.group(2);
        return source.get("/v1/history/" + call.group(1) + "?" + moment + rest, limit);
    }

    @Override
    public CallResult post(String path, Json body, Duration limit) {
        return REFUSED;
    }

    @Override
    public void close() {
        // The source belongs to the caller.
    }
}
