package org.quorate.agent.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeepalivedStopsTest {

    @ParameterizedTest
    @ValueSource(strings = {"systemctl stop keepalived",
            "sudo /usr/bin/systemctl --no-block stop keepalived.service",
            "service keepalived stop", "/etc/init.d/keepalived stop", "/etc/rc.d/init.d/keepalived stop",
            "killall keepalived", "pkill -9 keepalived", "kill -TERM `cat /run/keepalived.pid`",
            "kill $(pidof keepalived)"})
    void replacesAStopWhereverACommandCanStand(String stop) {
        for (var script : List.of("  %s\n", "pidof web || %s >/dev/null", "if ill; then %s; fi")) {
            assertThat(KeepalivedStops.replacedIn(script.formatted(stop)))
                    .isEqualTo(script.formatted("kill $$"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"killall -0 keepalived", "kill -HUP $(pidof keepalived)",
            "systemctl reload keepalived",
            "systemctl stop keepalived-exporter", "# systemctl stop keepalived", "echo killall keepalived"})
    void leavesOtherCommandsAlone(String command) {
        assertThat(KeepalivedStops.areIn(command)).isFalse();
    }

    @Test
    void onlyAShellScriptHasAShell() {
        assertThat(KeepalivedStops.shellOf("#! /usr/bin/env bash\n")).contains("/usr/bin/env bash");
        assertThat(KeepalivedStops.shellOf("true\n")).contains("/bin/sh");
        assertThat(KeepalivedStops.shellOf("#!/usr/bin/python3\n")).isEmpty();
    }
}
