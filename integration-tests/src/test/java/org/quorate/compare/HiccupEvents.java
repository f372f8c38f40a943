package org.quorate.compare;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.quorate.crmsh.lab.LabNode;

/** Faults that pass by themselves. Lengths are in ms. */
final class HiccupEvents {

    /** The silence that a hiccup may cost beyond its own length. */
    private static final Duration EXTRA = Duration.ofMillis(500);
    /** A gap that the client's own rhythm and a busy machine explain. */
    private static final Duration NO_SILENCE = Duration.ofMillis(200);
    private static final Duration GRACE = Duration.ofSeconds(5);

    private HiccupEvents() {}

    static List<ComparedEvent> blackouts(int... lengths) {
        return durations(lengths).stream().map(length -> new ComparedEvent("blackout of " + words(length),
                EventGoal.untouchedWithin(length.plus(EXTRA)), scene -> scene.blackout(length))).toList();
    }

    static List<ComparedEvent> pausesOfTheOthers(ComparedService service, int... lengths) {
        return durations(lengths).stream().map(length -> {
            var isInGrace = service != ComparedService.NGINX && length.compareTo(GRACE) < 0;
            return new ComparedEvent("the two others pause for " + words(length),
                    EventGoal.untouchedWithin(isInGrace ? NO_SILENCE : length.plus(EXTRA)),
                    scene -> pause(scene.others(), length));
        }).toList();
    }

    /** Without a grace, the others rightly take over from a node that is silent. */
    static List<ComparedEvent> ofTheServingNode(ComparedService service, int millis) {
        var goal = service == ComparedService.NGINX ? EventGoal.SERVED : EventGoal.UNTOUCHED;
        var length = Duration.ofMillis(millis);
        return List.of(
                new ComparedEvent("its cable is out for " + words(length), goal,
                        scene -> EventScene.during(length, scene.serving()::cutLink,
                                scene.serving()::healLink)),
                new ComparedEvent("its node pauses for " + words(length), goal,
                        scene -> pause(List.of(scene.serving()), length)));
    }

    static ComparedEvent daemonKilled() {
        return new ComparedEvent("its daemon is killed, and started after 3 s", EventGoal.UNTOUCHED,
                scene -> killDaemon(scene, Duration.ofSeconds(3)));
    }

    static void killDaemon(EventScene scene, Duration length) throws IOException {
        EventScene.during(length, () -> scene.cluster().stack().killDaemon(scene.serving()),
                () -> scene.cluster().start(scene.serving()));
    }

    private static void pause(List<LabNode> nodes, Duration length) throws IOException {
        EventScene.during(length, () -> {
            for (var node : nodes) {
                node.pause();
            }
        }, () -> {
            for (var node : nodes) {
                node.resume();
            }
        });
    }

    private static List<Duration> durations(int... millis) {
        return IntStream.of(millis).mapToObj(Duration::ofMillis).toList();
    }

    private static String words(Duration length) {
        return BigDecimal.valueOf(length.toMillis(), 3).stripTrailingZeros().toPlainString() + " s";
    }
}
