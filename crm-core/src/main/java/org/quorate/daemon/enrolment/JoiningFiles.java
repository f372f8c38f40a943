package org.quorate.daemon.enrolment;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.quorate.codec.JsonAt;
import org.quorate.codec.SavedFile;
import org.quorate.membership.NodeName;
import org.quorate.membership.keys.KeyFile;
import org.quorate.membership.setup.ClusterSetup;
import org.quorate.membership.setup.DurableFile;
import org.quorate.membership.setup.VoterMarker;

/**
 * The files of a machine that joins. Its old keys and data stay as they are until it is admitted, and its
 * settings change last.
 *
 * @param place its name, its kind, and its addresses
 */
record JoiningFiles(Path settings, Path data, List<String> place) {

    Path newPublicKey() {
        return settings.resolveSibling("joining.pem");
    }

    Path newPrivateKey() {
        return settings.resolveSibling("joining-key.pem");
    }

    /** Whether a daemon has ever used the data folder. */
    boolean hasData() throws IOException {
        if (!Files.exists(data)) {
            return false;
        }
        try (var files = Files.list(data)) {
            return files.anyMatch(
                    file -> !String.valueOf(file.getFileName()).matches("voter\\.json.*|lost\\+found"));
        }
    }

    /** The addresses that the settings give this voter. */
    List<String> addressesOf(String voter) throws IOException {
        return SavedFile.of(Files.readAllBytes(settings)).settings().stream()
                .map(line -> List.of(line.strip().split("[\\s=]+", -1)))
                .filter(words -> words.getFirst().equals("peer." + voter))
                .flatMap(words -> words.stream().skip(2)).toList();
    }

    /** @param watchdog the value of that setting on a new machine; may be empty */
    void write(JsonAt answer, String watchdog) throws IOException {
        var name = new NodeName(place.getFirst());
        writeKeys(answer, name);
        var marker = VoterMarker.joining(ClusterSetup.clusterOf(settings.resolveSibling("")), name,
                answer.count("number"));
        if (hasData()) {
            ClusterSetup.rejoin(data, marker,
                    data.resolveSibling(data.getFileName() + ".before-" + name + "-" + marker.number()));
        } else {
            marker.write(ClusterSetup.privateFolder(data));
        }
        var lines = new ArrayList<>(Files.exists(settings)
                ? SavedFile.of(Files.readAllBytes(settings)).settings()
                : List.of("# Settings of quorated on this node; see quorated.conf(5).",
                        "cluster = " + answer.text("cluster"), "data = " + data));
        lines.removeIf(line -> line.matches("\\s*(node|peer\\.\\S+?)\\s*=.*"));
        if (!watchdog.isEmpty()) {
            lines.add("watchdog = " + watchdog);
        }
        lines.add("node = " + name);
        answer.texts("peers").forEach((peer, value) -> lines.add("peer." + peer + " = " + value));
        DurableFile.replace(settings, (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
        forgetNewKey();
    }

    private void writeKeys(JsonAt answer, NodeName name) throws IOException {
        var files = ClusterSetup.security(settings.resolveSibling(""));
        var privateKey = Files.readString(newPrivateKey());
        DurableFile.replaceSecret(files.authority(), answer.text("authority"));
        DurableFile.replaceSecret(files.certificate(), answer.text("certificate"));
        if (answer.has("keyring")) {
            KeyFile.write(KeyFile.beside(settings), answer.text("keyring"), name, privateKey);
            Files.deleteIfExists(files.clusterKey());
            Files.deleteIfExists(files.privateKey());
        } else {
            DurableFile.replaceSecret(files.clusterKey(), answer.text("clusterKey"));
            DurableFile.replaceSecret(files.privateKey(), privateKey);
            Files.deleteIfExists(KeyFile.beside(settings));
        }
    }

    void forgetNewKey() throws IOException {
        Files.deleteIfExists(newPublicKey());
        Files.deleteIfExists(newPrivateKey());
    }
}
