package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The time that a cloud agent gives itself, with a file in place of the kernel's clock. */
@Tag("clusters")
class CloudDeadlineTest {

    @ParameterizedTest
    @CsvSource({"2000, 7.99, 8.01, 1", "2000, 7.09, 8.08, 1", "2000, 7.09, 8.09, none",
            "60000, 0.50, 48.49, 1", "60000, 0.50, 10.50, 38"})
    void countsFromItsOwnStartWhereverThatFallsInASecond(int timeout, String start, String later,
            String left, @TempDir Path folder) throws IOException {
        try (var node = Namespace.in(folder)) {
            var ended = node.run("""
                    OCF_RESKEY_CRM_meta_timeout=%d unshare --mount sh -ec '
                    echo "%s 0" >"$0" && mount --bind "$0" /proc/uptime
                    . "$1/.ocf" && . "$1/.cloud"
                    echo "%s 0" >"$0"
                    has_time && echo "$left" || echo none' '%s' '%s'""".formatted(timeout, start, later,
                    folder.resolve("uptime"), Namespace.MODULE.resolve("ocf/quorate")));

            assertThat(ended).isEqualTo(new Namespace.Ended(0, left + "\n"));
        }
    }
}
