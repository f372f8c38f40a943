package org.quorate.api;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.http.HttpRequest;
import org.quorate.api.http.Reply;
import org.quorate.api.http.Response;
import org.quorate.api.http.TcpPort;
import org.quorate.api.routes.LocalClusters;
import org.quorate.api.routes.Outlooks;
import org.quorate.api.status.StatusMaking;
import org.quorate.membership.HostPort;
import org.quorate.metrics.Metrics;

/** Serves {@code /metrics} to anybody ({@code metrics} in quorated.conf(5)). */
public final class MetricsServer {

    private static final int MOST_CONNECTIONS = 64;
    /** While nothing changes, scrapes share one text for this long. So a flood of them costs little. */
    private static final Duration FRESH = Duration.ofSeconds(1);

    private final ClusterControl control;
    private final Outlooks outlooks;
    private final Lock making = new ReentrantLock();
    /**
     * Guarded by the lock. The text of a thousand resources has 1.3 MB, and is not worth keeping between
     * scrapes.
     */
    private WeakReference<Made> last = new WeakReference<>(null);

    private record Made(long revision, long at, Response response) {}

    private MetricsServer(ClusterControl control) {
        this.control = control;
        outlooks = new Outlooks(control);
    }

    public static TcpPort start(HostPort address, ClusterControl control) throws IOException {
        var server = new MetricsServer(control);
        return TcpPort.open("metrics", address, MOST_CONNECTIONS,
                visitor -> visitor.serve(visitor.socket(), server::answer));
    }

    private Response answer(HttpRequest request) {
        if (!List.of("GET", "HEAD").contains(request.method())) {
            return Response.text(Reply.WRONG_METHOD, "only GET and HEAD are answered").last();
        }
        if (!request.path().equals("/metrics")) {
            return Response.text(Reply.NOT_FOUND, "ask for /metrics").last();
        }
        making.lock();
        try {
            long revision = control.view().revision();
            var made = last.get();
            if (made == null || made.revision() != revision
                    || System.nanoTime() - made.at() > FRESH.toNanos()) {
                made = new Made(revision, System.nanoTime(), response());
                last = new WeakReference<>(made);
            }
            return made.response();
        } finally {
            making.unlock();
        }
    }

    private Response response() {
        var status = StatusMaking.of(control, Instant.now());
        var metrics = new Metrics(status, outlooks.of(status), LocalClusters.shown(control),
                control.punctuality().heartbeats(),
                control.history().failovers(), control.keys().certificate(), control.guardianTiming());
        return new Response(Reply.OK, "text/plain; version=0.0.4; charset=utf-8", metrics.text(), List.of());
    }
}
