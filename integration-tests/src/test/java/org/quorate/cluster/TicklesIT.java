package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.crmsh.lab.LabCommand;
import org.quorate.crmsh.lab.LabNode;

/** Clients that only wait for an answer notice that their address has moved. Nothing else would wake them. */
class TicklesIT {

    private static final String PROGRAM = Path
            .of("src/test/resources/org/quorate/cluster/waiting-clients.pl").toAbsolutePath().toString();
    private static final Map<String, String> ADDRESSES = Map.of("four", "10.77.0.100", "six", "fd00:77::100");
    private static final int CLIENTS = 200;

    @Test
    void waitingClientsAreWokenAfterAMoveAndAfterAPowerLoss() throws IOException {
        try (var test = ClusterUnderTest.start(List.of("n1", "n2"), List.of("arb"))) {
            var client = test.lab().client();
            assertThat(client.exec("ip", "address", "add", "fd00:77::7/64", "dev", "eth0", "nodad").text())
                    .isEmpty();
            for (var node : List.of(test.node("n1"), test.node("n2"))) {
                node.start(LabCommand.of("perl", PROGRAM, "serve"));
            }
            test.crm(test.node("n1"), "configure", "primitive", "four", "ocf:quorate:IPaddr",
                    "ip=10.77.0.100", "tickle=true");
            test.crm(test.node("n1"), "configure", "primitive", "six", "ocf:quorate:IPaddr",
                    "ip=fd00:77::100", "nic=eth0", "cidr_netmask=64", "tickle=true");
            // The configuration may name a node that has never joined.
            test.crm(test.node("n1"), "configure", "node", "n9");
            test.crm(test.node("n1"), "configure", "group", "both", "four", "six");
            test.awaitSettled();
            var first = test.active("six");
            var second = test.node(first.name().equals("n1") ? "n2" : "n1");

            connect(test, "move");
            test.crm(first, "resource", "move", "both", second.name());
            awaitWord(test, "move", "woken");

            connect(test, "loss");
            for (var resource : ADDRESSES.keySet()) {
                test.await("the list has arrived", ClusterUnderTest.RECOVERY,
                        () -> listed(test, first, resource) == CLIENTS);
            }
            test.powerOff(second);
            awaitWord(test, "loss", "woken");
        }
    }

    private static void connect(ClusterUnderTest test, String event) throws IOException {
        var client = test.lab().client();
        for (var address : ADDRESSES.values()) {
            client.start(LabCommand.of("perl", PROGRAM, address, Integer.toString(CLIENTS),
                    client.disk().resolve(event + address).toString()));
        }
        awaitWord(test, event, "connected");
    }

    private static void awaitWord(ClusterUnderTest test, String event, String word) {
        var client = test.lab().client();
        for (var address : ADDRESSES.values()) {
            var notes = client.seenFromHere(client.disk().resolve(event + address));
            test.await("the clients of " + address + " are " + word + " at the " + event,
                    ClusterUnderTest.RECOVERY,
                    () -> Files.exists(notes) && Files.readString(notes).endsWith(word + "\n"));
        }
    }

    private static int listed(ClusterUnderTest test, LabNode node, String resource) throws IOException {
        var file = test.cluster().socket(node).resolveSibling("connections/" + resource);
        return Files.exists(file) ? Files.readAllLines(file).size() : 0;
    }
}
