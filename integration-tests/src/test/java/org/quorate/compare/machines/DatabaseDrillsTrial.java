package org.quorate.compare.machines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.crmsh.demo.MysqlDrbd;
import org.quorate.crmsh.lab.Lab;
import org.quorate.watching.DrillFigures;

/** Sets each drill beside its forecast, on mysql-drbd in virtual machines with a fence device. */
class DatabaseDrillsTrial {

    private static final Path LOGS = Path.of("target/watching/mysql-drbd");

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void noDrillLosesARow() throws IOException {
        try (var lab = Lab.open(MysqlDrbd.plan())) {
            var stack = new QuorateOnMachines(lab, Protection.DEVICE);
            try (var rig = new SupervisedStack(lab, stack, LOGS)) {
                rig.begin(Map.of());
                var figures = new DrillFigures("mysql-drbd");
                // The lab knows only the daemons that it has started, so that drill comes last. They start
                // too slowly for the grace here, and the drill must still come to its end.
                for (var fault : List.of("service", "fence", "silence", "daemon")) {
                    figures.measure(fault, fault.equals("daemon") ? 1 : 3, () -> {
                        rig.mend();
                        return stack.drill(fault,
                                fault.equals("service") ? "database" : rig.database().serving().name());
                    });
                    assertThat(rig.database().lostRows()).isEmpty();
                }
            }
        }
    }
}
