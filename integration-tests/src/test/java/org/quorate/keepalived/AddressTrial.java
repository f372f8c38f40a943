package org.quorate.keepalived;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabCommand;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.faults.ProgressPrinter;
import org.quorate.membership.Timings;

/** {@code ./verify --compare pair}: how long a client waits when the holder of an address loses its power. */
class AddressTrial {

    private static final String CONF = "address.conf";
    private static final int RUNS = 7;
    private static final int GOAL = 4;
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Duration CALM = Duration.ofSeconds(3);

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void anAddressFailsOverUnderBoth() throws IOException {
        var ours = outages(Routers.ofQuorate(CONF));
        var theirs = outages(Routers.ofKeepalived(CONF));

        ProgressPrinter.say("power loss, ms: Quorate " + ours + ", keepalived " + theirs + "; " + GOAL
                + " times shorter: " + (GOAL * ours.get(RUNS / 2) <= theirs.get(RUNS / 2) ? "met" : "lost"));
    }

    /** In ms, sorted. Both have their default timing. */
    private static List<Long> outages(Routers routers) throws IOException {
        var outages = new ArrayList<Long>();
        try (routers; var client = routers.lab().poll("10.77.0.100", 80)) {
            routers.begin(Timings.DEFAULT.failureDetection().toMillis() + "ms");
            var master = routers.node("n1");
            serve(routers.node("n2"));
            for (int run = 0; run < RUNS; run++) {
                serve(master);
                // The pause differs from run to run, so that the loss hits different moments between two
                // adverts.
                await("n1 serves").atMost(LIMIT).during(CALM.plusMillis(1000L * run / RUNS))
                        .pollInterval(Duration.ofMillis(20))
                        .until(() -> client.since(System.nanoTime() - CALM.toNanos() / 10).stream()
                                .anyMatch(answer -> answer.text().equals("n1")));
                long off = System.nanoTime();
                master.kill9();
                await("n2 serves").atMost(LIMIT)
                        .until(() -> client.firstFromAnother(master, off).isPresent());
                outages.add(ClusterUnderTest.silence(client, off).toMillis());
                routers.start("n1");
            }
        }
        return outages.stream().sorted().toList();
    }

    private static void serve(LabNode node) throws IOException {
        node.start(
                LabCommand.of(ClusterUnderTest.HOME.resolve("config-examples/web-vip/web-server").toString(),
                        "0.0.0.0", "80"));
    }
}
