package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.Test;

class OrderlyRequestsTest {

    private static final Object ENTRIES = AppendEntriesRequestProto.getDefaultInstance();
    private static final Object CHUNK = InstallSnapshotRequestProto.getDefaultInstance();
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final AtomicBoolean isClosing = new AtomicBoolean();
    private final OrderlyRequests requests = new OrderlyRequests(isClosing::get);
    private final List<Object> passed = new CopyOnWriteArrayList<>();
    private final List<Status.Code> ends = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> chunksEnd = new CompletableFuture<>();

    @Test
    void aSecondTransferWaitsForTheFirstButEntriesDoNot() throws InterruptedException {
        var first = Thread.ofPlatform().start(() -> open().onMessage(CHUNK));
        var second = Thread.ofPlatform().unstarted(() -> open().onMessage(CHUNK));
        try {
            await().atMost(LIMIT).until(() -> passed.size() == 1);
            second.start();
            await().atMost(LIMIT).until(() -> second.getState() == Thread.State.BLOCKED || passed.size() > 1);
            open().onMessage(ENTRIES);

            assertThat(passed).containsExactly(CHUNK, ENTRIES);
        } finally {
            chunksEnd.complete(true);
        }

        assertThat(first.join(LIMIT) && second.join(LIMIT)).isTrue();
        assertThat(passed).containsExactly(CHUNK, ENTRIES, CHUNK);
    }

    @Test
    void aClosingServerEndsTheLeadersCallOnce() {
        var call = open();
        call.onMessage(ENTRIES);

        isClosing.set(true);
        call.onMessage(ENTRIES);
        call.onMessage(ENTRIES);
        call.onHalfClose();

        assertThat(passed).containsExactly(ENTRIES);
        assertThat(ends).containsExactly(Status.Code.UNAVAILABLE);
    }

    private ServerCall.Listener<Object> open() {
        return requests.interceptCall(new Call(), new Metadata(), (_, _) -> new ServerCall.Listener<>() {

            @Override
            public void onMessage(Object message) {
                passed.add(message);
                if (message.equals(CHUNK)) {
                    var _ = chunksEnd.join();
                }
            }

            @Override
            public void onHalfClose() {
                ends.add(Status.Code.OK);
            }
        });
    }

    /** Records how it is ended. */
    private final class Call extends ServerCall<Object, Object> {

        @Override
        public void close(Status status, Metadata trailers) {
            ends.add(status.getCode());
        }

        @Override
        public void request(int messages) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(Object message) {}

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public MethodDescriptor<Object, Object> getMethodDescriptor() {
            throw new UnsupportedOperationException();
        }
    }
}
