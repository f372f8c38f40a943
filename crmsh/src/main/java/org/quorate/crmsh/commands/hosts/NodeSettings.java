package org.quorate.crmsh.commands.hosts;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.crmsh.client.DaemonPlace;

/**
 * The settings that the shell reads from quorated.conf. A missing or invalid file is left for the daemon to
 * report.
 */
public record NodeSettings(Map<String, String> values) {

    private static final String PEER = "peer.";

    public static NodeSettings read(Path file) {
        return new NodeSettings(DaemonPlace.values(file));
    }

    Optional<String> node() {
        return Optional.ofNullable(values.get("node"));
    }

    /** The voters at the time the file was written. */
    List<String> peers() {
        return values.keySet().stream().filter(key -> key.startsWith(PEER))
                .map(key -> key.substring(PEER.length())).sorted().toList();
    }

    /** The host of a peer's log address. */
    public Optional<String> host(String node) {
        return words(node).skip(1).findFirst().map(address -> address.replaceAll("^\\[|]?:\\d+$", ""));
    }

    public List<String> heartbeats(String node) {
        return words(node).skip(2).toList();
    }

    private Stream<String> words(String node) {
        return Arrays.stream(values.getOrDefault(PEER + node, "").split("\\s+"));
    }
}
