package org.quorate.daemon.loop;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.quorate.agent.AttributePublisher;
import org.quorate.api.routes.AttributeChange;
import org.quorate.codec.CommandCodec;
import org.quorate.codec.OutcomeCodec;
import org.quorate.membership.NodeName;
import org.quorate.membership.Submission;
import org.quorate.state.ClusterState;
import org.quorate.state.Outcome;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this node's transient attributes at their last reported values, also across incarnations. It
 * compares them with the agreed state and submits the differences, one change at a time.
 */
public final class AttributeKeeper implements AttributePublisher, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AttributeKeeper.class);
    /** A submission can be lost in a leader change. A repeat is harmless, so the wait is short. */
    private static final Duration SUBMIT_LIMIT = Duration.ofMillis(500);
    /** The pause after a change that was not agreed. */
    private static final Duration AGAIN = Duration.ofMillis(50);
    /** The pause after a change that was refused. */
    private static final Duration REFUSED = Duration.ofSeconds(1);

    private final NodeName node;
    private final Supplier<ClusterState> state;
    private final BiFunction<byte[], Duration, CompletionStage<Submission>> log;
    /** The wanted values. An empty value stays here until the attribute is gone from the state. */
    private final SortedMap<String, String> wanted = new TreeMap<>();
    private boolean isBusy;
    private boolean isClosed;
    /** The log index of the last agreed change. */
    private long agreedAt;

    /**
     * Keeps this node's attributes in the log.
     *
     * @param log as {@link org.quorate.membership.AgreedLog#submit}
     */
    public AttributeKeeper(NodeName node, Supplier<ClusterState> state,
            BiFunction<byte[], Duration, CompletionStage<Submission>> log) {
        this.node = node;
        this.state = state;
        this.log = log;
    }

    @Override
    public synchronized void say(String attribute, String value) {
        if (!value.equals(wanted.put(attribute, value))) {
            update();
        }
    }

    /** The last reported values. An empty one is to be removed. */
    synchronized SortedMap<String, String> wanted() {
        return new TreeMap<>(wanted);
    }

    /** Submits the values that differ from the state. Call it after each state change. */
    public synchronized void update() {
        var now = state.get();
        if (wanted.isEmpty() || isBusy || isClosed || now.position().index() < agreedAt) {
            return;
        }
        var open = open(now, node, wanted);
        if (!open.isEmpty()) {
            isBusy = true;
            log.apply(CommandCodec.encode(AttributeChange.of(now, node, open, Duration.ZERO, Instant.now())),
                    SUBMIT_LIMIT).whenComplete((submission, _) -> answered(submission));
        } else {
            wanted.values().removeIf(String::isEmpty);
        }
    }

    /** The values that the state lacks. None while the node is not a member. */
    static SortedMap<String, String> open(ClusterState state, NodeName node,
            SortedMap<String, String> wanted) {
        var status = state.nodes().get(node);
        if (status == null || !status.isMember()) {
            return Collections.emptySortedMap();
        }
        var open = new TreeMap<>(wanted);
        open.entrySet().removeIf(
                each -> status.attributes().getOrDefault(each.getKey(), "").equals(each.getValue()));
        return Collections.unmodifiableSortedMap(open);
    }

    private synchronized void answered(Submission submission) {
        if (!(submission instanceof Submission.Agreed(var index, var reply))) {
            lookAfter(AGAIN);
            return;
        }
        agreedAt = index;
        if (OutcomeCodec.decode(reply) instanceof Outcome.Refused(var problems)) {
            LOG.warn("attributes of this node are refused problems={}", problems);
            lookAfter(REFUSED);
        } else {
            again();
        }
    }

    private void lookAfter(Duration pause) {
        CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS).execute(this::again);
    }

    private synchronized void again() {
        isBusy = false;
        update();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
    }
}
