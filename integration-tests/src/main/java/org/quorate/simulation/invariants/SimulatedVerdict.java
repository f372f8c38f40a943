package org.quorate.simulation.invariants;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.api.control.ClusterView;
import org.quorate.api.control.DecisionView;
import org.quorate.api.control.DecisionViews;
import org.quorate.api.control.LocalView;
import org.quorate.api.status.StatusMaking;
import org.quorate.decision.Explain;
import org.quorate.decision.Scheduler;
import org.quorate.membership.HostPort;
import org.quorate.membership.Link;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.model.ResourceId;
import org.quorate.simulation.environment.Network;
import org.quorate.simulation.world.SimulatedDaemon;
import org.quorate.state.ClusterState;
import org.quorate.state.work.Reason;
import org.quorate.status.Assessment;
import org.quorate.status.LapseTally;
import org.quorate.status.Look;
import org.quorate.status.Touch;

/** Gives one daemon's knowledge to the product's code for status and verdict. */
final class SimulatedVerdict implements ClusterView {

    /** A real link is tested every 3 s, and has failed after 5 s without an answer. */
    private static final int LOOKS_TO_FAIL = 8;
    private static final HostPort ADDRESS = new HostPort("192.0.2.1", 7481);

    private final SimulatedDaemon daemon;
    /** For how many looks the log has had no way to each peer and back. */
    private final Map<NodeName, Integer> cutFor = new HashMap<>();
    private LapseTally tally;

    SimulatedVerdict(SimulatedDaemon daemon) {
        this.daemon = daemon;
        tally = LapseTally.startedAt(daemon.wall());
    }

    /** To be called once in {@link Look#INTERVAL}. */
    void lookAgain() {
        var network = daemon.machine().world().network();
        for (var machine : daemon.machine().world().machines()) {
            var peer = machine.name();
            boolean isCut = network.isCut(Network.Kind.STREAM, new Network.Way(daemon.name(), peer))
                    || network.isCut(Network.Kind.STREAM, new Network.Way(peer, daemon.name()));
            cutFor.put(peer, isCut ? cutFor.getOrDefault(peer, 0) + 1 : 0);
        }
        tally = tally.after(look());
    }

    Assessment verdict() {
        return Assessment.of(StatusMaking.of(this, at()));
    }

    private Look look() {
        var view = view();
        var failed = view.heard().heard().entrySet().stream()
                .filter(silence -> silence.getValue().compareTo(Timings.DEFAULT.failureDetection()) < 0)
                .map(Map.Entry::getKey).filter(peer -> cutFor.getOrDefault(peer, 0) > LOOKS_TO_FAIL)
                .map(peer -> new Link(peer, 0, ADDRESS, ADDRESS, Link.Passage.PASSES, Link.Passage.FAILS));
        return new Look(daemon.name(), state(), view.quorum().isQuorate(), view.dc().isPresent(),
                view.heard(), daemon.heartbeats().reach(failed.toList()), at());
    }

    @Override
    public LocalView view() {
        var heartbeats = daemon.heartbeats().state();
        var voters = state().voters().areKnown()
                ? state().voters().names()
                : daemon.machine().world().voters();
        var quorum = new LocalView.Quorum(daemon.isQuorate() ? Timings.DEFAULT.lease() : Duration.ZERO,
                voters).onceJoined(daemon.loops().local().mine(), state().incarnation(daemon.name()));
        long now = daemon.boot();
        return new LocalView("simulated", daemon.name(), "", 0, quorum, daemon.leadership(),
                heartbeats.view(now).waitedAtLeast(heartbeats.logWaited(daemon.name(), now)), Path.of(""));
    }

    @Override
    public Touch inTouch() {
        return new Touch(daemon.machine().world().seams().reported(tally.lapses(look())), List.of());
    }

    @Override
    public Instant at() {
        return daemon.wall();
    }

    @Override
    public ClusterState state() {
        return daemon.state();
    }

    @Override
    public List<String> notes() {
        return List.of();
    }

    @Override
    public DecisionView decision(ClusterState state) {
        return DecisionViews.of(state, Scheduler.schedule(state, at()));
    }

    @Override
    public String words(Reason reason) {
        return Explain.text(reason);
    }

    @Override
    public List<String> explain(ResourceId resource, Collection<NodeName> nodes) {
        return DecisionViews.explain(state(), at(), resource, nodes);
    }
}
