package org.quorate.decision.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.decision.actions.Draft;
import org.quorate.decision.plan.ClaimCheck.Denial;
import org.quorate.decision.plan.ClaimCheck.Term;
import org.quorate.decision.situation.Situation;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;

/**
 * Keeps a restarting instance from being promoted on a score that its agent withdraws when it stops.
 *
 * <p>The promotion stays in the transition if it waits for a notification on another node. It is not in
 * flight until then, so the decision that follows a changed score can still drop it. Otherwise the node would
 * run stop, start and promote without a new decision, and the promotion is left to the plan after the start.
 * The notification variables name it either way: agents recognise a recovery by that. A decision during the
 * start leaves it out too, or the promotion's lists would depend on when the DC happened to decide.
 */
final class Restarts {

    private Restarts() {}

    /** The promotions that are left to a later plan, and their notifications. */
    static List<Denial> deferred(Situation situation, List<Draft> drafts) {
        var deferred = new ArrayList<Denial>();
        for (var draft : drafts) {
            if (!draft.isCarried() && draft.work() instanceof Run promotion
                    && reliesOnOldScore(situation, promotion, drafts)) {
                var notices = drafts.stream().filter(other -> announces(situation, other, promotion))
                        .toList();
                if (runs(notices.stream(), Work.Task.NOTIFY)
                        .allMatch(notice -> notice.node().equals(promotion.node()))) {
                    Stream.concat(Stream.of(draft), notices.stream())
                            .forEach(one -> deferred.add(new Denial(one, promotion, Term.SOON, List.of())));
                }
            }
        }
        return deferred;
    }

    private static boolean reliesOnOldScore(Situation situation, Run run, List<Draft> drafts) {
        return run.task() == Work.Task.PROMOTE && !run.resource().isInstance()
                && situation.node(run.node())
                        .flatMap(node -> node.facts().attribute("master-" + run.resource())).isPresent()
                && (has(drafts.stream(), Work.Task.STOP, run) || wasLeftOut(situation, run, drafts));
    }

    /** Whether the instance is starting, in a transition that does not promote it. */
    private static boolean wasLeftOut(Situation situation, Run promotion, List<Draft> drafts) {
        var adopted = situation.state().progress().transition().with(promotion.resource());
        return has(drafts.stream().filter(Draft::isCarried), Work.Task.START, promotion)
                && !has(adopted.stream().map(Draft::carried), Work.Task.PROMOTE, promotion);
    }

    private static boolean has(Stream<Draft> drafts, Work.Task task, Run ofInstance) {
        return runs(drafts, task).anyMatch(
                run -> run.resource().equals(ofInstance.resource()) && run.node().equals(ofInstance.node()));
    }

    private static boolean announces(Situation situation, Draft draft, Run promotion) {
        var configuration = situation.configuration();
        return !draft.isCarried() && draft.work() instanceof Run run && Announcements.isBefore(run)
                && Announcements.operation(run).equals(promotion.task().word())
                && configuration.topOf(run.resource()).equals(configuration.topOf(promotion.resource()));
    }

    /** The runs of one task. */
    static Stream<Run> runs(Stream<Draft> drafts, Work.Task task) {
        return drafts.map(Draft::work).filter(Run.class::isInstance).map(Run.class::cast)
                .filter(run -> run.task() == task);
    }
}
