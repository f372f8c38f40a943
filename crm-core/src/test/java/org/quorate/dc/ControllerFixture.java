package org.quorate.dc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.n;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.quorate.dc.DcEvent.Answer;
import org.quorate.membership.Leadership;
import org.quorate.state.Story;
import org.quorate.state.work.Work;

/** Sends events to the controller of node n1, and collects its effects. */
abstract class ControllerFixture {

    Story story = Story.ofMembers(3);
    final List<DcEffect> effects = new ArrayList<>();
    DcState dc = DcState.initial(n("n1"));
    Instant now = NOON;

    void tell(DcEvent event) {
        effects.clear();
        var step = Controller.step(dc, event, now);
        dc = step.state();
        effects.addAll(step.effects());
    }

    void lead() {
        tell(new DcEvent.LeadershipChanged(new Leadership.Leads(1)));
    }

    void applied() {
        tell(new DcEvent.Applied(story.state()));
    }

    void ended(DcEffect.Propose propose, Answer answer) {
        tell(new DcEvent.ProposalEnded(propose.proposal(), answer));
    }

    List<DcEffect.Propose> proposals() {
        return effects.stream().filter(DcEffect.Propose.class::isInstance).map(DcEffect.Propose.class::cast)
                .toList();
    }

    DcEffect.Propose proposal() {
        assertThat(proposals()).hasSize(1);
        return proposals().getFirst();
    }

    List<Instant> wakes() {
        return effects.stream().filter(DcEffect.WakeAt.class::isInstance).map(DcEffect.WakeAt.class::cast)
                .map(DcEffect.WakeAt::when).toList();
    }

    List<DcEffect> transfers() {
        return effects.stream().filter(DcEffect.TransferLeadership.class::isInstance).toList();
    }

    /**
     * Adopts and runs transitions until the DC proposes no more. Probes find nothing, and other actions
     * succeed.
     */
    void settle() {
        for (var round = 0; round < 10 && !proposals().isEmpty(); round++) {
            var open = proposal();
            story.apply(open.command());
            applied();
            ended(open, Answer.TOOK_EFFECT);
            for (var action : story.state().progress().transition().actions()) {
                var isProbe = action.work() instanceof Work.Run run && run.isProbe();
                story.apply(Story.result(action, isProbe ? 7 : 0));
            }
            applied();
        }
        assertThat(proposals()).isEmpty();
    }
}
