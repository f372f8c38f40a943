package org.quorate.daemon.witness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.quorate.codec.CodecException;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.codec.WitnessJson;
import org.quorate.executor.folders.GuardianNotes;
import org.quorate.state.Boot;
import org.quorate.witness.Duty;

/** The file {@code witness} in the run folder, from which the next daemon takes the {@link Duty}. */
public record DutyFile(Path run) {

    private static final int LINE_BYTES = 2048;

    private Path file() {
        return run.resolve("witness");
    }

    /** A run folder that outlasts a reboot can have the duty of an earlier boot, which has ended. */
    public Optional<Duty> read(Boot boot) throws IOException {
        try {
            return Optional.of(WitnessJson.duty(JsonAt.root(Json.read(Files.readAllBytes(file())))))
                    .filter(duty -> duty.terms().boot().equals(boot.id()));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (CodecException e) {
            throw new IOException(file() + " is damaged; reboot this machine", e);
        }
    }

    /**
     * Only the first write takes room. The others overwrite one page, which a kill cannot tear. So a full run
     * folder keeps no node that has submitted from reporting a fault or from withdrawing.
     */
    public void write(Optional<Duty> duty) throws IOException {
        if (duty.isEmpty()) {
            Files.deleteIfExists(file());
            return;
        }
        var json = WitnessJson.json(duty.get()).line();
        int spare = LINE_BYTES - json.getBytes(StandardCharsets.UTF_8).length;
        if (spare < 0) {
            throw new IOException("the witness's terms take more than " + LINE_BYTES + " bytes");
        }
        var line = json + " ".repeat(spare);
        if (Files.exists(file())) {
            Files.writeString(file(), line, StandardOpenOption.WRITE);
        } else {
            GuardianNotes.write(file(), List.of(line));
        }
    }
}
