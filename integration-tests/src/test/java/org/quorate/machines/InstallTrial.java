package org.quorate.machines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Installs the .deb on one machine. {@code ./verify --packages} builds it first. */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class InstallTrial extends PackagedMachines {

    @Test
    void thePackageRunsAServiceUnderSystemdWithItsOwnRuntime() throws IOException {
        hideCrmsh();
        typePage("start/install.md", "The first machine");

        type("n1", "crm -w configure primitive vip ocf:quorate:IPaddr ip=10.77.0.100");

        type("arb", "ping -c 1 -w 10 10.77.0.100");
        assertThat(type("n1", "readlink /proc/$(systemctl show -P MainPID quorated)/exe"))
                .startsWith("/usr/lib/quorate/");
    }
}
