package org.quorate.membership.ratis;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.quorate.membership.Link;
import org.quorate.membership.grpc.GrpcClient;
import org.quorate.membership.grpc.GrpcMethod;

/**
 * The connection to one peer on one link, and the test calls that show whether it works. Times are counted in
 * ticks of {@link PeerConnections#TICK}, so that a pause of this daemon is not held against the link.
 * Thread-safe.
 */
final class TestedConnection {

    /** The peer ignores the request's bytes, and answers with none. */
    static final GrpcMethod TEST = new GrpcMethod("/quorate.Link/test", GrpcMethod.Requests.MANY);

    /** The pause between two tests of a connection that works. */
    static final int TEST_EVERY_TICKS = 3;
    /** After a silence of this length another link is preferred. */
    static final int LATE_TICKS = 2;
    /** After a silence of this length the link has failed, and its connection is replaced. */
    static final int FAILED_TICKS = 5;
    /** A test waits behind the requests before it. One of this size may rightly take longer. */
    static final int BULKY_BYTES = 64 << 10;
    private static final int JUMBO_BYTES = 9216;

    private final GrpcClient.Route route;
    private final GrpcClient client;
    private volatile boolean hasAnswered;
    private final AtomicInteger silentTicks = new AtomicInteger();
    private volatile boolean isAwaited;
    private volatile CompletableFuture<byte[]> bulky = CompletableFuture.completedFuture(new byte[0]);

    /** Only the thread that ticks uses these three. */
    private CompletableFuture<byte[]> test = bulky;
    private int ticksSinceTest = TEST_EVERY_TICKS;
    private byte[] padding = {};

    TestedConnection(GrpcClient.Route route, Optional<SSLContext> tls) {
        this.route = route;
        client = new GrpcClient(route, tls);
    }

    GrpcClient.Route route() {
        return route;
    }

    CompletableFuture<byte[]> call(RaftMethod method, byte[] request) {
        var reply = client.call(method.grpc(), request);
        if (method == RaftMethod.SNAPSHOT || request.length >= BULKY_BYTES) {
            bulky = reply;
        }
        return reply;
    }

    CompletableFuture<byte[]> give(byte[] request) {
        return client.call(RemoteCommandMethod.GRPC, request);
    }

    void tick() {
        ticksSinceTest++;
        if (isAwaited) {
            silentTicks.incrementAndGet();
        }
        if (!test.isDone() && ticksSinceTest >= FAILED_TICKS && client.isConnected()) {
            disconnectUnlessBusy();
        }
        if (test.isDone() && (isAwaited || !hasAnswered || ticksSinceTest >= TEST_EVERY_TICKS)) {
            sendTest();
        }
    }

    private void sendTest() {
        if (padding.length == 0 || !client.isConnected()) {
            padding = new byte[largestPacket()];
        }
        ticksSinceTest = 0;
        isAwaited = true;
        test = client.call(TEST, padding).whenComplete((_, failure) -> {
            if (failure == null) {
                hasAnswered = true;
                isAwaited = false;
                silentTicks.set(0);
            }
        });
    }

    /** A test fills a whole packet, because a path with a wrong MTU passes the small ones. */
    private int largestPacket() {
        try {
            var device = NetworkInterface.getByInetAddress(InetAddress.getByName(route.from()));
            return device == null ? JUMBO_BYTES : Math.clamp(device.getMTU(), 1, JUMBO_BYTES);
        } catch (IOException e) {
            return JUMBO_BYTES;
        }
    }

    /** What a peer did before its absence says nothing of the daemon that returns. */
    void forget() {
        hasAnswered = false;
        isAwaited = !test.isDone();
        silentTicks.set(0);
    }

    boolean isPrompt() {
        return hasAnswered && silentTicks.get() < LATE_TICKS;
    }

    Link.Passage passage() {
        if (silentTicks.get() >= FAILED_TICKS) {
            return Link.Passage.FAILS;
        }
        return hasAnswered ? Link.Passage.PASSES : Link.Passage.UNKNOWN;
    }

    /** A bulky request keeps the time that its caller has given it. */
    void disconnectUnlessBusy() {
        if (bulky.isDone()) {
            disconnect();
        }
    }

    void disconnect() {
        client.disconnect();
    }

    void close() {
        client.close();
    }
}
