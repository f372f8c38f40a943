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

/** Sets drills beside their forecasts on config-examples/mysql-drbd, with a fence device and real DRBD. */
class DatabaseDrillsTrial {

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void everyDrillEndsWithTheDatabaseServing() throws IOException {
        try (var lab = Lab.open(MysqlDrbd.plan())) {
            var stack = new QuorateOnMachines(lab, Protection.DEVICE);
            try (var rig = new DatabaseRig(lab, stack, Path.of("target/watching/mysql-drbd"))) {
                rig.begin(Map.of());
                var figures = new DrillFigures("mysql-drbd");

                for (var mishap : List.of("service", "fence", "silence")) {
                    figures.measure(mishap, () -> {
                        rig.mend();
                        return stack.drill(mishap,
                                mishap.equals("service") ? "database" : rig.serving().name());
                    });
                }

                assertThat(rig.power().shots()).isNotEmpty();
            }
        }
    }
}
