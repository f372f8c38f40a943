package org.quorate.daemon.witness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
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

    public void write(Optional<Duty> duty) throws IOException {
        if (duty.isPresent()) {
            GuardianNotes.write(file(), List.of(WitnessJson.json(duty.get()).line()));
        } else {
            Files.deleteIfExists(file());
        }
    }
}
