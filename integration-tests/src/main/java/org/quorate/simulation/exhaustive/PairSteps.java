package org.quorate.simulation.exhaustive;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.quorate.membership.NodeName;
import org.quorate.simulation.exhaustive.Instance.Limits;
import org.quorate.simulation.exhaustive.NextSteps.Next;
import org.quorate.simulation.exhaustive.SearchState.Spent;
import org.quorate.simulation.world.Seams;
import org.quorate.state.Command;

/**
 * Generates the next steps of a pair (docs/design/pair.md). Each node has its own copy of the log. An entry
 * is committed when both have stored it, or when a node that has gone on alone has.
 */
final class PairSteps {

    private final Limits limits;
    private final Seams seams;
    private final HostStepCache hosts;
    private final LogTree journal;
    private final NextSteps common;
    private final PairDecisions decisions;
    private final Map<Map<NodeName, Replica>, Replica.All> known = new HashMap<>();

    PairSteps(Instance instance, Seams seams, HostStepCache hosts, LogTree journal, NextSteps common) {
        this.limits = instance.limits();
        this.seams = seams;
        this.hosts = hosts;
        this.journal = journal;
        this.common = common;
        this.decisions = new PairDecisions(instance, seams);
    }

    /** Both nodes have joined, and have stored the whole log. */
    SearchState beginning(SearchState atRest) {
        var whole = atRest;
        for (var host : atRest.hosts()) {
            whole = with(whole, host, new Replica(atRest.newest(), false, true, Optional.empty()));
        }
        return whole;
    }

    /** All possible steps, always in the same order. */
    List<Next> of(SearchState whole) {
        var found = new ArrayList<Next>();
        for (var host : whole.hosts()) {
            var replica = whole.replicas().of(host);
            if (!host.isUp()) {
                found.add(new Next(() -> host.name + " starts", restarted(whole, host)));
                continue;
            }
            faults(whole, host, found);
            replica.shot().ifPresent(shot -> answers(whole, host, shot, found));
            if (isOpen(whole, host)) {
                applies(whole, host, found);
                leads(whole, host, found);
            }
            if (replica.shot().isEmpty() && !replica.isSole()) {
                missesPeer(whole, host, found);
            }
        }
        return found;
    }

    private void faults(SearchState whole, Host host, List<Next> found) {
        fault(() -> host.name + " loses its power", poweredOff(whole, host), found);
        fault(() -> "the daemon of " + host.name + " is restarted", restarted(whole, host), found);
        if (!host.daemon.local().isLeaving()) {
            fault(() -> host.name + " is told to leave", told(whole, host, new LocalEvent.LeaveAsked()),
                    found);
        }
    }

    private void fault(Supplier<String> what, SearchState after, List<Next> found) {
        if (after.spent().failures() < limits.failures()) {
            found.add(new Next(what, after.with(after.spent().oneMore(Spent.Kind.FAILURE))));
        }
    }

    private void applies(SearchState whole, Host host, List<Next> found) {
        var committed = whole.replicas().of(host).stored().sharedWith(whole.newest());
        if (committed.index() > host.applied.index()) {
            found.add(new Next(() -> host.name + " applies all up to " + committed,
                    told(whole, host, new LocalEvent.CatchUp(committed))));
        }
    }

    /** Either node may lead at any step, if its log is at least as new as the other's. */
    private void leads(SearchState whole, Host host, List<Next> found) {
        var peer = peer(whole, host);
        var own = whole.replicas().of(host);
        var other = whole.replicas().of(peer);
        if (own.isSole()) {
            proposals(whole, List.of(host))
                    .forEach(next -> found.add(new Next(next.what(), stored(next.whole(), host))));
        }
        if (!isOpen(whole, peer) || other.isSole()) {
            return;
        }
        if (own.isSole() || own.stored().index() > other.stored().index()) {
            var together = new Replica(own.stored(), false, own.hasJoined(), own.shot());
            found.add(new Next(() -> host.name + " copies its log to " + peer.name,
                    stored(with(whole, host, together).with(own.stored()), peer)));
        } else if (own.stored().equals(other.stored())) {
            for (var next : proposals(whole, whole.hosts())) {
                found.add(new Next(next.what(), stored(stored(next.whole(), host), peer)));
                if (!next.whole().newest().equals(whole.newest())) {
                    fault(() -> "only " + host.name + " stores " + next.what().get(), with(
                            whole.with(next.whole().spent()), host, own.storing(next.whole().newest())),
                            found);
                }
            }
        }
    }

    private List<Next> proposals(SearchState whole, List<Host> reached) {
        var found = new ArrayList<Next>();
        common.decisions(whole, found);
        var voters = whole.newest().state().voters();
        for (var host : reached) {
            common.offers(whole, host, found);
            voters.awaited(host.name).filter(_ -> !common.isFull(whole))
                    .ifPresent(voter -> common.agreed(whole, new Command.VoterAdmitted(voters.version(),
                            host.name, voter.number(), NextSteps.AT), whole.spent(), found));
        }
        return found;
    }

    private void missesPeer(SearchState whole, Host host, List<Next> found) {
        if (common.isFull(whole)) {
            return;
        }
        var replica = whole.replicas().of(host);
        var peer = peer(whole, host);
        var decision = decisions.of(host, replica);
        decision.unasked().ifPresent(went -> found
                .add(new Next(() -> host.name + " finds that its peer is out", alone(whole, host, went))));
        if (decision.shot().isPresent()) {
            fault(() -> host.name + " shoots", with(whole, host, replica.with(decision.shot())), found);
        }
        decision.confirmed().ifPresent(
                went -> fault(() -> "the operator turns " + peer.name + " off, and forces the quorum",
                        alone(poweredOff(whole, peer), host, went), found));
    }

    /** A shot that hits after it was given up is a loss of power like any other. */
    private void answers(SearchState whole, Host host, Replica.Shot shot, List<Next> found) {
        var replica = whole.replicas().of(host);
        var reopened = with(whole, host, replica.with(Optional.empty()));
        found.add(new Next(() -> "the shot of " + host.name + " fails",
                shot.ifFailed().map(went -> alone(whole, host, went)).orElse(reopened)));
        if (!shot.hasHit()) {
            var hit = Optional.of(new Replica.Shot(shot.ifOff(), shot.ifFailed(), true));
            found.add(new Next(() -> "the shot of " + host.name + " cuts the power",
                    poweredOff(with(whole, host, replica.with(hit)), peer(whole, host))));
        }
        if (shot.hasHit() || seams.devicesAnswerEarly()) {
            found.add(new Next(() -> "the device tells " + host.name + " that its peer is off",
                    shot.ifOff().map(went -> alone(whole, host, went)).orElse(reopened)));
        }
    }

    private SearchState alone(SearchState whole, Host host, Command.WentAlone went) {
        var replica = whole.replicas().of(host);
        var kept = decisions.takenAlong(host, replica);
        var last = journal.append(kept, went).entry().orElse(kept);
        return with(whole.with(last), host, new Replica(last, true, replica.hasJoined(), Optional.empty()));
    }

    private SearchState restarted(SearchState whole, Host host) {
        return told(with(whole, host, whole.replicas().of(host).with(Optional.empty())), host,
                new LocalEvent.Restart(host.applied));
    }

    private SearchState poweredOff(SearchState whole, Host host) {
        var replica = whole.replicas().of(host);
        return with(told(whole, host, new LocalEvent.PowerLost()), host,
                new Replica(replica.stored(), replica.isSole(), false, Optional.empty()));
    }

    private SearchState told(SearchState whole, Host host, LocalEvent event) {
        var after = hosts.react(host, 0, event).after();
        var replica = whole.replicas().of(host);
        var status = after.applied.state().nodes().get(host.name);
        boolean joins = status != null && status.life().equals(after.daemon.local().self().life());
        return with(whole.with(after), host,
                new Replica(replica.stored(), replica.isSole(), replica.hasJoined() || joins,
                        replica.shot()));
    }

    private boolean isOpen(SearchState whole, Host host) {
        return host.isUp() && (whole.replicas().of(host).shot().isEmpty() || seams.replicaStaysOpen());
    }

    private SearchState stored(SearchState whole, Host host) {
        return with(whole, host, whole.replicas().of(host).storing(whole.newest()));
    }

    private SearchState with(SearchState whole, Host host, Replica replica) {
        var byNode = new HashMap<>(whole.replicas().byNode());
        byNode.put(host.name, replica);
        return whole.with(known.computeIfAbsent(byNode, _ -> new Replica.All(known.size() + 1, byNode)));
    }

    private static Host peer(SearchState whole, Host host) {
        var first = whole.hosts().getFirst();
        return first.name.equals(host.name) ? whole.hosts().getLast() : first;
    }
}
