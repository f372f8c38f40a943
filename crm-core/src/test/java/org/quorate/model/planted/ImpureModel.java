package org.quorate.model.planted;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import tools.jackson.databind.json.JsonMapper;

/** Deliberately breaks the rules for pure packages. Only the architecture test uses it. */
public final class ImpureModel {

    private ImpureModel() {}

    public static boolean breaks() {
        return Files.exists(Path.of("/")) && Instant.now().isAfter(Instant.EPOCH)
                && JsonMapper.builder().build()
                        .isEnabled(tools.jackson.databind.MapperFeature.USE_ANNOTATIONS);
    }
}
