package org.quorate.state.apply;

import org.quorate.state.Access;
import org.quorate.state.Applied;
import org.quorate.state.Applied.Weight;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.ownership.Allowances;
import org.quorate.state.ownership.Freezes;
import org.quorate.state.ownership.Graces;
import org.quorate.state.ownership.Pairs;
import org.quorate.state.ownership.Plugs;
import org.quorate.state.ownership.Presences;
import org.quorate.state.ownership.Requests;
import org.quorate.state.ownership.TermsChanges;
import org.quorate.state.ownership.Witnesses;

/**
 * Applies a command to the state. Nothing else changes the state. It is deterministic, and takes the time
 * from the command.
 */
public final class Apply {

    private Apply() {}

    /**
     * The state after the log entry at {@code index}.
     *
     * @param index greater than that of {@code before}
     */
    public static Applied apply(ClusterState before, long index, Command command) {
        var applied = unchecked(before, index, command);
        assert !(applied.outcome() instanceof Outcome.Accepted)
                || StateInvariants.brokenBetween(before, applied.state()).isEmpty()
                : command + " breaks " + StateInvariants.brokenBetween(before, applied.state());
        return applied;
    }

    /** The same without the assertion, for a planted bug whose consequences a search must find. */
    public static Applied unchecked(ClusterState before, long index, Command command) {
        var state = before.withPosition(before.position().at(index));
        if (command instanceof Command.Asked asked && state.keys().holds(asked.key())) {
            return Applied.duplicate(state);
        }
        var applied = dispatch(state, command);
        if (!(applied.outcome() instanceof Outcome.Accepted)) {
            return applied;
        }
        var after = TermsChanges.areAffectedBy(command)
                ? TermsChanges.reviewed(applied.state(), command.at())
                : applied.state();
        if (command instanceof Command.Asked asked) {
            after = after.withKeys(after.keys().with(asked.key()));
        }
        if (applied.weight() == Weight.RELEVANT) {
            after = after.withPosition(after.position().madeRelevant());
        }
        return new Applied(Removed.forgotten(after), applied.outcome(), applied.weight());
    }

    private static Applied dispatch(ClusterState state, Command command) {
        return switch (command) {
            case Command.EditConfiguration edit -> ConfigurationChanges.apply(state, edit);
            case Command.NodeJoined joined -> Presences.joined(state, joined);
            case Command.NodeLost lost -> Presences.lost(state, lost);
            case Command.NodeLeaving leaving -> Presences.leaving(state, leaving);
            case Command.NodeRestarting restarting -> Presences.restarting(state, restarting);
            case Command.NodeLeft left -> Presences.left(state, left);
            case Command.RaiseLevel raise -> LevelChanges.raised(state, raise);
            case Command.TurnOnGraces _ -> LevelChanges.gracesTurnedOn(state);
            case Command.TermsTaken taken -> TermsChanges.taken(state, taken);
            case Command.SilenceNoted noted -> Graces.noted(state, noted);
            case Command.AllowanceAsked asked -> Allowances.asked(state, asked);
            case Command.StallsReported report -> DetectionChanges.stalled(state, report);
            case Command.CalmReported report -> DetectionChanges.calm(state, report);
            case Command.FreezeAnnounced freeze -> Freezes.announced(state, freeze);
            case Command.WitnessReported report -> Witnesses.reported(state, report);
            case Command.PlugSeen seen -> Plugs.seen(state, seen.plug());
            case Command.ConfirmDead dead -> Presences.confirmedDead(state, dead);
            case Command.SetAttributes attributes -> Presences.attributes(state, attributes);
            case Command.AdoptTransition adopt -> Adoption.apply(state, adopt);
            case Command.ActionResult result -> Results.ended(state, result);
            case Command.ActionResults several -> Results.ended(state, several);
            case Command.MonitorChanged changed -> MonitorResults.changed(state, changed);
            case Command.Forget forget -> Requests.forget(state, forget);
            case Command.MoveResource move -> Requests.move(state, move);
            case Command.RestartResource restart -> Requests.restart(state, restart);
            case Command.SetFailcount set -> Failcounts.set(state, set);
            case Command.ClearRequests clear -> Requests.clear(state, clear);
            case Command.ChangeVoters change -> VoterChanges.asked(state, change);
            case Command.SetLinks links -> LinkChanges.applied(state, links);
            case Command.VoterAdmitted admitted -> VoterChanges.admitted(state, admitted);
            case Command.FormPair form -> Pairs.formed(state, form);
            case Command.WentAlone went -> Pairs.wentAlone(state, went);
            case Command.ChangeAccess change -> Access.changed(state, change.change());
            case Command.Inquiry _,Command.InquiryAnswered _,Command.Drill _ -> Applied.noted(state);
            case Command.VotersSettled settled -> VoterChanges.settled(state, settled);
        };
    }
}
