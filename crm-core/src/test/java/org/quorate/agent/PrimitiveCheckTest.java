package org.quorate.agent;

import org.quorate.model.AgentName;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.agent.AgentMetadata.Parameter;
import org.quorate.agent.AgentMetadata.Trait;
import org.quorate.agent.check.CheckSettings;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Problem;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;

class PrimitiveCheckTest {

    private static final AgentMetadata ADDRESS = new AgentMetadata(AgentName.ocf("quorate", "IPaddr"), "1",
            "", "",
            List.of(new Parameter("ip", "string", "", "address", Set.of(Trait.REQUIRED), "", ""),
                    new Parameter("nic", "string", "", "", Set.of(), "", ""),
                    new Parameter("count", "integer", "3", "", Set.of(Trait.REQUIRED), "", "")),
            List.of(action("start", 20), action("stop", 20), action("monitor", 10),
                    action("validate-all", 5)));

    @Test
    void acceptsDeclaredParametersAndActions() {
        var findings = PrimitiveCheck.check(address(Map.of("ip", "10.0.0.1", "nic", "eth0"),
                operation("monitor", Map.of("interval", "10s", "timeout", "10s"))), ADDRESS);

        assertThat(findings).isEqualTo(new PrimitiveCheck.Findings(List.of(), List.of()));
    }

    /** Uses the parameters that {@code crm resource trace} sets. */
    @Test
    void everyAgentMayBeTraced() {
        var traced = new Operation("start", new TreeMap<>(), NvSet.of(Map.of("trace_ra", "1")));

        var findings = PrimitiveCheck.check(address(Map.of("ip", "10.0.0.1", "trace_dir", "/tmp"), traced),
                ADDRESS);

        assertThat(findings.problems()).isEmpty();
    }

    @Test
    void namesUnknownAndMissingParametersAndUnknownActions() {
        var findings = PrimitiveCheck.check(address(Map.of("nci", "eth0"), operation("moniter", Map.of())),
                ADDRESS);

        assertThat(findings.problems()).extracting(Problem::toString).containsExactly(
                "primitive ip params nci: agent ocf:quorate:IPaddr has no parameter "
                        + "'nci'; did you mean 'nic'?",
                "primitive ip params: agent ocf:quorate:IPaddr requires the parameter 'ip'",
                "primitive ip op moniter: agent ocf:quorate:IPaddr has no action 'moniter';"
                        + " did you mean 'monitor'?");
    }

    @Test
    void warnsOfShortTimeoutsAndOddValues() {
        var findings = PrimitiveCheck.check(address(Map.of("ip", "10.0.0.1", "count", "many"),
                operation("start", Map.of("timeout", "5s"))), ADDRESS);

        assertThat(findings.problems()).isEmpty();
        assertThat(findings.warnings()).extracting(Problem::toString).containsExactly(
                "primitive ip params count: 'many' is not an integer",
                "primitive ip op start timeout: 5s is shorter than the 20s that the agent advises");
    }

    @Test
    void readsTheParametersOfACheckAsTheDaemonWill() {
        var names = List.of("kind", "target", "rise", "digest");
        var metadata = new AgentMetadata(CheckSettings.AGENT, "1", "", "",
                names.stream().map(name -> new Parameter(name, "string", "", "", Set.of(), "", "")).toList(),
                List.of());
        var check = new Primitive(new ResourceId("c"), CheckSettings.AGENT, List.of(NvSet.of(
                Map.of("kind", "tcp", "target", "web", "rise", "0", "digest", "sealed:AAAA"))), List.of(),
                List.of());

        assertThat(PrimitiveCheck.check(check, metadata).problems()).extracting(Problem::toString)
                .containsExactly(
                        "primitive c params digest: the cluster reads it itself, so it cannot be a secret",
                        "primitive c params target: 'web' is not a host and port such as 127.0.0.1:3306 or"
                                + " [::1]:3306",
                        "primitive c params rise: '0' is not a number from 1 to 1000");
    }

    @Test
    void letsAFenceDeviceHaveTheParametersOfAllFenceDevices() {
        var metadata = new AgentMetadata(new AgentName("stonith", "", "fence_x"), "1", "", "", List.of(),
                List.of());
        var device = new Primitive(new ResourceId("f"),
                new AgentName("stonith", "", "fence_x"),
                List.of(NvSet.of(Map.of("pcmk_host_list", "n1", "pcmk_host_check", "perhaps"))), List.of(),
                List.of());

        var findings = PrimitiveCheck.check(device, metadata);

        assertThat(findings.problems()).extracting(Problem::path)
                .containsExactly("primitive f params pcmk_host_check");
    }

    /** The metadata of a typical fence agent. */
    private static final AgentMetadata SWITCH = new AgentMetadata(new AgentName("stonith", "", "fence_x"),
            "1",
            "", "",
            List.of(new Parameter("action", "string", "", "", Set.of(Trait.REQUIRED), "", ""),
                    new Parameter("ip", "string", "", "", Set.of(Trait.REQUIRED), "", "", "ipaddr"),
                    new Parameter("ipaddr", "string", "", "", Set.of(Trait.REQUIRED, Trait.DEPRECATED), "",
                            ""),
                    new Parameter("plug", "string", "", "", Set.of(Trait.REQUIRED), "", "", "port"),
                    new Parameter("port", "string", "", "", Set.of(Trait.REQUIRED, Trait.DEPRECATED), "",
                            "")),
            List.of());

    private static PrimitiveCheck.Findings device(Map<String, String> params) {
        return PrimitiveCheck.check(new Primitive(new ResourceId("f"), SWITCH.name(),
                List.of(NvSet.of(params)), List.of(), List.of()), SWITCH);
    }

    @Test
    void doesNotRequireClusterSetOrDeprecatedParameters() {
        assertThat(device(Map.of()).problems()).extracting(Problem::toString)
                .containsExactly("primitive f params: agent stonith:fence_x requires the parameter 'ip'");
        assertThat(device(Map.of("ip", "bmc")))
                .isEqualTo(new PrimitiveCheck.Findings(List.of(), List.of()));
    }

    @Test
    void acceptsADeprecatedAlias() {
        var findings = device(Map.of("ipaddr", "bmc"));

        assertThat(findings.problems()).isEmpty();
        assertThat(findings.warnings()).extracting(Problem::toString).containsExactly(
                "primitive f params ipaddr: is deprecated by the agent; its name is now 'ip'");
    }

    @Test
    void validatesTheSettingsOfAFenceDevice() {
        var findings = device(Map.of("ip", "bmc", "pcmk_host_map", "n1:1;n2", "pcmk_delay_base", "n1:soon",
                "key", "two\nlines"));

        assertThat(findings.problems()).extracting(Problem::path).containsExactly("primitive f params key",
                "primitive f params key", "primitive f params pcmk_host_map",
                "primitive f params pcmk_delay_base");
        assertThat(device(Map.of("ip", "bmc", "pcmk_host_check", "static-list")).problems())
                .extracting(Problem::path).containsExactly("primitive f params pcmk_host_check");
    }

    @Test
    void warnsOfASingleMachineDeviceWithoutTargets() {
        var metadata = new AgentMetadata(SWITCH.name(), "1", "", "", List.of(), List.of());
        var primitive = new Primitive(new ResourceId("f"), SWITCH.name(), List.of(), List.of(), List.of());

        assertThat(PrimitiveCheck.check(primitive, metadata).warnings()).extracting(Problem::message)
                .singleElement().asString().contains("the same machine", "pcmk_host_list=n1");
        assertThat(device(Map.of("ip", "bmc")).warnings()).isEmpty();
    }

    private static AgentMetadata.Action action(String name, int seconds) {
        return new AgentMetadata.Action(name, Duration.ofSeconds(seconds), Duration.ZERO, 0, "");
    }

    private static Operation operation(String name, Map<String, String> attributes) {
        return new Operation(name, new TreeMap<>(attributes), NvSet.of(Map.of()));
    }

    private static Primitive address(Map<String, String> params, Operation... operations) {
        return new Primitive(new ResourceId("ip"),
                new AgentName("ocf", "quorate", "IPaddr"),
                List.of(NvSet.of(params)), List.of(), List.of(operations));
    }
}
