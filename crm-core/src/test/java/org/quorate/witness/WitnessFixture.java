package org.quorate.witness;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.membership.NodeName;
import org.quorate.state.Boot;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.Story;
import org.quorate.state.WitnessStanding;
import org.quorate.state.WitnessTerms;
import org.quorate.state.ownership.FeatureLevel;
import org.quorate.state.ownership.Witnesses;

/** Members with watchdogs and a witness. */
public abstract class WitnessFixture {

    protected static final NodeName N1 = new NodeName("n1");
    protected static final NodeName N2 = new NodeName("n2");
    public static final WitnessTerms TERMS = new WitnessTerms("boot", 0, List.of("a"), 1,
            Duration.ofSeconds(5), Duration.ofMillis(5500), Duration.ofMillis(2500));

    protected Story story = withWitness(Story.ofPair());

    /** Each node is in its second incarnation. */
    public static Story withWitness(Story story) {
        story.state().nodes().keySet().forEach(node -> story.apply(join(story, node, "boot")));
        return story.crm("primitive witness stonith:witness params devices=/dev/a",
                "primitive db ocf:heartbeat:Filesystem");
    }

    protected static Command.NodeJoined join(Story story, NodeName node, String boot) {
        return Story.joined(node.value(), story.state().incarnation(node).value() + 1,
                new NodeStatus.Traits(NodeStatus.Kind.NODE, NodeStatus.Isolation.GUARDIAN,
                        FeatureLevel.NEWEST, new Boot(node.value(), boot), TERMS.resetTakes()));
    }

    protected WitnessStanding standing(NodeName node) {
        return Witnesses.standing(story.state(), node);
    }

    protected Command report(NodeName node, Optional<WitnessTerms> terms, String fault) {
        return new Command.WitnessReported(node, story.state().incarnation(node), new WitnessStanding(
                standing(node).number() + 1, terms, Duration.ZERO, fault.isEmpty(), fault), Story.NOON);
    }

    protected void submitAll() {
        story.state().nodes().keySet().forEach(node -> story.apply(report(node, Optional.of(TERMS), "")));
    }

    protected void restart(NodeName node) {
        story.apply(new Command.NodeRestarting(node, story.state().incarnation(node),
                Command.NodeRestarting.WINDOW, Story.NOON));
    }
}
