package org.quorate.api.hazards;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.NvSet;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.options.UnfencedPair;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.Story;
import org.quorate.state.Voter;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.Stopgaps;

class PairChecksTest {

    private static final List<Voter> VOTERS = IntStream.of(1, 2)
            .mapToObj(number -> new Voter(new NodeName("n" + number),
                    NodeStatus.Kind.NODE, 1, "10.0.0." + number + ":7480",
                    List.of("10.0.0." + number + ":7481")))
            .toList();

    private final Story story = Story.ofMembers(2);

    private PairChecks checks() {
        story.apply(new Command.FormPair(VOTERS, Story.NOON));
        return new PairChecks(story.state(), story.state().voters());
    }

    private Configuration with(String id, String agent, Map<String, String> params,
            Map<String, String> meta) {
        return story.configure(Story.primitive(id, agent, params, meta)).state().configuration();
    }

    @Test
    void dataWithoutADeviceIsWarnedOfWithTheWaysOut() {
        assertThat(checks().warnings(story.state().configuration())).singleElement().asString()
                .contains("db will not fail over", "fence device", "arbiter", "exclusivity=at-least-one");

        assertThat(checks()
                .warnings(with("power", "stonith:fence_lab", Map.of("pcmk_host_list", "n1"), Map.of())))
                .singleElement().asString().contains("no fence device covers n2");
        assertThat(checks()
                .warnings(with("power", "stonith:fence_lab", Map.of("pcmk_host_list", "n1,n2"), Map.of())))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"n2, true", "10.0.0.2, true", "http://10.0.0.1:80/, true", "10.0.0.20, false"})
    void anObserverMustNotWatchANode(String target, boolean isWarned) {
        var configuration = with("gateway", "ocf:quorate:Check", Map.of("target", target),
                Map.of("observer", "true"));

        assertThat(checks().warnings(configuration).toString().contains("observes a node"))
                .isEqualTo(isWarned);
    }

    @Test
    void anObserverCanBeTypedBeforeItsClone() {
        var configuration = with("gateway", "ocf:quorate:Check", Map.of("target", "192.0.2.1"),
                Map.of("observer", "true"));

        assertThat(PairChecks.problems(configuration)).isEmpty();
        assertThat(checks().warnings(configuration).toString()).contains("clone gateway-clone gateway");
        assertThat(checks().warnings(story.crm("clone gateways gateway").state().configuration()).toString())
                .doesNotContain("gateway");
    }

    @ParameterizedTest
    @CsvSource({"ocf:quorate:Dummy, 0", "ocf:quorate:Check, 5"})
    void anObserverIsACheckWithoutAWeight(String agent, String weight) {
        assertThat(PairChecks
                .problems(with("gateway", agent, Map.of("weight", weight), Map.of("observer", "true"))))
                .singleElement().asString().contains("must be a cloned");
    }

    @Test
    void aResourceBecomesExclusiveOnlyWhileBothNodesAreThere() {
        var exclusive = story.state().configuration();
        var shared = with("db", "ocf:quorate:Dummy", Map.of(), Map.of("exclusivity", "at-least-one"));
        assertThat(checks().absentees(shared, exclusive)).isEmpty();

        story.apply(new Command.NodeLost(new NodeName("n2"), new Incarnation(1), "", Story.NOON));

        assertThat(checks().absentees(shared, exclusive)).singleElement().asString()
                .contains("while n2 is away");
    }

    private static ConfigurationEdit properties(Map<String, String> values) {
        return new ConfigurationEdit.SetValues(ConfigurationEdit.Section.PROPERTIES, NvSet.of(values));
    }

    private Configuration commit(ConfigurationEdit edit) {
        var edits = checks().confirming(story.state().configuration(), List.of(edit));
        story.apply(story.edit(edits.toArray(ConfigurationEdit[]::new)));
        return story.state().configuration();
    }

    @Test
    void theCommitThatAsksForAnUnfencedPairConfirmsIt() {
        var half = commit(properties(Map.of("stonith-enabled", "false")));
        assertThat(checks().warnings(half)).singleElement().asString().contains("db will not fail over");

        var whole = commit(properties(Map.of("no-quorum-policy", "ignore")));

        assertThat(checks().warnings(whole)).isEmpty();
        assertThat(checks().notes(half, whole)).singleElement().asString()
                .contains("takes over db without proof")
                .doesNotContain("at once", "cannot");
        assertThat(checks().narrowed(whole, half)).containsExactly(new ResourceId("db"));
    }

    @ParameterizedTest
    @CsvSource({"primitive x ocf:heartbeat:Filesystem, true", "primitive x systemd:mariadb, true",
            "'primitive x ocf:quorate:Stateful;clone xs x meta promotable=true', true",
            "primitive x ocf:heartbeat:IPaddr2, false",
            "primitive x systemd:haproxy meta exclusivity=at-least-one, false",
            "primitive x ocf:heartbeat:Filesystem meta exclusivity=at-most-one, false"})
    void twoPastedOptionsRunNoDataTwiceUntilTheConsentIsTyped(String resource, boolean isRefused) {
        commit(properties(Map.of("stonith-enabled", "false", "no-quorum-policy", "ignore")));

        var pasted = story.crm(resource.split(";", -1)).state().configuration();

        assertThat(checks().unfencedData(pasted)).hasSize(isRefused ? 1 : 0);
        assertThat(checks().unfencedData(commit(properties(Map.of(UnfencedPair.OPTION, "true"))))).isEmpty();
    }

    @Test
    void aPairThatHadBothOptionsBeforeWaitsForTheOperator() {
        var file = story.crm("property stonith-enabled=false no-quorum-policy=ignore").state()
                .configuration();

        assertThat(checks().warnings(commit(new ConfigurationEdit.Replace(file)))).singleElement().asString()
                .contains("db will not fail over", "crm configure property unfenced-pair=true");

        commit(properties(Map.of(UnfencedPair.OPTION, "true")));
        assertThat(checks().warnings(commit(new ConfigurationEdit.Replace(file)))).isEmpty();
        assertThat(checks()
                .warnings(commit(new ConfigurationEdit.UnsetValues(ConfigurationEdit.Section.PROPERTIES,
                        List.of(UnfencedPair.OPTION)))))
                .hasSize(1);
    }

    @Test
    void anUnfencedPairLeavesOutWhatIsSaidToBeAtMostOneAndItsGroup() {
        commit(properties(Map.of("stonith-enabled", "false", "no-quorum-policy", "ignore")));
        story.crm("primitive disk ocf:quorate:Dummy meta exclusivity=at-most-one",
                "primitive web ocf:quorate:Dummy",
                "group site disk web");

        assertThat(Stopgaps.served(story.state(), new NodeName("n2"))).containsExactly(new ResourceId("db"));
        assertThat(Claims.isExclusive(Stopgaps.apart(story.state()), new ResourceId("disk"))).isTrue();
        assertThat(Claims.isExclusive(Stopgaps.apart(story.state()), new ResourceId("db"))).isFalse();
    }
}
