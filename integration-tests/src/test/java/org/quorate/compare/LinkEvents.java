package org.quorate.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.cluster.SecondNetwork;
import org.quorate.crmsh.lab.LabNode;

/** The first of two networks between the nodes fails. The client keeps its way to the service. */
final class LinkEvents {

    private static final Duration LONGEST_SILENCE = Duration.ofMillis(100);
    private static final Duration COMMIT_LIMIT = Duration.ofSeconds(10);
    /** Either product has noticed the failure by then. */
    private static final Duration NOTICING = Duration.ofSeconds(10);

    private LinkEvents() {}

    static EventLane lane() {
        return new EventLane(ComparedService.NGINX_ON_TWO_LINKS, List.of(
                new ComparedEvent("the first network fails", EventGoal.untouchedWithin(LONGEST_SILENCE),
                        LinkEvents::commitWithoutTheFirst),
                new ComparedEvent("the first network fails, and then its node", 3, EventGoal.shorterBy(10),
                        LinkEvents::dieWithoutTheFirst)),
                true);
    }

    /** Gives the node its second address, and the product's settings their second link. */
    static void prepare(Stack.Product product, LabNode node) throws IOException {
        SecondNetwork.plug(node);
        var file = node.seenFromHere(node.disk().resolve(switch (product) {
            case QUORATE -> "quorate/quorated.conf";
            case PACEMAKER -> "corosync.conf";
        }));
        var settings = Files.readString(file);
        if (!settings.contains(SecondNetwork.SECOND)) {
            Files.writeString(file, switch (product) {
                case QUORATE -> SecondNetwork.addedTo(settings);
                case PACEMAKER -> settings.replaceAll("ring0_addr: \\S+\\.(\\d+)",
                        "$0\nring1_addr: " + SecondNetwork.SECOND + "$1");
            });
        }
    }

    /** Pacemaker's shell may return before the others have a change, so another node must show it. */
    private static void commitWithoutTheFirst(EventScene scene) throws IOException {
        long began = System.nanoTime();
        failTheFirst(scene);
        scene.crm("node", "attribute", "n1", "set", "rack", "r2");
        boolean isShown = EventScene.within(COMMIT_LIMIT, () -> scene.cluster().stack()
                .crm(scene.others().getLast(), "node", "attribute", "n1", "show", "rack").text()
                .contains("r2"));
        var took = Duration.ofNanos(System.nanoTime() - began);
        scene.note("a commit after", isShown ? Figure.of(took) : Figure.NEVER);
        if (took.compareTo(COMMIT_LIMIT) > 0) {
            scene.harm("no commit within " + COMMIT_LIMIT.toSeconds() + " s");
        }
        EventScene.sleep(NOTICING);
        mendTheFirst(scene);
    }

    private static void dieWithoutTheFirst(EventScene scene) throws IOException {
        failTheFirst(scene);
        EventScene.sleep(NOTICING);
        scene.serving().kill9();
        OutageEvents.awaitTakeover(scene);
        scene.noteAgentTime();
        mendTheFirst(scene);
    }

    private static void failTheFirst(EventScene scene) throws IOException {
        var nodes = scene.lab().nodes().stream().map(LabNode::address)
                .collect(Collectors.joining(", ", "{ ", " }"));
        scene.lab().runInHolder("echo 'table bridge link0 { chain lost { type filter hook forward priority 0;"
                + " ip daddr " + nodes + " drop; }; }' | nft -f -");
    }

    private static void mendTheFirst(EventScene scene) throws IOException {
        scene.lab().runInHolder("nft delete table bridge link0");
    }
}
