package org.quorate.membership.grpc;

import java.io.IOException;
import java.net.ProtocolException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** The server's streams on one connection. Replies leave as they become ready. Thread-safe. */
final class IncomingCalls implements Http2Connection.StreamListener {

    private static final String OK = "0";
    private static final String FAILED_PRECONDITION = "9";
    private static final int LONGEST_REASON_CHARS = 500;
    private static final Pattern NEEDS_ESCAPE = Pattern.compile("[^ -$&-~]");

    private final FrameWriter writer;
    private final GrpcServer.Responder responder;
    private final Map<Integer, Call> open = new HashMap<>();

    /** One stream. */
    private static final class Call {

        final String path;
        int unanswered;
        boolean hasHeadersSent;
        boolean hasLastRequest;

        Call(String path) {
            this.path = path;
        }
    }

    IncomingCalls(FrameWriter writer, GrpcServer.Responder responder) {
        this.writer = writer;
        this.responder = responder;
    }

    @Override
    public synchronized boolean isOpen(int stream) {
        return open.containsKey(stream);
    }

    @Override
    public synchronized void headers(int stream, Map<String, String> headers) throws IOException {
        if (stream % 2 == 0 || open.containsKey(stream) || open.size() >= Http2Connection.MOST_STREAMS) {
            throw new ProtocolException(
                    "stream " + stream + " cannot be opened beside " + open.size() + " others");
        }
        open.put(stream, new Call(headers.getOrDefault(HeaderBlock.PATH, "")));
        writer.open(stream);
    }

    @Override
    public void message(int stream, byte[] message) {
        Call call;
        synchronized (this) {
            call = open.get(stream);
            if (call == null) {
                return;
            }
            call.unanswered++;
        }
        try {
            var _ = responder.reply(call.path, message).whenComplete((reply, failure) -> {
                if (failure == null) {
                    reply(stream, call, reply);
                } else {
                    refuse(stream, call, failure);
                }
            });
        } catch (IOException | RuntimeException e) {
            refuse(stream, call, e);
        }
    }

    private synchronized void reply(int stream, Call call, byte[] reply) {
        if (isOpen(stream)) {
            call.unanswered--;
            sendHeaders(stream, call);
            writer.send(Http2Frame.message(stream, 0, reply));
            finishIfAnswered(stream, call);
        }
    }

    private void refuse(int stream, Call call, Throwable failure) {
        var why = NEEDS_ESCAPE.matcher(String.valueOf(failure.getMessage())).replaceAll("?");
        finish(stream, call, HeaderBlock.STATUS, FAILED_PRECONDITION, HeaderBlock.MESSAGE,
                why.substring(0, Math.min(why.length(), LONGEST_REASON_CHARS)).strip());
    }

    @Override
    public synchronized void ended(int stream) {
        var call = open.get(stream);
        if (call != null) {
            call.hasLastRequest = true;
            finishIfAnswered(stream, call);
        }
    }

    @Override
    public synchronized void cancelled(int stream) {
        open.remove(stream);
    }

    private void finishIfAnswered(int stream, Call call) {
        if (call.hasLastRequest && call.unanswered == 0) {
            finish(stream, call, HeaderBlock.STATUS, OK);
        }
    }

    private synchronized void finish(int stream, Call call, String... trailers) {
        if (open.remove(stream, call)) {
            sendHeaders(stream, call);
            writer.send(Http2Frame.headers(stream, Http2Frame.END_STREAM, trailers));
        }
    }

    private void sendHeaders(int stream, Call call) {
        if (!call.hasHeadersSent) {
            call.hasHeadersSent = true;
            writer.send(Http2Frame.headers(stream, 0, ":status", "200", HeaderBlock.CONTENT_TYPE,
                    HeaderBlock.GRPC));
        }
    }
}
