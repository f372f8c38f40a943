package org.quorate.node.isolation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.agent.AgentCall;

/**
 * Demotes and stops that run one after the other. If one is late, all that is left is killed, because other
 * nodes take over soon. The agents then get their time to remove what killing leaves behind.
 *
 * @param left the calls that have not ended; the first runs now
 * @param killAt in nanoseconds on CLOCK_BOOTTIME, or {@link Hold#NEVER}
 * @param isRepeating whether the first call was late, and runs for the second time
 */
public record ReleaseChain(List<AgentCall> left, long killAt, boolean isRepeating) {

    /** How the first call has ended. It is also late if the guardian has cut it short. */
    public enum Ending {
        SUCCEEDED, FAILED, LATE
    }

    /**
     * What follows a call, in this order.
     *
     * @param toKill for each resource that must be killed now, the call that it was waiting for
     * @param finished the call, if its resource is released with it
     */
    public record Step(List<AgentCall> toKill, Optional<AgentCall> finished, ReleaseChain rest) {}

    public ReleaseChain {
        left = List.copyOf(left);
    }

    public static ReleaseChain of(List<AgentCall> calls, long killAt) {
        return new ReleaseChain(calls, killAt, false);
    }

    /**
     * When the first call is late: at the earliest deadline of what is left.
     *
     * @param postponed the later deadlines that resources have got since the chain began
     */
    public long deadline(Map<String, Long> postponed) {
        return left.stream()
                .mapToLong(call -> Math.max(killAt, postponed.getOrDefault(call.resource(), killAt)))
                .min().orElse(Hold.NEVER);
    }

    /** A demote that has failed leaves the resource to its stop, if one follows. */
    public Step after(Ending ending) {
        if (ending == Ending.LATE && !isRepeating) {
            var firsts = new LinkedHashMap<String, AgentCall>();
            left.forEach(call -> firsts.putIfAbsent(call.resource(), call));
            return new Step(List.copyOf(firsts.values()), Optional.empty(),
                    new ReleaseChain(left, Hold.NEVER, true));
        }
        var call = left.getFirst();
        var rest = of(left.subList(1, left.size()), killAt);
        if (!rest.left.isEmpty() && rest.left.getFirst().resource().equals(call.resource())) {
            return new Step(List.of(), Optional.empty(), rest);
        }
        return new Step(ending == Ending.SUCCEEDED ? List.of() : List.of(call), Optional.of(call), rest);
    }
}
