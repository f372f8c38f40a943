package org.quorate.membership.setup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.HexFormat;
import org.quorate.membership.LogStartFailed;

/** The secret key that the nodes of a cluster share. */
public final class ClusterKey {

    private static final int LEAST_BYTES = 16;
    private static final int MOST_CHARACTERS = 1024;

    private ClusterKey() {}

    /**
     * Reads the key. Without security it returns a key that anyone can derive.
     *
     * @param cluster distinguishes clusters that run without security
     */
    public static byte[] read(Security security, String cluster) throws LogStartFailed {
        return switch (security) {
            case Security.Insecure() -> ("insecure " + cluster).getBytes(StandardCharsets.UTF_8);
            case Security.Secured secured -> {
                var file = secured.clusterKey();
                try {
                    if (Files.size(file) > MOST_CHARACTERS) {
                        throw new IllegalArgumentException("it is too long");
                    }
                    var key = HexFormat.of().parseHex(Files.readString(file).strip());
                    if (key.length < LEAST_BYTES) {
                        throw new IllegalArgumentException("it is shorter than " + LEAST_BYTES + " bytes");
                    }
                    yield key;
                } catch (IOException | IllegalArgumentException e) {
                    throw new LogStartFailed("the cluster key cannot be used", file.toString(),
                            "Copy it from another node (" + e.getMessage() + ")");
                }
            }
        };
    }
}
