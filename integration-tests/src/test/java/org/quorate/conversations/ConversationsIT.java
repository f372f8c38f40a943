package org.quorate.conversations;

import static org.assertj.core.api.SoftAssertions.assertSoftly;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.compare.Stack;

/** Holds a running Quorate to Pacemaker's recorded conversations. Pacemaker need not be installed. */
@Tag("release")
class ConversationsIT {

    /** Only a story that goes wrong waits this long. */
    private static final Duration SILENCE = Duration.ofSeconds(15);

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void agentsAreToldWhatPacemakerTellsThem() throws IOException, InterruptedException {
        var expected = Expectations.read();

        var heard = Performance.on(Stack.Product.QUORATE,
                (story, transcript) -> Expectations.areSame(transcript, expected.ofQuorate(story)), SILENCE);

        assertSoftly(each -> heard.forEach((story, transcript) -> each
                .assertThat(Expectations.compared(transcript)).as(story)
                .isEqualTo(Expectations.compared(expected.ofQuorate(story)))));
    }
}
