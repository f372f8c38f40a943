package org.quorate.daemon.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file by which {@code crm status nagios} knows that no daemon answers because of a planned restart. */
public record RestartMark(Path run) {

    private static final Logger LOG = LoggerFactory.getLogger(RestartMark.class);
    private static final String NAME = "restarting";

    public void set() {
        try {
            Files.writeString(run.resolve(NAME), "\n");
        } catch (IOException e) {
            LOG.info("the restart is not marked as planned: {}", e.toString());
        }
    }

    public boolean isSet() {
        return Files.exists(run.resolve(NAME));
    }

    public void clear() {
        var _ = run.resolve(NAME).toFile().delete();
    }
}
