package org.quorate.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.Poller;

/** Starts a client for tests in which no request may fail. */
public final class AnsweredClient {

    private static final int ANSWERS = 100;

    private AnsweredClient() {}

    /**
     * Returns a client that has begun after the service and has had answers. A request from before the
     * service's start can time out long after it, so a first client only waits for that start.
     */
    public static Poller start(Lab lab, List<String> command, Duration limit) throws IOException {
        answered(lab.poll(command), limit).close();
        return answered(lab.poll(command), limit);
    }

    private static Poller answered(Poller poller, Duration limit) {
        Awaitility.await("the service answers").atMost(limit).until(() -> poller.good() > ANSWERS);
        return poller;
    }
}
