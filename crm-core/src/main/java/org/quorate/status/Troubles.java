package org.quorate.status;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.quorate.state.OpRecord;

/**
 * What is wrong with a resource.
 *
 * @param unknownOn the nodes where its state is not known
 * @param blocked why the cluster does not do what it should
 */
public record Troubles(List<Warning> warnings, List<Failure> failures, List<String> unknownOn,
        List<String> blocked, List<Consent> consents) {

    /** The failures without the degraded results, which are warnings too. */
    public List<Failure> realFailures() {
        return failures.stream().filter(failure -> failure.last()
                .filter(last -> OpRecord.isDegraded(last.exit())).isEmpty()).toList();
    }

    /** A problem of an instance that still runs. */
    public record Warning(String node, String why) {}

    /**
     * The failures of one operation on one node.
     *
     * @param operation such as {@code monitor_10000}
     * @param blocks whether the resource failed to stop there
     */
    public record Failure(String node, String operation, Optional<Last> last, long count, boolean blocks) {}

    /** The newest result of a failed operation. */
    public record Last(int exit, OpRecord.Status status, String why, Instant at) {}

    /** The node attribute by which an operator agrees to a loss of data. */
    public record Consent(String loss, String node, String attribute, String value) {}
}
