package org.quorate.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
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
            scene.noteAgentTime();
        });
    }

    /** Each node gets a resource, because Quorate's DC would otherwise hand over to a node without one. */
    static ComparedEvent powerLossOfTheDc() {
        return new ComparedEvent(POWER_LOSS + " of a serving DC", 5, EventGoal.shorterBy(10), scene -> {
            var cluster = scene.cluster();
            cluster.load(scene.lab().nodes().stream().map(node -> """
                    primitive on-NODE ocf:heartbeat:Dummy
                    location only-NODE on-NODE rule -inf: #uname ne NODE
                    """.replace("NODE", node.name())).collect(Collectors.joining()));
            cluster.awaitSettled();
            var dc = cluster.stack().dc(scene.serving()).orElseThrow(() -> new IOException("no DC"));
            cluster.load("location with-dc service inf: " + dc + "\n");
            cluster.awaitSettled();
            scene.crm("configure", "delete", "with-dc");
            scene.beginAgain();
            if (!cluster.stack().dc(scene.serving()).orElse("").equals(scene.serving().name())) {
                scene.harm("the serving node was not the DC");
            }
            scene.serving().kill9();
            awaitTakeover(scene);
            scene.noteAgentTime();
        });
    }

    static ComparedEvent powerLossOfTheDatabase() {
        return new ComparedEvent(POWER_LOSS, 3, EventGoal.shorterBy(1), scene -> {
            var began = System.nanoTime();
            scene.serving().kill9();
            scene.milestone(began, "fenced at", () -> !scene.cluster().power().shots().isEmpty());
            scene.milestone(began, "mounted at", () -> hasMounted(scene.others()));
            scene.milestone(began, "recovered at", () -> scene.others().stream()
                    .anyMatch(node -> Files.exists(node.seenFromHere(scene.service().pidFile()))));
            awaitTakeover(scene);
        });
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

    static void awaitTakeover(EventScene scene) throws IOException {
        if (!EventScene.within(LIMIT, scene::hasAnswerFromAnother)) {
            scene.harm("no takeover in " + LIMIT.toSeconds() + " s");
        }
    }
}
