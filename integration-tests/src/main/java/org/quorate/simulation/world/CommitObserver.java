package org.quorate.simulation.world;

import org.quorate.model.Claim;
import org.quorate.simulation.environment.FaultEffect;
import org.quorate.simulation.scenario.GraceSetup;
import org.quorate.simulation.scenario.Trouble.Moment;
import org.quorate.state.Applied;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.VoterChange;
import org.quorate.state.work.Work;

/** Watches committed commands. It counts their effects and triggers the faults that wait for them. */
final class CommitObserver {

    private final World world;

    CommitObserver(World world) {
        this.world = world;
    }

    void committed(Command command, Applied applied) {
        switch (command) {
            case Command.AdoptTransition(var transition, var _) when applied.state().progress().transition()
                    .id() == transition.id() ->
                transition.actions().forEach(action -> {
                    if (action.work() instanceof Work.Run run) {
                        adopted(run);
                    }
                });
            case Command.ActionResult result -> noteFencing(result, applied);
            case Command.ConfirmDead _ -> note(FaultEffect.CONFIRMED_DEAD, applied);
            case Command.TermsTaken _ -> note(FaultEffect.TERMS_TAKEN, applied);
            case Command.SilenceNoted _ -> note(FaultEffect.GRACE_ENDED, applied);
            case Command.RaiseLevel _ when world.graces().release() != GraceSetup.Release.NEWEST ->
                note(FaultEffect.UPGRADED, applied);
            case Command.NodeLeft _ -> note(FaultEffect.NODE_LEFT, applied);
            case Command.VotersSettled _ -> note(FaultEffect.VOTERS_SETTLED, applied);
            case Command.ChangeVoters change when change.change() instanceof VoterChange.Remove ->
                note(FaultEffect.VOTER_REMOVED, applied);
            case Command.NodeLost lost -> {
                note(FaultEffect.NODE_LOST, applied);
                world.troubleMaker().moment(Moment.DECLARED_LOST, world.machine(lost.node()));
            }
            case Command.NodeJoined joined ->
                world.troubleMaker().moment(Moment.JOINED, world.machine(joined.node()));
            case Command.VoterAdmitted _ -> {
                note(FaultEffect.VOTER_ADMITTED, applied);
                world.troubleMaker().momentOnActiveMachine(Moment.VOTERS_CHANGED);
            }
            default -> {
            }
        }
    }

    private void adopted(Work.Run run) {
        boolean isPromotable = world.claim(run.resource()) == Claim.PROMOTE;
        if (run.task() == Work.Task.PROMOTE || (run.task() == Work.Task.START && !isPromotable)) {
            world.troubleMaker().moment(Moment.START_ADOPTED, world.machine(run.node()));
        } else if (run.task() == Work.Task.DEMOTE || (run.task() == Work.Task.STOP && !isPromotable)) {
            world.troubleMaker().moment(Moment.STOP_ADOPTED, world.machine(run.node()));
        }
    }

    private void note(FaultEffect what, Applied applied) {
        if (applied.outcome() instanceof Outcome.Accepted) {
            world.happened(what);
        }
    }

    private void noteFencing(Command.ActionResult result, Applied applied) {
        var known = applied.state().progress().transition().action(result.action());
        if (known.isEmpty() || !(known.get().work() instanceof Work.Fence fence)) {
            return;
        }
        var target = applied.state().nodes().get(fence.target());
        boolean isOfPresentLife = target != null && target.incarnation().equals(fence.incarnation());
        note(result.result().exit() != 0
                ? FaultEffect.FENCING_FAILED
                : isOfPresentLife ? FaultEffect.FENCED : FaultEffect.FENCED_OF_AN_EARLIER_LIFE, applied);
    }
}
