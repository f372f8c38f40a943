package org.quorate.executor.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class DrbdEventsTest {

    @Test
    void reportsOnlyLostDisksAndResources() {
        var lost = new CopyOnWriteArrayList<String>();

        try (var _ = new DrbdEvents(List.of("echo", """
                exists device name:a volume:0 minor:0 disk:Diskless
                change device name:b volume:0 minor:1 disk:UpToDate
                change peer-device name:c conn-name:peer volume:0 peer-disk:Diskless
                change device name:d volume:0 minor:3 disk:Failed
                destroy resource name:e"""), lost::add)) {
            await().untilAsserted(() -> assertThat(lost).containsExactly("d", "e"));
        }
    }
}
