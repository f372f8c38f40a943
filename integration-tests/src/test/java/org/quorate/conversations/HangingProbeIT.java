package org.quorate.conversations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.compare.ComparedCluster;
import org.quorate.compare.Stack;

/** A group runs on n2, and the probe of its first member hangs on n1. */
class HangingProbeIT {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    @Test
    void onlyTheNodeOfTheProbeIsToldToStop() throws IOException, InterruptedException {
        try (var cluster = ComparedCluster.start(Stack.Product.QUORATE, RecordingAgent::install)) {
            var agent = new RecordingAgent(cluster.lab().client());
            cluster.load("""
                    property failure-detection=3s
                    primitive files ocf:test:Recorder op monitor interval=0 timeout=5s
                    primitive db ocf:test:Recorder
                    group service files db
                    location home service 1: n2
                    """);
            cluster.await("db is started", LIMIT, () -> changes(agent).contains("start db n2"));
            cluster.awaitSettled();
            agent.write(List.of("n1", "files", "probe"), "hangs");

            cluster.crm("resource", "refresh", "files", "n1");
            cluster.await("files is stopped", LIMIT, () -> changes(agent).contains("stop files n1"));
            cluster.awaitSettled();

            assertThat(changes(agent)).containsExactly("start files n2", "start db n2", "stop files n1");
        }
    }

    private static List<String> changes(RecordingAgent agent) throws IOException {
        return agent.calls().stream().filter(call -> List.of("start", "stop").contains(call.action()))
                .map(call -> call.action() + " " + call.resource() + " " + call.node()).toList();
    }
}
