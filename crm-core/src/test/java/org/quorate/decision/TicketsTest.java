package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.r;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.decision.placement.Placement.Choice;
import org.quorate.model.AgentName;
import org.quorate.model.Constraint;
import org.quorate.model.Extras;
import org.quorate.model.Resource;
import org.quorate.model.Role;
import org.quorate.model.edit.ConfigurationEdit.PutConstraint;
import org.quorate.model.edit.Tickets;
import org.quorate.state.Activity;
import org.quorate.state.ResourceOnNode;
import org.quorate.state.Story;
import org.quorate.state.work.Work;

/** A resource that needs a ticket runs only while this site holds it. */
class TicketsTest {

    private final Story story = Story.ofMembers(3);

    private Choice choice() {
        var status = story.state().resource(r("db"));
        for (var node : story.state().nodes().keySet()) {
            status = status.with(node, ResourceOnNode.UNKNOWN.withActivity(new Activity.Inactive()));
        }
        return Scheduler.schedule(story.state().with(r("db"), status), Story.NOON).placement(r("db"))
                .orElseThrow().choice();
    }

    /** If the node cannot be fenced, the resource is still stopped. */
    @Test
    void losingATicketFencesTheNodeThatRunsItsResource() {
        var needs = new Constraint.Subject.One(new Constraint.ResourceRole(r("db"), Role.STARTED));
        story.apply(story.edit(Tickets.set("T", Map.of("granted", "true")),
                new PutConstraint(new Constraint.Ticket(r("k"), "T", needs, "fence", Extras.NONE))));
        story.started("n1", 1, "db");
        assertThat(ordered()).doesNotContain("stop db n1");

        story.apply(story.edit(Tickets.set("T", Map.of("granted", "false"))));
        assertThat(ordered()).contains("stop db n1").noneMatch(work -> work.startsWith("fence"));

        story.configure(new Resource.Primitive(r("power"), AgentName.parse("stonith:fence_x").orElseThrow(),
                List.of(), List.of(), List.of()));
        assertThat(ordered()).contains("fence n1");
    }

    private List<String> ordered() {
        return Scheduler.schedule(story.state(), Story.NOON).transition().actions().stream()
                .map(action -> switch (action.work()) {
                    case Work.Run run -> run.task().word() + " " + run.resource() + " " + run.node();
                    case Work.Fence fence -> "fence " + fence.target();
                    case Work.Cancel _ -> "cancel";
                }).toList();
    }

    @Test
    void aResourceRunsOnlyWithItsTicket() {
        var needs = new Constraint.Subject.One(new Constraint.ResourceRole(r("db"), Role.STARTED));
        story.apply(
                story.edit(new PutConstraint(new Constraint.Ticket(r("k"), "T", needs, "", Extras.NONE))));
        assertThat(choice()).isInstanceOf(Choice.Nowhere.class);

        story.apply(story.edit(Tickets.set("T", Map.of("granted", "true"))));
        assertThat(choice()).isInstanceOf(Choice.On.class);

        story.apply(story.edit(Tickets.set("T", Map.of("granted", "false"))));
        assertThat(choice()).isInstanceOf(Choice.Nowhere.class);
    }
}
