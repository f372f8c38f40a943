package org.quorate.daemon;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import org.quorate.daemon.alerts.Alerts;
import org.quorate.daemon.journal.HistoryStore;
import org.quorate.daemon.loop.DcLoop;
import org.quorate.daemon.loop.Effects;
import org.quorate.daemon.loop.Loop;
import org.quorate.daemon.loop.PairKeeper;
import org.quorate.daemon.loop.WitnessKeeper;
import org.quorate.daemon.replica.ReplicatedState;
import org.quorate.daemon.replica.VoterKeeper;
import org.quorate.dc.DcEvent;
import org.quorate.history.HistoryEvent;
import org.quorate.history.SilenceText;
import org.quorate.history.TimeAlone;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Leadership;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.node.NodeEvent;
import org.quorate.state.ownership.Pairs;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes each membership event to the parts of the daemon that react to it. */
final class MembershipRouter {

    /** These lines appear under the name Daemon in the daemon's log file. */
    private static final Logger LOG = LoggerFactory.getLogger(Daemon.class);

    private final NodeName self;
    private final ReplicatedState replicated;
    private final HistoryStore history;
    private final Receivers to;
    private final DetectionKeeper detection;

    /** Whether the lease was held at the last event. All events come from one thread. */
    private boolean isQuorate;
    private Duration lastLease = Duration.ZERO;
    /** The last renewal of the lease, before this node began to serve by itself. */
    private volatile Optional<Instant> lastRenewal = Optional.empty();

    /** The parts that react to membership events. */
    record Receivers(Loop loop, DcLoop dc, Control control, VoterKeeper voterKeeper, PairKeeper pair,
            Effects effects, Alerts alerts, WitnessKeeper witness) {}

    MembershipRouter(NodeName self, ReplicatedState replicated, HistoryStore history, Receivers to) {
        this.self = self;
        this.replicated = replicated;
        this.history = history;
        this.to = to;
        detection = new DetectionKeeper(self, to.control(), to.loop().clock());
        to.loop().tellOfLapses(detection::loopWasLate);
    }

    private void record(HistoryEvent.Kind kind, String text) {
        var event = HistoryEvent.of(replicated.current().position().index(), Instant.now(), kind,
                "node " + self + text).on(self);
        history.recordLocal(event);
        to.alerts().happened(event);
    }

    /** Empty unless this node serves without a majority. Thread-safe. */
    Optional<TimeAlone> timeAlone() {
        var served = to.loop().served();
        return lastRenewal.filter(_ -> !served.isEmpty()).map(since -> TimeAlone.of(since, served));
    }

    private void leaseEnded(Incarnation mine, String why) {
        if (to.loop().isLeaving() || Pairs.isPeerAwayAsPlanned(replicated.current(), self)) {
            LOG.debug("lease ended as planned incarnation={}", mine);
        } else {
            LOG.warn("lease ended incarnation={} why=\"{}\"", mine, why);
        }
        if (to.loop().served().isEmpty()) {
            lastRenewal = Optional.of(Instant.now().minus(lastLease));
        }
        isQuorate = false;
        to.control().quorate(false);
        to.pair().update();
        record(HistoryEvent.Kind.QUORUM_LOST, " has no quorum, its lease ended: " + why);
    }

    void route(MembershipEvent event) {
        detection.heard(event);
        switch (event) {
            case MembershipEvent.LeaseHeld(var mine, var until, var lease) -> {
                to.loop().offer(new NodeEvent.LeaseHeld(mine, until, lease));
                lastLease = lease;
                to.witness().renewed(until, lease);
                if (!isQuorate) {
                    isQuorate = true;
                    to.control().quorate(true);
                    to.witness().update();
                    to.pair().update();
                    record(HistoryEvent.Kind.QUORUM_HELD, " has quorum");
                }
            }
            case MembershipEvent.LeaseEnded(var mine, var why) -> {
                to.loop().offer(new NodeEvent.LeaseEnded(mine, why));
                leaseEnded(mine, why);
            }
            case MembershipEvent.DeclaredLost(var mine) -> to.loop().offer(new NodeEvent.DeclaredLost(mine));
            case MembershipEvent.LeadershipChanged(var leadership) -> {
                LOG.info("leadership {}", words(leadership));
                to.dc().follow(leadership);
                to.control().keys().update();
                to.voterKeeper().update();
                to.pair().update();
                to.control().touch();
            }
            case MembershipEvent.StoodStill(var length, _) ->
                LOG.debug("the heartbeats stood still for {} ms", length.toMillis());
            case MembershipEvent.NodeSilent silent when detection.awaitsRaise() ->
                LOG.info("silent node={} is not declared lost before failure-detection rises", silent.node());
            case MembershipEvent.NodeSilent(var node, var incarnation, var silentFor) ->
                to.dc().offer(new DcEvent.NodeSilent(node, incarnation, Collections.max(silentFor.values()),
                        SilenceText.of(silentFor)));
            case MembershipEvent.NodeStalled(var node, var incarnation, var index, var stoodStill) -> {
                var why = "its log is stuck at " + index + " for " + stoodStill.toMillis() + " ms";
                if (node.equals(self)) {
                    to.loop().mustEnd(why + " (is its disk stalled, or the log's port blocked?)");
                } else {
                    to.dc().offer(new DcEvent.NodeSilent(node, incarnation, stoodStill, why));
                }
            }
            case MembershipEvent.ContactLost(var since) ->
                LOG.warn("contact with a majority lost since={}ms", since.toMillis());
            case MembershipEvent.TakeoverCleared(var question) -> {
                to.effects().takeoverCleared(question);
                to.witness().takeoverCleared(question);
            }
            case MembershipEvent.Notice(var text) -> LOG.warn("{}", text);
            case MembershipEvent.LogFailed(var why) -> to.loop().mustEnd("the log failed: " + why);
        }
    }

    /** A record's own text would make the heartbeat thread generate classes. */
    private static String words(Leadership leadership) {
        return switch (leadership) {
            case Leadership.Leads(var term) -> "Leads[term=" + term + "]";
            case Leadership.Follows(var leader, var term) ->
                "Follows[leader=" + leader + ", term=" + term + "]";
            case Leadership.Elected() -> "Elected[]";
            case Leadership.NoLeader() -> "NoLeader[]";
        };
    }
}
