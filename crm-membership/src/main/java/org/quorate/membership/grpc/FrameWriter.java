package org.quorate.membership.grpc;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.priority.Threads;

/**
 * Sends a connection's frames in order, within the peer's windows. Another thread writes, so a peer that does
 * not read blocks no caller. Thread-safe.
 */
final class FrameWriter {

    static final int MOST_QUEUED_BYTES = 32 << 20;
    /** About what a queued frame takes beside its payload. */
    private static final int FRAME_BYTES = 128;
    private static final int DEFAULT_WINDOW = 65_535;
    private static final Executor THREADS = Executors
            .newCachedThreadPool(Thread.ofPlatform().name("log-write").daemon().factory());

    private final Consumer<IOException> failed;
    /** These overtake data that waits for a window. The peer may be waiting for them in turn. */
    private final Queue<Http2Frame> control = new ArrayDeque<>();
    private final Queue<Http2Frame> ofStreams = new ArrayDeque<>();
    /** The window of each open stream, less the initial one, which can change. */
    private final Map<Integer, Long> balances = new HashMap<>();
    private long initialWindow = DEFAULT_WINDOW;
    private long connectionWindow = DEFAULT_WINDOW;
    private long queuedBytes;
    private @Nullable OutputStream out;
    private boolean isWriting;

    /** @param failed must close the connection */
    FrameWriter(Consumer<IOException> failed) {
        this.failed = failed;
    }

    /** Frames wait until this is called. */
    synchronized void start(OutputStream connected) {
        out = connected;
        wake();
    }

    synchronized void open(int stream) {
        balances.put(stream, 0L);
    }

    /** The stream's queued frames are not sent. */
    synchronized void forget(int stream) {
        balances.remove(stream);
        wake();
    }

    /** Ends a stream that the peer has ended, and on which it will widen no window. */
    synchronized void abort(int stream) {
        if (balances.remove(stream) != null) {
            queue(control, Http2Frame.cancel(stream));
        }
    }

    synchronized void widen(int stream, int bytes) {
        if (stream == 0) {
            connectionWindow += bytes;
        } else {
            balances.computeIfPresent(stream, (_, balance) -> balance + bytes);
        }
        wake();
    }

    synchronized void setInitialWindow(int bytes) {
        initialWindow = bytes;
        wake();
    }

    synchronized void send(Http2Frame frame) {
        queue(frame.stream() == 0 || frame.type() == Http2Frame.WINDOW_UPDATE ? control : ofStreams, frame);
    }

    private void queue(Queue<Http2Frame> queue, Http2Frame frame) {
        if (queuedBytes > MOST_QUEUED_BYTES) {
            failed.accept(new IOException("the peer has left over " + MOST_QUEUED_BYTES + " bytes unread"));
            return;
        }
        queuedBytes += size(frame);
        queue.add(frame);
        wake();
    }

    private static int size(Http2Frame frame) {
        return frame.payload().capacity() + FRAME_BYTES;
    }

    private void wake() {
        var to = out;
        if (to != null && !isWriting && queuedBytes > 0) {
            isWriting = true;
            Threads.execute(THREADS, () -> write(to));
        }
    }

    private void write(OutputStream to) {
        try {
            for (var frames = takeReady(); !frames.isEmpty(); frames = takeReady()) {
                for (var frame : frames) {
                    frame.write(to);
                }
                to.flush();
            }
        } catch (IOException | RuntimeException e) {
            failed.accept(new IOException("cannot write to the peer: " + e.getMessage(), e));
        }
    }

    private synchronized List<Http2Frame> takeReady() {
        var ready = new ArrayList<>(control);
        while (!control.isEmpty()) {
            queuedBytes -= size(control.remove());
        }
        while (!ofStreams.isEmpty() && take(ofStreams.element(), ready)) {
            queuedBytes -= size(ofStreams.remove());
        }
        isWriting = !ready.isEmpty();
        return ready;
    }

    /** Returns whether nothing is left of the frame. */
    private boolean take(Http2Frame frame, List<Http2Frame> ready) {
        var balance = balances.get(frame.stream());
        if (balance == null) {
            return true;
        }
        if (frame.type() == Http2Frame.DATA) {
            return takeData(frame, Math.min(connectionWindow, initialWindow + balance), ready);
        }
        ready.add(frame);
        if (frame.type() == Http2Frame.RST_STREAM || frame.has(Http2Frame.END_STREAM)) {
            balances.remove(frame.stream());
        }
        return true;
    }

    private boolean takeData(Http2Frame frame, long window, List<Http2Frame> ready) {
        var rest = frame.payload();
        int bytes = Math.clamp(window, 0, rest.remaining());
        connectionWindow -= bytes;
        balances.merge(frame.stream(), (long) -bytes, Long::sum);
        for (int left = bytes; left > 0; left -= Http2Frame.LONGEST_PAYLOAD) {
            var piece = rest.slice(rest.position(), Math.min(left, Http2Frame.LONGEST_PAYLOAD));
            rest.position(rest.position() + piece.remaining());
            ready.add(new Http2Frame(Http2Frame.DATA, rest.hasRemaining() ? 0 : frame.flags(), frame.stream(),
                    piece));
        }
        return !rest.hasRemaining();
    }
}
