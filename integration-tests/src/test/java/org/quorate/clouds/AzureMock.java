package org.quorate.clouds;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.quorate.crmsh.lab.LabCommand;
import org.quorate.crmsh.lab.LabNode;

/** The mock of Azure's metadata service on one node's loopback. */
record AzureMock(LabNode node) {

    static final Path SCRIPTS = Path.of("src/test/resources/org/quorate/clouds").toAbsolutePath();
    private static final String PORT = "8169";
    static final String ADDRESS = "127.0.0.1:" + PORT;

    static void start(LabNode node) throws IOException {
        requireNoWayOut(node);
        Files.createDirectories(new AzureMock(node).folder());
        node.start(LabCommand.of("/usr/bin/python3", SCRIPTS + "/azure_metadata.py", PORT,
                node.disk() + "/azure"));
    }

    private static void requireNoWayOut(LabNode node) throws IOException {
        assertThat(node.exec("ip", "route").text()).startsWith("10.77.0.").hasLineCount(1);
    }

    private Path folder() {
        return node.seenFromHere(node.disk().resolve("azure"));
    }

    /** The event's id is its type. */
    void announce(String type) throws IOException {
        var next = Files.writeString(folder().resolve("next"), """
                {"EventId": "%s", "EventType": "%s", "ResourceType": "VirtualMachine", "Resources": ["vm-%s"],
                 "EventStatus": "Scheduled", "NotBefore": "Mon, 11 Apr 2033 22:26:58 GMT",
                 "EventSource": "Platform", "DurationInSeconds": -1}
                """.formatted(type, type, node.name()));
        Files.move(next, folder().resolve("event"), StandardCopyOption.ATOMIC_MOVE);
    }

    boolean isApproved(String type) {
        return Files.exists(folder().resolve("approved-" + type));
    }

    void endEvent() throws IOException {
        Files.delete(folder().resolve("event"));
    }

    void breakDown() throws IOException {
        Files.move(folder(), folder().resolveSibling("azure-away"));
    }
}
