package org.quorate.decision.rehearsal;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.decision.Explain;
import org.quorate.decision.Explanation;
import org.quorate.decision.Inquiries;
import org.quorate.decision.Scheduler;
import org.quorate.decision.fencing.FencingInhibition;
import org.quorate.decision.fencing.PeerFencing;
import org.quorate.membership.NodeName;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.WitnessAgents;
import org.quorate.model.text.Durations;
import org.quorate.policy.play.WhatIf;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Voter;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.Owners;
import org.quorate.state.ownership.Pairs;
import org.quorate.state.ownership.Stopgaps;
import org.quorate.state.ownership.Witnesses;
import org.quorate.state.work.Work;

/**
 * Rehearses losses on the cluster as it is. Losses with the same consequences are played once. Not
 * thread-safe.
 */
public final class Survival {

    private final ClusterState state;
    private final Instant now;
    private final List<Voter> atSetUp;
    private final Function<Work, Optional<Duration>> recorded;
    private final Duration reaction;
    private final Map<Damage, List<Fate>> played = new HashMap<>();

    /** What some losses come to. Nodes that reach no majority are as good as lost. */
    private record Damage(SortedSet<NodeName> lost, Set<ResourceId> devices, boolean isSplit) {}

    /**
     * @param recorded how long an action took when it last succeeded
     * @param reaction how soon the cluster has lately acted on a lost node
     */
    public Survival(ClusterState state, Instant now, List<Voter> atSetUp,
            Function<Work, Optional<Duration>> recorded, Optional<Duration> reaction) {
        this.state = state;
        this.now = now;
        this.atSetUp = atSetUp;
        this.recorded = recorded;
        this.reaction = reaction.orElse(Duration.ZERO);
    }

    private List<NodeName> members() {
        return state.nodes().entrySet().stream().filter(node -> node.getValue().isMember())
                .map(Map.Entry::getKey).toList();
    }

    /** All that is left to lose: nodes, then links, then fence devices. */
    public List<Loss> losses() {
        var members = members();
        var all = new ArrayList<Loss>(members.stream().map(Loss.Node::new).toList());
        members.forEach(one -> members.stream().filter(other -> one.compareTo(other) < 0)
                .forEach(other -> all.add(new Loss.Link(one, other))));
        state.configuration().primitives().stream().filter(Resource.Primitive::isFenceDevice)
                .forEach(device -> all.add(new Loss.Device(device.id())));
        return all;
    }

    /** Any two, except a link together with one of its ends. */
    public List<List<Loss>> pairs() {
        var all = losses();
        var pairs = new ArrayList<List<Loss>>();
        for (int first = 0; first < all.size(); first++) {
            for (var second : all.subList(first + 1, all.size())) {
                if (!(all.get(first) instanceof Loss.Node(var node)
                        && second instanceof Loss.Link(var one, var other)
                        && (node.equals(one) || node.equals(other)))) {
                    pairs.add(List.of(all.get(first), second));
                }
            }
        }
        return pairs;
    }

    public List<Fate> after(List<Loss> losses) {
        return played.computeIfAbsent(damage(losses), this::play);
    }

    private Damage damage(List<Loss> losses) {
        var alive = members().stream().filter(node -> !losses.contains(new Loss.Node(node))).toList();
        int voters = state.voters().or(atSetUp, now).names().size();
        var heard = alive.stream().filter(node -> alive.stream()
                .filter(other -> losses.stream()
                        .noneMatch(loss -> loss instanceof Loss.Link link && link.joins(node, other)))
                .count() > voters / 2).toList();
        boolean isSplit = heard.isEmpty() && alive.size() > voters / 2;
        var standing = alive.stream()
                .filter(node -> !Witnesses.standing(state, node).hasSubmitted() || readsWitness(node, losses))
                .toList();
        var left = !heard.isEmpty()
                ? heard
                : isSplit && Pairs.isPair(state) ? afterRace(standing, losses) : standing;
        var lost = new TreeSet<>(members());
        lost.removeAll(left);
        return new Damage(lost,
                losses.stream()
                        .flatMap(loss -> loss instanceof Loss.Device(var id) && !lost.isEmpty()
                                ? Stream.of(id)
                                : Stream.empty())
                        .collect(Collectors.toSet()),
                isSplit && left.size() > 1);
    }

    /** A node that has submitted is reset if it has neither a majority nor the witness. */
    private boolean readsWitness(NodeName node, List<Loss> losses) {
        return Witnesses.standing(state, node).reaches() && WitnessAgents.in(state.configuration()).stream()
                .noneMatch(witness -> losses.contains(new Loss.Device(witness.id())));
    }

    /** What is left of a pair whose link is cut: the node that shoots first, or both if neither does. */
    private List<NodeName> afterRace(List<NodeName> pair, List<Loss> losses) {
        return pair.stream().filter(node -> shoots(node, losses))
                .min(Comparator.comparing(node -> PeerFencing.silenceNeeded(state, node,
                        Pairs.peer(state, node).orElseThrow(), now)))
                .map(List::of).orElse(pair);
    }

    private boolean shoots(NodeName node, List<Loss> losses) {
        return Pairs.peer(state, node)
                .filter(peer -> FencingInhibition.reason(state, node, peer, now).isEmpty())
                .stream().flatMap(peer -> PeerFencing.at(state, node, peer, now).stream())
                .anyMatch(shot -> shot.off().devices().stream()
                        .noneMatch(device -> losses.contains(new Loss.Device(new ResourceId(device.id())))));
    }

    private String whyNotAlone(NodeName lost) {
        return Pairs.peer(state, lost)
                .flatMap(survivor -> FencingInhibition.reason(state, survivor, lost, now))
                .orElse("the other node cannot be fenced");
    }

    /**
     * For each node, the services that its loss would leave down although they may run elsewhere. It asks for
     * no reasons, because each would cost a decision.
     */
    public SortedMap<NodeName, List<ResourceId>> exposed() {
        var places = new Inquiries(state, state.configuration(), now);
        var exposed = new TreeMap<NodeName, List<ResourceId>>();
        for (var node : members()) {
            var damage = damage(List.of(new Loss.Node(node)));
            var fates = played.get(damage);
            if (fates == null) {
                var rehearsal = new Rehearsal(state, now, List.of());
                suppose(damage, rehearsal);
                fates = Fate.of(state, rehearsal, List.of(), _ -> "");
            }
            exposed.put(node, fates.stream().filter(Fate::isDown).map(Fate::service)
                    .filter(service -> !places.confines(service, node)).toList());
        }
        exposed.values().removeIf(List::isEmpty);
        return exposed;
    }

    private Suppositions suppose(Damage damage, Rehearsal rehearsal) {
        damage.devices().forEach(rehearsal::breakDevice);
        var suppositions = new Suppositions(rehearsal, atSetUp);
        suppositions.scoreReplicas();
        var changes = new ArrayList<WhatIf>(
                damage.lost().stream().map(node -> new WhatIf.NodeLost(node.value())).toList());
        if (damage.isSplit()) {
            changes.add(new WhatIf.Quorum(WhatIf.Quorum.State.LOST));
        }
        suppositions.play(changes);
        return suppositions;
    }

    private List<Fate> play(Damage damage) {
        var rehearsal = new Rehearsal(state, now, List.of());
        var suppositions = suppose(damage, rehearsal);
        var timeline = new Timeline(state, recorded).of(rehearsal,
                Owners.timings(state.configuration()).failureDetection().plus(reaction),
                work -> takeoverWait(work, damage.lost()));
        return Fate.of(state, rehearsal, timeline,
                service -> !suppositions.lacksQuorum()
                        ? why(rehearsal, service)
                        : Pairs.isPair(state) && damage.lost().size() == 1
                                ? whyNotAlone(damage.lost().first())
                                : "no quorum")
                .stream()
                .map(fate -> damage.isSplit() && isTakenWithoutProof(fate.service())
                        ? new Fate(fate.service(), List.copyOf(Stopgaps.dataNodes(state)), Optional.empty(),
                                "each node takes the other for dead")
                        : fate)
                .toList();
    }

    private boolean isTakenWithoutProof(ResourceId service) {
        return Stopgaps.isUnfenced(state) && state.configuration().primitivesOf(service).stream()
                .anyMatch(id -> Claims.isExclusive(state, id)
                        && !Stopgaps.needsMajority(state.configuration(), id));
    }

    private Duration takeoverWait(Work work, Set<NodeName> lost) {
        return work instanceof Work.Run run && Claims.isMadeBy(state, run)
                ? state.resource(run.resource()).owners().stream()
                        .filter(owner -> lost.contains(owner.node()))
                        .flatMap(owner -> owner.takeoverWait().limit().stream())
                        .reduce(Duration.ZERO, Durations::longer)
                : Duration.ZERO;
    }

    static String why(Rehearsal rehearsal, ResourceId service) {
        var members = rehearsal.state().configuration().primitivesOf(service);
        return Scheduler.schedule(rehearsal.state(), rehearsal.now()).blocked().stream()
                .filter(blocked -> members.contains(blocked.resource()))
                .flatMap(blocked -> blocked.reasons().stream()).findFirst().map(Explain::text)
                .or(() -> Explain.why(rehearsal.state(), rehearsal.now(), service).map(Explanation::headline))
                .orElse("no node may run it");
    }

    /** Plays a command that the cluster hears of at once, as the clients of that node would see it. */
    List<Fate> afterCommand(Command command, Duration noticed, NodeName node) {
        var rehearsal = new Rehearsal(state, now, List.of());
        rehearsal.apply(command);
        new Suppositions(rehearsal, atSetUp).play(List.of());
        var timeline = new Timeline(state, recorded).of(rehearsal, noticed, _ -> Duration.ZERO);
        return Fate.of(state, rehearsal, timeline, service -> why(rehearsal, service)).stream()
                .map(fate -> fate.seenAt(node, state, timeline)).toList();
    }

    ClusterState state() {
        return state;
    }

    Instant now() {
        return now;
    }

    Duration reaction() {
        return reaction;
    }
}
