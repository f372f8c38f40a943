package org.quorate.conversations;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.NamespaceLab;

/** The test's side of {@code recorder.pl}, which lab nodes know as {@code ocf:test:Recorder}. */
final class RecordingAgent {

    private static final Path FOLDER = NamespaceLab.SHARED.resolve("conversations");
    /** The node has its own mounts, so the host's agents stay as they are. */
    private static final String INSTALL = """
            set -e
            mkdir -p "$1"
            touch "$1/journal"
            cd /usr/lib/ocf/resource.d
            [ ! -e test/Recorder ] || exit 0
            mount -t tmpfs -o mode=755 agents "$PWD"
            cd "$PWD"
            mkdir test
            printf %s "$2" >test/Recorder
            chmod 755 test/Recorder
            """;

    private final Path folder;
    private final List<RecordedCall> calls = new ArrayList<>();
    private long bytesRead;

    /** @param witness a lab node that never dies */
    RecordingAgent(LabNode witness) {
        folder = witness.seenFromHere(FOLDER);
    }

    static void install(LabNode node) throws IOException {
        var output = node.exec("sh", "-c", INSTALL, "sh", FOLDER.toString(),
                BundledScript.of(RecordingAgent.class, "recorder.pl"));
        if (!output.succeeded()) {
            throw new IOException("the recording agent cannot be installed on " + node.name()
                    + " (it needs the package resource-agents): " + output.text());
        }
    }

    /** Sets a state or an answer. The agent never sees half a file. */
    void write(List<String> name, String content) throws IOException {
        Files.move(Files.writeString(folder.resolve("new"), content), folder.resolve(String.join(".", name)),
                StandardCopyOption.ATOMIC_MOVE);
    }

    /** All calls so far on all nodes, in the order in which they began. */
    List<RecordedCall> calls() throws IOException {
        try (var journal = Files.newInputStream(folder.resolve("journal"))) {
            journal.skipNBytes(bytesRead);
            var text = new String(journal.readAllBytes(), StandardCharsets.ISO_8859_1);
            var whole = text.substring(0, text.lastIndexOf('\n') + 1);
            whole.lines().map(RecordedCall::parse).forEach(calls::add);
            bytesRead += whole.length();
        }
        return List.copyOf(calls);
    }
}
