package org.quorate.codec;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The replies of the calls that say what a loss, a drill or a what-if would do. */
public interface RehearsalReplies {

    /**
     * Of {@code GET /v1/survive}.
     *
     * @param omitted how many cases would have taken too long
     * @param isComplete whether every single loss is among the cases
     */
    record Survived(List<LossCase> cases, int omitted, boolean isComplete) {}

    /** One or two losses, and their effect on each service. */
    record LossCase(List<String> lost, List<ServiceFate> services) {}

    /**
     * What becomes of a service.
     *
     * @param nodes where it serves afterwards; empty if it stays down
     * @param why the reason if it stays down or gets two owners
     * @param outage in a drill, how long clients get no answer
     * @param lateOutage in the drill of a daemon, the same if the daemon is not back within its grace
     */
    record ServiceFate(String service, List<String> nodes, @UnlessEmpty String why,
            @JsonUnwrapped Comeback comeback,
            @InMillis Optional<Duration> outage, @InMillis Optional<Duration> lateOutage) {}

    /** When a service is back, and how much sooner or later that can be. All are empty if it never stops. */
    record Comeback(@InMillis Optional<Duration> after, @InMillis Optional<Duration> sooner,
            @InMillis Optional<Duration> later,
            @UnlessEmpty boolean isFencingUnknown) {}

    /** The plan of a drill. A request with its index begins the drill, if the cluster has not changed. */
    record DrillPlan(long index, String node, String does, @UnlessEmpty String resource, boolean isFenced,
            List<ServiceFate> services) {}

    /** Of {@code POST /v1/simulate}. The simulation has the format of {@link SimulationJson}. */
    record Simulated(List<String> lines, Json simulation, Optional<List<String>> scores,
            @UnlessEmpty String cib, List<String> capacities) {}
}
