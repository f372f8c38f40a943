package org.quorate.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabPlan;
import org.quorate.crmsh.lab.Output;

/** {@code ./verify --compare patroni}: the primary of PostgreSQL loses its power, under each in turn. */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class PatroniTrial {

    private static final Duration LIMIT = Duration.ofMinutes(3);

    @Test
    void quorate() throws IOException {
        try (var site = new RecipeSite(Recipe.POSTGRESQL)) {
            site.setUp();
            var events = new RecipeEvents(Recipe.POSTGRESQL, site);
            var victim = site.serving();

            var outage = events.cutPower(victim);

            events.bringBack(victim);
            ProgressPrinter.say("Quorate: " + outage.toMillis() + " ms; " + site.summary());
        }
    }

    /** Its defaults, and the least values that it accepts. */
    @ParameterizedTest
    @ValueSource(strings = {"ttl: 30, loop_wait: 10, retry_timeout: 10",
            "ttl: 20, loop_wait: 1, retry_timeout: 3"})
    void patroni(String timing) throws IOException {
        try (var lab = Lab.open(LabPlan.of("n1", "n2", "n3"))) {
            for (var node : lab.nodes()) {
                assertThat(type(node, "run_patroni '" + timing + "'")).matches(Output::succeeded);
            }
            var leader = await().until(() -> type(lab.client(), "protected_leader"), Output::succeeded);
            var victim = lab.node(leader.text().strip());
            assertThat(type(victim, "admit_client")).matches(Output::succeeded);
            var client = lab.poll(RecipeSite.writer("patroni"));
            await().until(() -> client.good() > 100);

            long begun = System.nanoTime();
            victim.kill9();

            int last = client.good() + 5;
            await().until(() -> client.good() > last);
            assertThat(RecipeSite.missing(type(lab.client(), "rows").text(), last)).isEmpty();
            ProgressPrinter.say("Patroni (" + timing + "): "
                    + ClusterUnderTest.silence(client, begun).toMillis() + " ms; no row lost");
        }
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(LIMIT).pollInterval(Duration.ofSeconds(1));
    }

    private static Output type(LabNode node, String line) throws IOException {
        return node.exec(RecipeSite.words("patroni", line, ""), LIMIT);
    }
}
