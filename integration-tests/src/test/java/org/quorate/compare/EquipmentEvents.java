package org.quorate.compare;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.LabNode;

/** Faults of what the cluster itself depends on: its fence device, its own disks, and the switch. */
final class EquipmentEvents {

    /** The word in the name of each event that needs the daemons' data on a file system of its own. */
    static final String STALLS = "stalls";
    private static final Duration STALL = Duration.ofSeconds(30);
    private static final Duration ELECTION = Duration.ofSeconds(2);

    private EquipmentEvents() {}

    static ComparedEvent deviceRefuses() {
        return new ComparedEvent("power loss, and the fence device refuses for 30 s", EventGoal.SERVED,
                scene -> {
                    var power = scene.cluster().power();
                    EventScene.during(Duration.ofSeconds(30), () -> {
                        power.breakDown();
                        scene.serving().kill9();
                    }, power::repair);
                    if (!EventScene.within(Duration.ofMinutes(1), scene::hasAnswerFromAnother)) {
                        scene.sendClientAway();
                        scene.harm("still down after 90 s");
                    }
                });
    }

    static ComparedEvent diskOfTheDcStalls() {
        return new ComparedEvent("the DC's disk stalls for 30 s, and the server is killed", EventGoal.SERVED,
                scene -> {
                    if (dc(scene).equals(scene.serving())) {
                        scene.crm("node", "standby", scene.serving().name());
                        scene.cluster().awaitSettled();
                        scene.crm("node", "online", scene.serving().name());
                        scene.beginAgain();
                    }
                    whileStalled(scene, dc(scene), () -> {
                        scene.signalServer("KILL");
                        var killed = System.nanoTime() + Duration.ofMillis(100).toNanos();
                        if (!EventScene.within(STALL, () -> scene.hasAnswerSince(killed))) {
                            scene.harm("down until the disk returns");
                        }
                    });
                    scene.afterwards(() -> scene.crm("resource", "cleanup", "server"));
                });
    }

    static ComparedEvent ownDiskStalls() {
        return new ComparedEvent("its daemon's disk stalls for 30 s, and an attribute changes",
                EventGoal.UNTOUCHED, scene -> whileStalled(scene, scene.serving(), () -> {
                    var node = scene.others().getFirst();
                    // Whether the change is confirmed in time is not the question here.
                    scene.cluster().stack().crm(node, "node", "attribute", node.name(), "set", "rack", "7");
                    EventScene.sleep(STALL);
                }));
    }

    private static LabNode dc(EventScene scene) throws IOException {
        return scene.lab().node(scene.cluster().stack().dc(scene.serving())
                .orElseThrow(() -> new IOException("a settled cluster has no DC")));
    }

    private static void whileStalled(EventScene scene, LabNode node, EventScene.Step step)
            throws IOException {
        // A path outside the disk leads through the node's own mounts.
        var folder = node.seenFromHere(Path.of("/")) + scene.cluster().product().data(node).toString();
        var stall = new ProcessBuilder("setsid", "sh", "-c", BundledScript.of(Stack.class, "stall-disk.sh"),
                "sh",
                folder).redirectErrorStream(true).start();
        try (var _ = stall.getOutputStream(); var said = stall.inputReader(StandardCharsets.UTF_8)) {
            var answer = said.readLine();
            if (!"stalled".equals(answer)) {
                throw new IOException("cannot stall " + folder + ": " + answer);
            }
            step.take();
        }
    }

    /** Who is heard first after a blackout is a matter of chance, so this runs several times. */
    static ComparedEvent switchReturns() {
        return new ComparedEvent("the switch returns after 4 s", 3, EventGoal.UNTOUCHED,
                scene -> scene.blackout(Duration.ofSeconds(4)));
    }

    static ComparedEvent dcAfterBlackout() {
        return new ComparedEvent("the switch returns after 6 s", 3,
                EventGoal.within("a DC within 2 s", "a DC after", ELECTION),
                scene -> {
                    scene.blackout(Duration.ofSeconds(6));
                    var returned = System.nanoTime();
                    if (!EventScene.within(Duration.ofMinutes(1), () -> agreeOnADc(scene))) {
                        scene.harm("no DC within a minute");
                    }
                    scene.note("a DC after", Figure.of(Duration.ofNanos(System.nanoTime() - returned)));
                });
    }

    private static boolean agreeOnADc(EventScene scene) throws IOException {
        var named = new HashSet<Optional<String>>();
        for (var node : scene.cluster().up()) {
            named.add(scene.cluster().stack().dc(node));
        }
        return named.size() == 1 && !named.contains(Optional.empty());
    }
}
