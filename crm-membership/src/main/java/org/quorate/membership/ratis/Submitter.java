package org.quorate.membership.ratis;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.AgreedLog;
import org.quorate.membership.Submission;

/**
 * Sends an entry to the leader: to the local server, or over an open connection. It retries with the same
 * call id until the time limit, even across leader changes. Ratis' retry cache (120 s, longer than any limit)
 * prevents a call from being applied twice.
 *
 * <p>Ratis is called on separate threads, so that the caller never blocks. Its server hands each request to
 * another thread and waits for it.
 */
final class Submitter implements AutoCloseable {

    static final Duration LONGEST_LIMIT = Duration.ofSeconds(60);
    static final int LONGEST_ENTRY = AgreedLog.LONGEST_COMMAND + 1;

    private static final int MOST_OPEN = 1024;
    private static final long RETRY_MS = 25;

    private final RaftServer server;
    private final RatisStateMachine machine;
    private final ClientId client;
    private final RaftGroupId group;
    private final AtomicLong nextCall = new AtomicLong(1);
    private final Set<Call> open = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean retryScheduled = new AtomicBoolean();
    private final ScheduledThreadPoolExecutor timer;

    Submitter(RaftServer server, RatisStateMachine machine, ClientId client, RaftGroupId group) {
        this.server = server;
        this.machine = machine;
        this.client = client;
        this.group = group;
        this.timer = new ScheduledThreadPoolExecutor(1,
                Thread.ofPlatform().name("log-submit").daemon().factory());
        this.timer.setRemoveOnCancelPolicy(true);
    }

    /** One pending submission. */
    private static final class Call {

        final long id;
        final Message entry;
        final long deadline;
        final long begunAt = System.nanoTime();
        final CompletableFuture<Submission> result = new CompletableFuture<>();
        volatile @Nullable RaftPeerId asked;
        volatile boolean mayBeInLog;
        volatile String lastWhy = "no leader is known";

        Call(long id, Message entry, long deadline) {
            this.id = id;
            this.entry = entry;
            this.deadline = deadline;
        }
    }

    CompletionStage<Submission> submit(byte[] entry, Duration limit) {
        if (Envelope.unsignedLength(entry) > LONGEST_ENTRY) {
            return refused("the command is longer than " + (LONGEST_ENTRY - 1) + " bytes; split it into "
                    + "several commits");
        }
        if (limit.compareTo(LONGEST_LIMIT) > 0 || limit.isNegative() || limit.isZero()) {
            return refused("the time limit of a submission must be in (0 s, 60 s]");
        }
        if (open.size() >= MOST_OPEN) {
            return refused("more than " + MOST_OPEN + " submissions are pending");
        }
        if (timer.isShutdown()) {
            return refused("the log is closed");
        }
        var call = new Call(nextCall.getAndIncrement(), Message.valueOf(ByteString.copyFrom(entry)),
                System.nanoTime() + limit.toNanos());
        open.add(call);
        var _ = call.result.whenComplete((_, _) -> open.remove(call));
        sendToLeader(call, leader());
        scheduleRetry(limit);
        return call.result;
    }

    /** How long the oldest pending submission has waited. */
    Duration longestWait() {
        long now = System.nanoTime();
        return Duration.ofNanos(open.stream().mapToLong(call -> now - call.begunAt).max().orElse(0));
    }

    private static CompletionStage<Submission> refused(String why) {
        return CompletableFuture.completedFuture(new Submission.Refused(why));
    }

    /** Sends the call to the current leader, unless that leader already has it. */
    private void sendToLeader(Call call, Optional<RaftPeerId> leads) {
        if (System.nanoTime() - call.deadline >= 0) {
            giveUp(call);
            return;
        }
        leads.filter(leader -> !leader.equals(call.asked)).ifPresent(leader -> {
            call.asked = leader;
            call.lastWhy = "the leader has not answered in time";
            Thread.ofVirtual().name("submit").start(() -> ask(call, leader));
        });
    }

    /** Schedules a retry of all pending calls, and repeats while there are any. */
    private void scheduleRetry(Duration limit) {
        if (!retryScheduled.compareAndSet(false, true)) {
            return;
        }
        try {
            var _ = timer.schedule(() -> {
                retryScheduled.set(false);
                var leads = leader();
                open.forEach(call -> sendToLeader(call, leads));
                if (!open.isEmpty()) {
                    scheduleRetry(LONGEST_LIMIT);
                }
            }, Math.clamp(limit.toMillis(), 1, RETRY_MS), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            close();
        }
    }

    /** Ends a call. Its outcome is unknown if a leader was asked and has not answered. */
    private void giveUp(Call call) {
        call.result.complete(call.mayBeInLog || call.asked != null
                ? new Submission.Unknown(call.lastWhy)
                : new Submission.Refused(call.lastWhy));
    }

    private Optional<RaftPeerId> leader() {
        try {
            return Optional.ofNullable(server.getDivision(group).getInfo().getLeaderId());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private void ask(Call call, RaftPeerId leader) {
        var request = RaftClientRequest.newBuilder().setClientId(client).setServerId(leader).setGroupId(group)
                .setCallId(call.id).setMessage(call.entry).setType(RaftClientRequest.writeRequestType())
                .build();
        boolean local = leader.equals(server.getId());
        // A remote leader may accept the entry as soon as it is sent. The local one reports when it does.
        call.mayBeInLog |= !local;
        try {
            var reply = local
                    ? server.submitClientRequestAsync(request)
                    : CompletableFuture.completedFuture(PeerConnections.of(server).submit(request));
            var _ = reply.whenComplete((answer, failure) -> {
                if (answer != null && answer.isSuccess()) {
                    call.result.complete(new Submission.Agreed(answer.getLogIndex(),
                            answer.getMessage().getContent().toByteArray()));
                } else {
                    refused(call, leader, local, answer, failure);
                }
            });
        } catch (IOException | RuntimeException e) {
            refused(call, leader, local, null, e);
        }
    }

    private void refused(Call call, RaftPeerId leader, boolean local, @Nullable RaftClientReply answer,
            @Nullable Throwable failure) {
        if (local && machine.wasStarted(call.id)) {
            call.mayBeInLog = true;
        }
        @Nullable
        Throwable why = answer != null && answer.getException() != null ? answer.getException() : failure;
        call.lastWhy = why == null ? "the leader gave no reason" : String.valueOf(why.getMessage());
        if (leader.equals(call.asked)) {
            call.asked = null;
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        open.forEach(call -> {
            call.lastWhy = "the log is closed";
            giveUp(call);
        });
    }
}
