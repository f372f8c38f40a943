package org.quorate.membership.setup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.NodeName;

/**
 * The file {@code voter.json} beside the log. It names the voter that owns the folder and records whether its
 * log was ever created. This prevents a start with an empty log: if the log vanishes, the marker still says
 * "formatted".
 *
 * @param cluster the cluster id, created at set-up
 * @param node the name of the node
 * @param number 1 at set-up; incremented each time the node returns as a new voter
 * @param start how its log begins
 */
public record VoterMarker(UUID cluster, NodeName node, int number, Log log, Start start) {

    public static final String FILE = "voter.json";

    private static final long LONGEST = 4096;

    /** Whether the voter's log was ever created. */
    public enum Log {
        NEVER_STARTED, FORMATTED
    }

    /** How a voter's log begins. */
    public enum Start {
        /** The voter founds the log together with the other voters of the set-up. */
        FOUNDS,
        /** The log is empty and does not vote until the leader of a running cluster adds it. */
        JOINS
    }

    /** Creates the marker of a founding voter. */
    public VoterMarker(UUID cluster, NodeName node, int number, Log log) {
        this(cluster, node, number, log, Start.FOUNDS);
    }

    /** The marker of a voter that will join a running cluster. */
    public static VoterMarker joining(UUID cluster, NodeName node, int number) {
        return new VoterMarker(cluster, node, number, Log.NEVER_STARTED, Start.JOINS);
    }

    /** The voter's name in the log's configuration. It is unique across clusters. */
    public String peerId() {
        return peerId(cluster, node, number);
    }

    public static String peerId(UUID cluster, NodeName node, int number) {
        return cluster.toString().substring(0, 8) + "-" + node + "-" + number;
    }

    /** The number in a voter's name. */
    public static int numberOf(String peerId) {
        return Integer.parseInt(peerId.substring(peerId.lastIndexOf('-') + 1));
    }

    /** The node that a voter's name belongs to. */
    public static NodeName nodeOf(String peerId) {
        return new NodeName(peerId.substring(9, peerId.lastIndexOf('-')));
    }

    /** Reads the marker of a data folder, and explains what is wrong if there is none. */
    public static VoterMarker read(Path dataFolder) throws LogStartFailed {
        var file = dataFolder.resolve(FILE);
        if (!Files.isDirectory(dataFolder)) {
            throw new LogStartFailed("the data folder is missing", dataFolder.toString(),
                    "A node never starts without its data. " + Advice.RETURN);
        }
        try {
            if (Files.size(file) > LONGEST) {
                throw new LogStartFailed("the voter's marker is damaged", file.toString(), "It is too long");
            }
            return parse(Files.readString(file));
        } catch (NoSuchFileException e) {
            throw new LogStartFailed("the voter's marker is missing", file.toString(),
                    Advice.RETURN);
        } catch (IOException | IllegalArgumentException e) {
            throw new LogStartFailed("the voter's marker is damaged", file.toString(),
                    Advice.RETURN + " (" + e.getMessage() + ")");
        }
    }

    private static VoterMarker parse(String json) {
        return new VoterMarker(UUID.fromString(field(json, "cluster")), new NodeName(field(json, "node")),
                Integer.parseInt(field(json, "number")), Log.valueOf(field(json, "log")),
                maybe(json, "start").map(Start::valueOf).orElse(Start.FOUNDS));
    }

    private static String field(String json, String name) {
        return maybe(json, name)
                .orElseThrow(() -> new IllegalArgumentException("no \"" + name + "\" in it"));
    }

    private static Optional<String> maybe(String json, String name) {
        var matcher = Pattern.compile("\"" + name + "\"\\s*:\\s*\"([^\"\\\\]*)\"").matcher(json);
        return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    public VoterMarker formatted() {
        return new VoterMarker(cluster, node, number, Log.FORMATTED, start);
    }

    /** Writes the marker so that either the old or the new one survives a crash. */
    public void write(Path dataFolder) throws IOException {
        var json = """
                {
                  "cluster": "%s",
                  "node": "%s",
                  "number": "%d",
                  "log": "%s",
                  "start": "%s"
                }
                """.formatted(cluster, node, number, log, start);
        DurableFile.replace(dataFolder.resolve(FILE), json.getBytes(StandardCharsets.UTF_8));
    }
}
