package org.quorate.decision.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.primitive;
import static org.quorate.state.Story.r;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.model.Constraint;
import org.quorate.model.Score;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.Story;
import org.quorate.state.Voter;

/** What {@code crm survive} says of a pair with a fence device, where n1 runs db and n2 runs mail. */
class PairSurvivalTest {

    private static final List<Voter> VOTERS = Stream.of("n1", "n2")
            .map(name -> new Voter(n(name), NodeStatus.Kind.NODE, 1, name + ":1", List.of(name + ":2")))
            .toList();
    private static final Loss CUT = new Loss.Link(n("n1"), n("n2"));

    private Rehearsal cluster;

    @BeforeEach
    void settle() {
        var story = Story.ofMembers(2).configure(primitive("mail"),
                primitive("power", "stonith:fence_ipmilan", Map.of(), Map.of()));
        story.apply(new Command.FormPair(VOTERS, NOON));
        story.apply(story.edit(home("db", "n1"), home("mail", "n2")));
        cluster = new Rehearsal(story.state(), NOON, List.of());
        cluster.settle();
    }

    private static ConfigurationEdit home(String id, String node) {
        return new ConfigurationEdit.PutConstraint(new Constraint.Location(r(id + "-home"), r(id),
                new Constraint.Preference.OfNode(n(node), new Score(10))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"maintenance", "standby"})
    void nothingIsTakenOverByANodeIn(String mode) {
        edit(new ConfigurationEdit.SetNodeAttribute(n("n2"), mode, "on"));

        var fate = fate("db", new Loss.Node(n("n1")));

        assertThat(fate.isDown()).isTrue();
        assertThat(fate.why()).startsWith("n2 fences nobody").contains(mode);
    }

    @Test
    void nothingIsTakenOverByANodeWithAnUnmanagedResource() {
        assertThat(fate("db", new Loss.Node(n("n1"))).nodes()).containsExactly(n("n2"));

        edit(new ConfigurationEdit.SetMeta(r("mail"), "is-managed", "false"));

        assertThat(fate("db", new Loss.Node(n("n1"))).why()).startsWith("n2 fences nobody");
    }

    @Test
    void aCutCostsNothingWhileNobodyShoots() {
        assertThat(fate("db", CUT).nodes()).isEqualTo(fate("mail", CUT).nodes());

        edit(new ConfigurationEdit.SetNodeAttribute(n("n2"), "maintenance", "on"));

        assertThat(fate("db", CUT)).isEqualTo(new Fate(r("db"), List.of(n("n1")), Optional.empty(), ""));
        assertThat(fate("mail", CUT)).isEqualTo(new Fate(r("mail"), List.of(n("n2")), Optional.empty(), ""));
    }

    private void edit(ConfigurationEdit edit) {
        new Suppositions(cluster, VOTERS).edit(edit);
        cluster.settle();
    }

    private Fate fate(String service, Loss loss) {
        return new Survival(cluster.state(), NOON, VOTERS, _ -> Optional.empty(), Optional.empty())
                .after(List.of(loss)).stream().filter(fate -> fate.service().equals(r(service))).findFirst()
                .orElseThrow();
    }
}
