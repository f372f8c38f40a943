package org.quorate.dc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.n;

import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Leadership;
import org.quorate.membership.NodeName;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.apply.ArbiterCommands;
import org.quorate.state.ownership.FeatureLevel;

class DeputyTest extends ControllerFixture {

    private static final Set<NodeName> RESTRICTED = Set.of(n("a1"));

    @BeforeEach
    void join() {
        story.apply(new Command.NodeJoined(n("a1"), i(1), "life",
                new NodeStatus.Traits(NodeStatus.Kind.ARBITER, NodeStatus.Isolation.NONE,
                        FeatureLevel.NEWEST),
                NOON));
    }

    private Leadership office(String self, Leadership ofLog) {
        return Deputy.office(ofLog, n(self), RESTRICTED, story.state());
    }

    @Test
    void allAgreeOnOneDataNodeWhileARestrictedArbiterLeads() {
        var follows = new Leadership.Follows(n("a1"), 7);

        assertThat(office("a1", new Leadership.Leads(7))).isEqualTo(new Leadership.Follows(n("n1"), 7));
        assertThat(office("n2", follows)).isEqualTo(new Leadership.Follows(n("n1"), 7));
        assertThat(office("n1", follows)).isEqualTo(new Leadership.Leads(7));
        assertThat(Deputy.barred(follows, RESTRICTED, story.state())).contains(n("n2"), n("a1"));
    }

    @Test
    void aDataNodeThatLeadsIsTheDc() {
        assertThat(office("n2", new Leadership.Leads(7))).isEqualTo(new Leadership.Leads(7));
        assertThat(office("n1", new Leadership.Follows(n("n2"), 7)))
                .isEqualTo(new Leadership.Follows(n("n2"), 7));
    }

    @Test
    void aRestrictedArbiterSpeaksOnlyForItselfAndOnlyAsAnArbiter() {
        BiFunction<String, NodeStatus.Kind, Command> joining = (name, kind) -> new Command.NodeJoined(n(name),
                i(2),
                "life", new NodeStatus.Traits(kind, NodeStatus.Isolation.NONE, FeatureLevel.NEWEST), NOON);

        assertThat(List.of(joining.apply("a1", NodeStatus.Kind.ARBITER),
                new Command.NodeLeft(n("a1"), i(1), NOON)))
                .allMatch(command -> ArbiterCommands.areOpenTo(RESTRICTED, command));
        assertThat(List.of(joining.apply("a1", NodeStatus.Kind.NODE),
                joining.apply("n1", NodeStatus.Kind.ARBITER),
                new Command.NodeLeft(n("n1"), i(1), NOON), new Command.NodeLost(n("n1"), i(1), "", NOON),
                new Command.VotersSettled(1, NOON), new Command.RaiseLevel(FeatureLevel.NEWEST, NOON)))
                .noneMatch(command -> ArbiterCommands.areOpenTo(RESTRICTED, command));
    }
}
