package org.quorate.state.apply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.codec.CommandCodec;
import org.quorate.codec.StateCodec;
import org.quorate.state.ClusterState;

/**
 * No entry that a release has written changes its meaning. Each file in {@code stored} has logs of the
 * release that it is named after, one entry on a line: its index, a digest of the state after it, and its
 * command. The digests were computed by that release's own {@link Apply}, so they must never be recorded
 * again. A line that begins with {@code #} starts another log.
 */
class RecordedLogsTest {

    private static final int DIGEST_BYTES = 4;

    @ParameterizedTest
    @ValueSource(strings = {"a21e810", "79d00c93", "6f8bfb2c", "1957322f", "1957322f-simulated"})
    void theStateAfterEveryEntryIsTheOneThatTheReleaseHad(String release)
            throws IOException, NoSuchAlgorithmException {
        var lines = lines(Path.of("src/test/resources/stored", release + ".log.gz"));
        assertThat(lines).hasSizeGreaterThan(600);

        var log = release;
        var state = ClusterState.EMPTY;
        for (var line : lines) {
            if (line.startsWith("#")) {
                log = line;
                state = ClusterState.EMPTY;
            } else {
                var words = line.split(" ", 3);
                var command = CommandCodec.decode(words[2].getBytes(UTF_8));
                state = Apply.apply(state, Long.parseLong(words[0]), command).state();
                assertThat(digest(state)).as("%s, after %s", log, line).isEqualTo(words[1]);
            }
        }
    }

    private static List<String> lines(Path file) throws IOException {
        try (var text = new BufferedReader(
                new InputStreamReader(new GZIPInputStream(Files.newInputStream(file)), UTF_8))) {
            return text.readAllLines();
        }
    }

    /** The start of the snapshot's SHA-256, without the number of its format. {@code gracesSince} is 1. */
    private static String digest(ClusterState state) throws NoSuchAlgorithmException {
        var snapshot = new String(StateCodec.encode(state), UTF_8).replaceFirst("^\\{\"format\":\\d+,", "{");
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(snapshot.getBytes(UTF_8)),
                0, DIGEST_BYTES);
    }
}
