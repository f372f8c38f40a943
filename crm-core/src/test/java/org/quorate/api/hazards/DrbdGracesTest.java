package org.quorate.api.hazards;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.model.AgentName;
import org.quorate.model.Configuration;
import org.quorate.model.NvSet;
import org.quorate.model.Problem;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;

class DrbdGracesTest {

    private static final AgentName DUMMY = AgentName.ocf("quorate", "Dummy");
    private static final Resource DISK = primitive("disk", AgentName.ocf("linbit", "drbd"), Map.of(),
            Map.of());

    private static Resource primitive(String id, AgentName agent, Map<String, String> params,
            Map<String, String> meta) {
        return new Resource.Primitive(new ResourceId(id), agent, List.of(NvSet.of(params)),
                List.of(NvSet.of(meta)), List.of());
    }

    private static Resource device(Map<String, String> params) {
        return primitive("power", new AgentName("stonith", "", "fence_ipmilan"), params, Map.of());
    }

    /** A disk that runs together with a database of that grace. */
    private static Configuration withDatabase(String grace, Resource... more) {
        var resources = new ArrayList<>(
                List.of(DISK, primitive("db", DUMMY, Map.of(), Map.of("grace", grace)),
                        new Resource.Group(new ResourceId("g"), List.of(DISK.id(), new ResourceId("db")),
                                List.of(),
                                List.of())));
        resources.addAll(List.of(more));
        return Configuration.EMPTY.withResources(resources);
    }

    @Test
    void graceAndFencingFitInTheHandlersWait() {
        assertThat(DrbdGraces.problems(withDatabase("30s", device(Map.of())))).isEmpty();
        assertThat(DrbdGraces.problems(withDatabase("31s", device(Map.of())))).containsExactly(new Problem(
                "primitive db", "grace=31s is too long beside DRBD: its fence-peer handler waits 90s for a"
                        + " silent peer, and fencing can take 1min; use grace=30s or less, or lower"
                        + " fencing-timeout"));
    }

    @Test
    void delaysAndTheDevicesOwnTimeoutCount() {
        var slow = device(Map.of("pcmk_delay_base", "n1:0 n2:10s", "pcmk_reboot_timeout", "20s"));
        var configuration = withDatabase("1min", slow)
                .withProperties(List.of(NvSet.of(Map.of("priority-fencing-delay", "15s"))));

        assertThat(DrbdGraces.problems(configuration)).singleElement().extracting(Problem::message).asString()
                .contains("take 20s and its delay 25s; use grace=45s or less");
    }

    @Test
    void withoutADeviceTheResetCounts() {
        assertThat(DrbdGraces.problems(withDatabase("75s"))).isEmpty();
        assertThat(DrbdGraces.problems(withDatabase("2min"))).singleElement().extracting(Problem::message)
                .asString().endsWith("use grace=75s or less");
    }

    @Test
    void theDefaultPassesWithAnyFencingTimeout() {
        assertThat(DrbdGraces.problems(withDatabase("5s", device(Map.of()))
                .withProperties(List.of(NvSet.of(Map.of("stonith-timeout", "3min")))))).isEmpty();
    }

    @Test
    void anInheritedGraceCountsButOnlyBesideDrbd() {
        var defaults = List.of(NvSet.of(Map.of("grace", "5min")));
        var web = primitive("web", DUMMY, Map.of(), Map.of());

        assertThat(DrbdGraces
                .problems(Configuration.EMPTY.withResources(List.of(DISK)).withRscDefaults(defaults)))
                .extracting(Problem::path).containsExactly("primitive disk");
        assertThat(DrbdGraces
                .problems(Configuration.EMPTY.withResources(List.of(web)).withRscDefaults(defaults)))
                .isEmpty();
    }

    @Test
    void theGraceOfAnUnrelatedResourceIsOnlyAWarning() {
        var configuration = withDatabase("5s", device(Map.of()),
                primitive("web", DUMMY, Map.of(), Map.of("grace", "5min")));

        assertThat(DrbdGraces.problems(configuration)).isEmpty();
        assertThat(DrbdGraces.warnings(configuration)).extracting(Problem::path)
                .containsExactly("primitive web");
    }
}
