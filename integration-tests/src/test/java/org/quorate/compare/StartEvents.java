package org.quorate.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.cluster.PowerSwitch;

/** How long it takes until a cold cluster serves, and until many new resources run. */
final class StartEvents {

    private static final int MANY = 1000;
    private static final Path STATES = Path.of("/run/many");
    /** Pacemaker can need 14 minutes, and the budget needs its figure. */
    private static final Duration LIMIT = Duration.ofMinutes(25);
    static final String LOADING = MANY + " more resources are loaded";
    static final String SERVED = "served at";
    private static final String AGENTS = "the agents alone take";
    static final String ALL_RUN = "all run at";
    private static final String PROCESSOR = "processor time";

    private StartEvents() {}

    /** The silence includes the time that the lab needs to power the nodes on. */
    static ComparedEvent coldStart() {
        return new ComparedEvent("all nodes start cold", 3, EventGoal.shorterBy(1), scene -> {
            for (var node : scene.lab().nodes()) {
                node.kill9();
            }
            for (var node : scene.lab().nodes()) {
                node.revive();
                PowerSwitch.install(node);
            }
            var before = processorTime(scene);
            var began = System.nanoTime();
            scene.cluster().startWhatIsDown();
            scene.milestone(began, SERVED, () -> scene.hasAnswerSince(began));
            scene.note(PROCESSOR, Figure.of(processorTime(scene).minus(before)));
        }).within(EventGoal.budget("a quarter of the time", SERVED, 0.25));
    }

    /** The resources stay, so this must be the last event of its lane. */
    static ComparedEvent manyResources() {
        return new ComparedEvent(LOADING, EventGoal.UNTOUCHED, scene -> {
            scene.sendClientAway();
            for (var node : scene.lab().nodes()) {
                Files.createDirectories(node.seenFromHere(STATES));
            }
            var began = System.nanoTime();
            NodeScript.runBundled(scene.serving(), "many-agents.sh", Integer.toString(MANY));
            scene.note(AGENTS, since(began));
            var before = processorTime(scene);
            began = System.nanoTime();
            scene.cluster().load(IntStream.range(0, MANY).mapToObj(number -> "primitive p" + number
                    + " ocf:heartbeat:Dummy params state=" + STATES + "/" + number
                    + " op monitor interval=30min timeout=20s\n").collect(Collectors.joining()));
            scene.cluster().await("all run", LIMIT, () -> running(scene) == MANY);
            scene.note(ALL_RUN, since(began));
            scene.note(PROCESSOR, Figure.of(processorTime(scene).minus(before)));
            scene.cluster().await("the first monitors have run", LIMIT, () -> isSettled(scene));
        }).within(EventGoal.budget("a tenth of the time", ALL_RUN, 0.1));
    }

    /** Under this load Pacemaker's commands can outlast their limit. */
    private static boolean isSettled(EventScene scene) {
        try {
            return scene.cluster().stack().isSettled(scene.lab().nodes());
        } catch (IOException _) {
            return false;
        }
    }

    private static Duration processorTime(EventScene scene) throws IOException {
        return Duration.of(
                IdleCost.processorMicros(scene.lab().nodes()).stream().mapToLong(Long::longValue).sum(),
                ChronoUnit.MICROS);
    }

    private static Figure since(long began) {
        return Figure.of(Duration.ofNanos(System.nanoTime() - began));
    }

    private static long running(EventScene scene) throws IOException {
        long count = 0;
        for (var node : scene.lab().nodes()) {
            try (var states = Files.list(node.seenFromHere(STATES))) {
                count += states.count();
            }
        }
        return count;
    }
}
