package org.quorate.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class EventSceneTest {

    @Test
    void aFaultThatIsSlowToBeginStillLastsItsWholeLength() throws IOException {
        var length = Duration.ofMillis(40);
        var instants = new ArrayList<Long>();

        EventScene.during(length, () -> {
            EventScene.sleep(length);
            instants.add(System.nanoTime());
        }, () -> instants.add(System.nanoTime()));

        assertThat(Duration.ofNanos(instants.getLast() - instants.getFirst())).isGreaterThanOrEqualTo(length);
    }
}
