package org.quorate.daemon.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.state.Boot;
import org.quorate.witness.Duty;
import org.quorate.witness.WitnessFixture;

class DutyFileTest {

    private static final Boot BOOT = new Boot("n1", WitnessFixture.TERMS.boot());

    @TempDir
    Path run;

    private static Optional<Duty> renewedAt(long time) {
        return Optional.of(new Duty(WitnessFixture.TERMS, 1, 0, time, time, 7, Duration.ZERO, false));
    }

    @Test
    void aDutyThatHasBegunNeedsNoMoreRoomInTheRunFolder() throws IOException {
        var file = new DutyFile(run);
        file.write(renewedAt(1_000));
        var sameBlocks = Files.createLink(run.resolve("link"), run.resolve("witness"));
        long size = Files.size(sameBlocks);

        for (long time : List.of(1_000_000_000_000L, 1L)) {
            file.write(renewedAt(time));

            assertThat(file.read(BOOT)).isEqualTo(renewedAt(time));
            assertThat(sameBlocks).hasSameTextualContentAs(run.resolve("witness")).hasSize(size);
        }
    }

    @Test
    void aDutyEndsWithItsBootOrItsWithdrawal() throws IOException {
        var file = new DutyFile(run);
        file.write(renewedAt(1));
        assertThat(file.read(new Boot("n1", "another"))).isEmpty();

        file.write(Optional.empty());
        assertThat(file.read(BOOT)).isEmpty();
    }
}
