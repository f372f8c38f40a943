package org.quorate.membership.grpc;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The client's streams on one connection. A stream carries one request at a time, and is then used again if
 * its method allows. Futures complete outside the lock. Thread-safe.
 */
final class OutgoingCalls implements Http2Connection.StreamListener {

    private static final int MOST_IDLE_STREAMS = 32;

    private final Http2Connection connection;
    private final FrameWriter writer;
    private final String scheme;
    private final Map<Integer, Call> waiting = new HashMap<>();
    private final Map<Integer, GrpcMethod> idle = new HashMap<>();
    private int nextStream = 1;

    private record Call(GrpcMethod method, CompletableFuture<byte[]> reply) {}

    OutgoingCalls(Http2Connection connection, String scheme) {
        this.connection = connection;
        this.writer = connection.writer();
        this.scheme = scheme;
    }

    synchronized CompletableFuture<byte[]> call(GrpcMethod method, byte[] request) {
        if (nextStream < 0 || waiting.size() + idle.size() >= Http2Connection.MOST_STREAMS) {
            connection.close(new IOException("the connection has no stream left"));
        }
        var closed = connection.closedFor();
        if (closed.isPresent()) {
            return CompletableFuture.failedFuture(closed.get());
        }
        int stream = streamFor(method);
        var call = new Call(method, new CompletableFuture<>());
        waiting.put(stream, call);
        writer.send(Http2Frame.message(stream,
                method.requests() == GrpcMethod.Requests.ONE ? Http2Frame.END_STREAM : 0, request));
        var _ = call.reply().whenComplete((_, _) -> abandon(stream, call));
        return call.reply();
    }

    boolean isGreeted() {
        return connection.isGreeted();
    }

    private int streamFor(GrpcMethod method) {
        for (int stream : List.copyOf(idle.keySet())) {
            if (idle.remove(stream, method)) {
                return stream;
            }
        }
        int stream = nextStream;
        nextStream += 2;
        writer.open(stream);
        writer.send(Http2Frame.headers(stream, 0, ":method", "POST", ":scheme", scheme, ":authority", "voter",
                HeaderBlock.PATH, method.path(), HeaderBlock.CONTENT_TYPE, HeaderBlock.GRPC, "te",
                "trailers"));
        return stream;
    }

    /** A late reply must not be taken for the next request's, so the stream is not used again. */
    private synchronized void abandon(int stream, Call call) {
        if (waiting.remove(stream, call)) {
            writer.send(Http2Frame.cancel(stream));
        }
    }

    @Override
    public synchronized boolean isOpen(int stream) {
        return waiting.containsKey(stream) || idle.containsKey(stream);
    }

    @Override
    public void message(int stream, byte[] message) {
        answered(stream).ifPresent(call -> call.reply().complete(message));
    }

    private synchronized Optional<Call> answered(int stream) {
        var call = waiting.remove(stream);
        if (call == null) {
            return Optional.empty();
        }
        if (call.method().requests() == GrpcMethod.Requests.ONE) {
            writer.forget(stream);
        } else if (idle.size() < MOST_IDLE_STREAMS || !idle.containsValue(call.method())) {
            idle.put(stream, call.method());
        } else {
            writer.send(Http2Frame.cancel(stream));
        }
        return Optional.of(call);
    }

    @Override
    public void headers(int stream, Map<String, String> headers) {
        var status = headers.get(HeaderBlock.STATUS);
        if (status != null) {
            fail(stream, headers.getOrDefault(HeaderBlock.MESSAGE, "the call ended with status " + status));
        }
    }

    @Override
    public void ended(int stream) {
        fail(stream, "the call ended without a reply");
    }

    @Override
    public void cancelled(int stream) {
        fail(stream, "the peer has cancelled the call");
    }

    private void fail(int stream, String why) {
        end(stream).ifPresent(call -> call.reply().completeExceptionally(new CallRefused(why)));
    }

    private synchronized Optional<Call> end(int stream) {
        writer.abort(stream);
        idle.remove(stream);
        return Optional.ofNullable(waiting.remove(stream));
    }

    /** Closes the connection, and fails what waits for a reply. */
    void close(IOException why) {
        List<Call> calls;
        synchronized (this) {
            connection.close(why);
            calls = List.copyOf(waiting.values());
            waiting.clear();
        }
        calls.forEach(call -> call.reply().completeExceptionally(connection.closedFor().orElse(why)));
    }
}
