package org.quorate.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.quorate.crmsh.lab.LabNode;

/** Planned work and an operator's own changes, alone or together with a fault. */
final class OperatorEvents {

    private static final Duration OUTAGE_IN_MAINTENANCE = Duration.ofSeconds(8);
    /** Long enough for either product to give a node up and start its services elsewhere. */
    private static final Duration CUT = Duration.ofSeconds(15);
    private static final Duration SHUTDOWN_LIMIT = Duration.ofMinutes(1);
    private static final EventGoal NEVER_TWICE = EventGoal.of("never on two nodes", _ -> true);

    private OperatorEvents() {}

    static List<ComparedEvent> inMaintenance() {
        return List.of(new ComparedEvent("maintenance, and a blackout of 8 s", EventGoal.UNTOUCHED, scene -> {
            beginMaintenance(scene);
            scene.blackout(OUTAGE_IN_MAINTENANCE);
        }), new ComparedEvent("maintenance, and its daemon is dead for 8 s", EventGoal.UNTOUCHED, scene -> {
            beginMaintenance(scene);
            HiccupEvents.killDaemon(scene, OUTAGE_IN_MAINTENANCE);
        }));
    }

    private static void beginMaintenance(EventScene scene) throws IOException {
        scene.crm("--force", "configure", "property", "maintenance-mode=true");
        scene.afterwards(() -> scene.crm("--force", "configure", "property", "maintenance-mode=false"));
        scene.beginAgain();
    }

    /** Without its file, this agent answers "not installed" to every action. */
    static ComparedEvent notInstalled() {
        return new ComparedEvent("a new resource is not installed anywhere", EventGoal.UNTOUCHED, scene -> {
            add(scene, "array", "Raid1 params raidconf=/run/missing.conf raiddev=/run/missing");
            EventScene.sleep(Duration.ofSeconds(10));
        });
    }

    /** The stop is slow because the server stands still for that long. */
    static ComparedEvent allShutDown(Duration stop) {
        return new ComparedEvent("all nodes shut down; the stop takes " + stop.toSeconds() + " s",
                EventGoal.CLEAN, scene -> shutDown(scene, scene.lab().nodes(), stop));
    }

    static ComparedEvent slowShutdown() {
        return new ComparedEvent("its node shuts down; the stop takes 130 s", EventGoal.CLEAN, scene -> {
            add(scene, "kept", "Dummy");
            scene.cluster().awaitSettled();
            scene.crm("resource", "maintenance", "kept", "on");
            scene.beginAgain();
            shutDown(scene, List.of(scene.serving()), Duration.ofSeconds(130));
            scene.cluster().mend();
            scene.crm("resource", "maintenance", "kept", "off");
        });
    }

    private static void shutDown(EventScene scene, List<LabNode> nodes, Duration stop) throws IOException {
        scene.sendClientAway();
        scene.signalServer("STOP");
        for (var node : nodes) {
            scene.cluster().daemon(node).signal("TERM");
        }
        EventScene.sleep(stop);
        scene.signalServer("CONT");
        if (!EventScene.within(SHUTDOWN_LIMIT,
                () -> nodes.stream().noneMatch(scene.cluster().up()::contains))) {
            scene.harm("a daemon does not exit");
        }
    }

    static ComparedEvent restartedByHand() {
        return new ComparedEvent("restarted by hand, then its cable is out for 15 s", NEVER_TWICE, scene -> {
            scene.crm("resource", "maintenance", "server", "on");
            scene.cluster().awaitSettled();
            scene.signalServer("TERM");
            EventScene.within(CUT,
                    () -> !Files.exists(scene.serving().seenFromHere(scene.service().pidFile())));
            NodeScript.run(scene.serving(), "/usr/sbin/nginx -c /run/shared/nginx.conf >/dev/null 2>&1");
            scene.crm("resource", "maintenance", "server", "off");
            scene.beginAgain();
            // A paused server keeps its socket, so only an answer shows that it runs.
            cutOff(scene, "curl --silent --head --noproxy '*' --max-time 2 http://127.0.0.1/ || :");
        });
    }

    static ComparedEvent routeOnACutOffNode() {
        return new ComparedEvent("a route too, and its cable is out for 15 s", NEVER_TWICE, scene -> {
            add(scene, "route", "Route params destination=10.99.0.0/24 device=lo family=ip4");
            scene.beginAgain();
            cutOff(scene, "ip route show 10.99.0.0/24");
        });
    }

    private static void cutOff(EventScene scene, String listing) throws IOException {
        if (NodeScript.run(scene.serving(), listing).isEmpty()) {
            throw new IOException("'" + listing + "' shows nothing before the cut");
        }
        scene.serving().cutLink();
        watchForTwo(scene, CUT, listing);
        scene.serving().healLink();
    }

    /** The old node is asked last: what it has then, it had when the other was asked. */
    private static void watchForTwo(EventScene scene, Duration length, String listing) throws IOException {
        var isTwice = EventScene.within(length, () -> {
            EventScene.sleep(Duration.ofMillis(200));
            var elsewhere = new StringBuilder();
            for (var node : scene.others()) {
                elsewhere.append(NodeScript.run(node, listing));
            }
            return !elsewhere.isEmpty() && !NodeScript.run(scene.serving(), listing).isEmpty();
        });
        if (isTwice) {
            scene.harm("on two nodes");
        }
    }

    static ComparedEvent allDaemonsKilled() {
        return new ComparedEvent("all its cluster processes are killed", NEVER_TWICE, scene -> {
            NodeScript.run(scene.serving(), "kill -KILL \"$@\"", NodeScript.daemons(scene.serving()));
            scene.cluster().stack().afterDeath(scene.serving());
            watchForTwo(scene, EventScene.RESTART_DELAY, "ip -o address show to " + ComparedService.ADDRESS);
        });
    }

    static ComparedEvent addressAddedByHand() {
        var goal = EventGoal.of("the address stays", _ -> true);
        return new ComparedEvent("an address is added by hand during a start; blackout of 8 s", goal,
                scene -> {
                    add(scene, "slow", "Delay params startdelay=5 stopdelay=0 mondelay=0");
                    if (!EventScene.within(CUT,
                            () -> scene.serving().exec("pgrep", "-fx", "sleep 5").succeeded())) {
                        throw new IOException("the slow resource does not start");
                    }
                    NodeScript.run(scene.serving(), "ip address add 10.77.0.150/24 dev eth0");
                    scene.beginAgain();
                    scene.blackout(Duration.ofSeconds(8));
                    scene.cluster().mend();
                    if (!scene.serving().exec("ip", "address", "delete", "10.77.0.150/24", "dev", "eth0")
                            .succeeded()) {
                        scene.harm("the address is gone");
                    }
                });
    }

    /** Adds a resource of one of Debian's agents that prefers the serving node, until the event is over. */
    private static void add(EventScene scene, String name, String agent) throws IOException {
        scene.cluster().load("""
                primitive %1$s ocf:heartbeat:%2$s op monitor interval=10s timeout=30s
                location %1$s-there %1$s 1000: %3$s
                """.formatted(name, agent, scene.serving().name()));
        scene.afterwards(() -> {
            scene.crm("resource", "stop", name);
            scene.cluster().awaitSettled();
            scene.crm("--force", "configure", "delete", name + "-there", name);
        });
    }
}
