package org.quorate.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.quorate.crmsh.lab.LabNode;

/** Failures and moves that cost an outage. The question is how long it is. */
final class OutageEvents {

    static final String POWER_LOSS = "power loss";
    static final String PLANNED_MOVE = "planned move";
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private OutageEvents() {}

    static ComparedEvent powerLossOfNginx() {
        return new ComparedEvent(POWER_LOSS, 5, EventGoal.shorterBy(10), scene -> {
            scene.serving().kill9();
            awaitTakeover(scene);
        });
    }

    static ComparedEvent powerLossOfTheDatabase() {
        return new ComparedEvent(POWER_LOSS, 3, EventGoal.shorterBy(1), scene -> {
            var began = System.nanoTime();
            scene.serving().kill9();
            milestone(scene, began, "fenced at", () -> !scene.cluster().power().shots().isEmpty());
            milestone(scene, began, "mounted at", () -> hasMounted(scene.others()));
            milestone(scene, began, "recovered at", () -> scene.others().stream()
                    .anyMatch(node -> Files.exists(node.seenFromHere(scene.service().pidFile()))));
            awaitTakeover(scene);
        });
    }

    private static void milestone(EventScene scene, long began, String name, EventScene.Fact fact)
            throws IOException {
        var isReached = EventScene.within(LIMIT, fact);
        scene.note(name,
                isReached ? EventOutcome.seconds(Duration.ofNanos(System.nanoTime() - began)) : "no time");
    }

    private static boolean hasMounted(List<LabNode> nodes) throws IOException {
        for (var node : nodes) {
            if (Files.readString(node.seenFromHere(Path.of("/proc/1/mounts")))
                    .contains(" " + ComparedService.MOUNT_POINT + " ")) {
                return true;
            }
        }
        return false;
    }

    static ComparedEvent serverKilled(int runs) {
        return new ComparedEvent("the server is killed", runs, EventGoal.SERVED, scene -> {
            scene.signalServer("KILL");
            scene.afterwards(() -> scene.crm("resource", "cleanup", "server"));
        });
    }

    static ComparedEvent plannedMove(int runs) {
        return new ComparedEvent(PLANNED_MOVE, runs, EventGoal.CLEAN, scene -> {
            scene.crm("node", "standby", scene.serving().name());
            awaitTakeover(scene);
            scene.crm("node", "online", scene.serving().name());
        });
    }

    private static void awaitTakeover(EventScene scene) throws IOException {
        if (!EventScene.within(LIMIT, scene::hasAnswerFromAnother)) {
            scene.harm("no takeover in " + LIMIT.toSeconds() + " s");
        }
    }
}
