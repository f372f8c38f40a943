package org.quorate.daemon.notices;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.notice.Notice;

class AzureNoticesTest {

    private static List<Notice> read(String type, String status, String machines) {
        var text = """
                {"DocumentIncarnation": 2, "Events": [{"EventId": "e", "EventType": "%s", "EventStatus": "%s",
                 "Resources": ["%s"], "NotBefore": "%s", "DurationInSeconds": -1}]}
                """.formatted(type, status, machines.replace(" ", "\", \""),
                status.equals("Started") ? "" : "Mon, 11 Apr 2022 22:26:58 GMT");
        return AzureNotices.of(JsonAt.root(Json.read(text.getBytes(StandardCharsets.UTF_8))), "vm1");
    }

    @ParameterizedTest
    @CsvSource({"Freeze, Scheduled, VM1, FREEZE, true", "Redeploy, Scheduled, vm1, REMOVAL, true",
            "Reboot, Scheduled, vm1 vm2, REBOOT, false", "Reboot, Started, vm1, REBOOT, false",
            "Terminate, Scheduled, vm1, REMOVAL, false"})
    void onlyWhatPassesAndHitsNoOtherMachineMayBeApproved(String type, String status, String machines,
            Notice.Kind kind, boolean may) {
        boolean hasBegun = status.equals("Started");
        var time = hasBegun ? Instant.EPOCH : Instant.parse("2022-04-11T22:26:58Z");

        assertThat(read(type, status, machines))
                .containsExactly(new Notice("e", kind, Duration.ZERO, time, hasBegun, may));
    }

    @Test
    void otherMachinesAndUnknownKindsAreIgnored() {
        assertThat(read("Reboot", "Scheduled", "vm10")).isEmpty();
        assertThat(read("Repaint", "Scheduled", "vm1")).isEmpty();
    }
}
