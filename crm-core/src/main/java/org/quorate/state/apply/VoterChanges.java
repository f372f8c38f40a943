package org.quorate.state.apply;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.model.Problem;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Suggestion;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Voter;
import org.quorate.state.VoterChange;
import org.quorate.state.Voters;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.Pairs;

/**
 * Applies changes to the voter list (docs/design/membership.md). The list changes by one voter, and only
 * after the last change has settled. Otherwise two lists could be in force whose majorities share no voter.
 */
final class VoterChanges {

    /**
     * A list of two cannot shrink. A change settles when majorities of both the former and the present list
     * have applied it. The majority of two needs the removed voter, so the change would never settle and no
     * voter could be added.
     */
    private static final int LEAST = 2;

    private VoterChanges() {}

    static Applied asked(ClusterState state, Command.ChangeVoters asked) {
        var voters = state.voters().or(asked.atSetUp(), asked.at());
        var from = asked.atSetUp().isEmpty() && !state.voters().areKnown()
                ? List.of(problem("voters", "neither the log nor the settings say who votes"))
                : unready(voters, asked);
        if (!from.isEmpty()) {
            return Applied.refused(state, from);
        }
        return switch (asked.change()) {
            case VoterChange.Add add -> added(state, voters, add);
            case VoterChange.Remove(var name) -> removed(state, voters, asked, name);
            case VoterChange.Replace replace -> replaced(state, voters, asked, replace);
        };
    }

    /** The reasons why the list cannot change at all now. */
    private static List<Problem> unready(Voters voters, Command.ChangeVoters asked) {
        var problems = new ArrayList<Problem>();
        if (asked.baseVersion() >= 0 && asked.baseVersion() != voters.version()) {
            problems.add(problem("voters", "the list has version " + voters.version() + ", not "
                    + asked.baseVersion() + ": it was changed meanwhile"));
        }
        boolean isForAwaited = voters.awaited(asked.change().voter()).isPresent();
        if (!voters.haveSettled() && !isForAwaited) {
            problems.add(problem("voters",
                    "the last change has not settled yet: majorities of the voters before"
                            + " and after it must have applied it, and all leases from before must have ended"
                            + " (crm cluster status)"));
        }
        if (!voters.awaited().isEmpty() && !isForAwaited && !isRemovalOfListed(voters, asked.change())) {
            var awaited = voters.awaited().getFirst().name();
            problems.add(problem("voters", awaited + " is still awaited; start it, or cancel that with crm "
                    + "cluster remove " + awaited));
        }
        return problems;
    }

    /** A missing voter can block the admission of the awaited one, so its removal must be allowed. */
    private static boolean isRemovalOfListed(Voters voters, VoterChange change) {
        return change instanceof VoterChange.Remove(var name) && voters.listed().containsKey(name);
    }

    private static Applied added(ClusterState state, Voters voters, VoterChange.Add add) {
        var name = add.voter();
        var problems = new ArrayList<Problem>();
        if (voters.listed().containsKey(name)) {
            problems.add(problem("voter " + name, "is already a voter; a voter whose data is lost returns "
                    + "with crm cluster replace " + name));
        } else if (voters.awaited(name).isPresent()) {
            problems.add(problem("voter " + name, "is awaited already"));
        }
        if (voters.listed().size() >= Voters.MOST) {
            problems.add(
                    problem("voter " + name, "there are " + Voters.MOST + " voters, which is the limit"));
        }
        var added = new Voter(name, add.kind(), voters.nextNumber(name), add.log(), add.heartbeats());
        problems.addAll(addressProblems(voters, added));
        return problems.isEmpty()
                ? Applied.noted(state.withVoters(voters.awaiting(added)))
                : Applied.refused(state, problems);
    }

    private static Applied removed(ClusterState state, Voters voters, Command.ChangeVoters asked,
            NodeName name) {
        var awaited = voters.awaited(name);
        if (awaited.isPresent()) {
            var owning = ownership(state, name);
            return owning.isEmpty()
                    ? Applied.noted(state.withVoters(voters.notAwaiting(awaited.get())))
                    : Applied.refused(state, owning);
        }
        var problems = removalProblems(state, voters, name);
        problems.addAll(tooFew(voters, name));
        return problems.isEmpty()
                ? Applied.noted(Pairs.afterChange(state, voters.without(voter(voters, name), asked.at())))
                : Applied.refused(state, problems);
    }

    private static Applied replaced(ClusterState state, Voters voters, Command.ChangeVoters asked,
            VoterChange.Replace replace) {
        var name = replace.voter();
        var successor = replace.successor();
        var again = voters.awaited(name);
        var problems = new ArrayList<Problem>();
        if (again.isEmpty()) {
            problems.addAll(removalProblems(state, voters, name));
            problems.addAll(tooFew(voters, name));
        } else if (!successor.equals(name)) {
            problems.addAll(ownership(state, name));
        }
        if (!successor.equals(name)
                && voters.all().stream().anyMatch(other -> other.name().equals(successor))) {
            problems.add(problem("voter " + successor, "is already a voter"));
        }
        if (!problems.isEmpty()) {
            return Applied.refused(state, problems);
        }
        var before = again.orElseGet(() -> voter(voters, name));
        var next = again.isEmpty()
                ? voters.without(before, asked.at())
                : successor.equals(name) ? voters : voters.notAwaiting(before);
        var added = new Voter(successor, before.kind(), next.nextNumber(successor),
                replace.log().isEmpty() ? before.log() : replace.log(),
                replace.heartbeats().isEmpty() ? before.heartbeats() : replace.heartbeats());
        problems.addAll(addressProblems(next, added));
        return problems.isEmpty()
                ? Applied.noted(state.withVoters(next.awaiting(added)))
                : Applied.refused(state, problems);
    }

    private static Voter voter(Voters voters, NodeName name) {
        return Optional.ofNullable(voters.listed().get(name)).map(Voters.Listed::voter)
                .orElseThrow(() -> new IllegalStateException("expected a known voter: " + name));
    }

    /**
     * The reasons why a voter cannot be removed. It must have stopped, and must own no at-most-one resource.
     * At-least-one resources do not count: no takeover clears their owner, so it could remain one for ever.
     */
    private static List<Problem> removalProblems(ClusterState state, Voters voters, NodeName name) {
        var problems = new ArrayList<Problem>();
        if (!voters.listed().containsKey(name)) {
            problems.add(problem("voter " + name, "is not among the voters"
                    + Suggestion.hint(name.value(), voters.listed().keySet().stream().map(NodeName::value)
                            .toList())));
            return problems;
        }
        var node = state.nodes().get(name);
        if (node != null && node.isMember()) {
            problems.add(problem("voter " + name,
                    "is a member of the cluster; stop it first: crm cluster stop, typed on " + name));
        }
        problems.addAll(ownership(state, name));
        return problems;
    }

    private static List<Problem> ownership(ClusterState state, NodeName name) {
        var owned = state.resources().entrySet().stream()
                .filter(entry -> entry.getValue().owners().stream()
                        .anyMatch(owner -> owner.node().equals(name)))
                .filter(entry -> Claims.isExclusive(state, entry.getKey()))
                .map(entry -> entry.getKey().value()).toList();
        boolean areAllTakenOver = owned.stream()
                .allMatch(id -> state.configuration().primitive(new ResourceId(id)).isPresent());
        var advice = areAllTakenOver
                ? "wait until that runs elsewhere, or, if it is off for certain, type"
                : "no node takes a deleted resource over, so turn " + name + " off, and type";
        return owned.isEmpty()
                ? List.of()
                : List.of(problem("voter " + name, "may still run " + String.join(", ", owned)
                        + ": " + advice + " crm node confirm-dead " + name));
    }

    private static List<Problem> tooFew(Voters voters, NodeName name) {
        return voters.listed().size() > LEAST
                ? List.of()
                : List.of(problem("voter " + name, "none of " + voters.listed().size()
                        + " voters can be removed: both must agree, and one has stopped; add another "
                        + "voter first"));
    }

    /** The problems with a new voter's addresses. */
    private static List<Problem> addressProblems(Voters voters, Voter added) {
        var path = "voter " + added.name();
        var problems = new ArrayList<Problem>();
        var places = new ArrayList<>(added.heartbeats());
        places.add(added.log());
        for (var place : places) {
            if (!isPlace(place)) {
                problems.add(problem(path, "'" + place + "' is not an address HOST:PORT"));
            }
        }
        for (var other : voters.listed().values()) {
            var voter = other.voter();
            if (voter.name().equals(added.name())) {
                continue;
            }
            if (voter.heartbeats().size() != added.heartbeats().size()) {
                problems.add(problem(path, "has " + added.heartbeats().size() + " heartbeat addresses, "
                        + voter.name() + " has " + voter.heartbeats().size()
                        + "; each voter has one per link"));
            }
            var shared = new TreeSet<>(voter.heartbeats());
            shared.retainAll(added.heartbeats());
            if (voter.log().equals(added.log())) {
                shared.add(added.log());
            }
            if (!shared.isEmpty()) {
                problems.add(problem(path, "has the address " + shared.first() + " of " + voter.name()));
            }
        }
        return problems;
    }

    private static boolean isPlace(String text) {
        try {
            return HostPort.parse(text).port() > 0;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    static Applied admitted(ClusterState state, Command.VoterAdmitted admitted) {
        var voters = state.voters();
        var awaited = voters.awaited(admitted.voter()).filter(each -> each.number() == admitted.number());
        if (voters.version() != admitted.baseVersion() || awaited.isEmpty()) {
            return Applied.refused(state, "voter " + admitted.voter(), "is not awaited under number "
                    + admitted.number() + " by version " + admitted.baseVersion() + " of the list");
        }
        return voters.haveSettled()
                ? Applied.noted(Pairs.afterChange(state, voters.admitted(awaited.get(), admitted.at())))
                : Applied.refused(state, "voters", "the last change has not settled yet");
    }

    static Applied settled(ClusterState state, Command.VotersSettled settled) {
        var voters = state.voters();
        return voters.version() != settled.version() || voters.haveSettled()
                ? Applied.duplicate(state)
                : Applied.noted(state.withVoters(voters.settled()));
    }

    private static Problem problem(String path, String message) {
        return new Problem(path, message);
    }
}
