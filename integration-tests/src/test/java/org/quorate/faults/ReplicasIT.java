package org.quorate.faults;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The safety rules that our replicating agents share, on config-examples/postgresql. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ReplicasIT {

    @Test
    void noAcknowledgedRowIsLostUnasked() throws IOException {
        try (var site = new RecipeSite(Recipe.POSTGRESQL)) {
            site.setUp("crm configure property failure-detection=2s");
            new ReplicaEvents(Recipe.POSTGRESQL, site).playLosses();
        }
    }
}
