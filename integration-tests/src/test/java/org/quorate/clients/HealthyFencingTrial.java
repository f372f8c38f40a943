package org.quorate.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.DeviceProofs;
import org.quorate.cluster.PowerSwitch;

/** {@code ./verify --clients}: the rules against a wrong plug cost a sound device nothing. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class HealthyFencingTrial {

    private static final Duration RECOVERY = ClusterUnderTest.RECOVERY;

    /** The disk's reservations, as files that all nodes see. The agent only checks the device's type. */
    private static final String DISK = """
            mkdir -p /run/shared/keys
            mknod /run/disk/lun b 7 250
            cat >/run/disk/sg_persist <<'END'
            #!/bin/sh
            cd /run/shared/keys || exit
            case $* in
            '-n -i -k '*) for key in *; do [ ! -e "$key" ] || echo "    0x$key"; done ;;
            '-n -i -r '*) [ ! -e .holder ] || echo "  Key=0x$(cat .holder) " ;;
            '-n -o -I '*) : >"$5" ;;
            '-n -o -R '*) echo "$7" >.holder ;;
            '-n -o -A '*) [ -e "$7" ] && rm "$9" && echo "$7" >.holder ;;
            esac
            END
            chmod 755 /run/disk/sg_persist
            """;

    @AutoClose
    private ClusterUnderTest test;

    @BeforeEach
    void start() throws IOException {
        test = ClusterUnderTest.start(List.of("n1", "n2", "n3"), List.of(), PowerSwitch::install);
    }

    private void configure(String line) throws IOException {
        test.crm(test.node("n1"), ("-w configure " + line).split(" ", -1));
    }

    private void dataIsHealthyAndSurvivesALossOfPower() throws IOException {
        configure("primitive data ocf:quorate:Dummy meta isolation=fence");
        var owner = test.active("data");
        test.await("monitoring says OK", RECOVERY,
                () -> test.cluster().crm(owner, "status", "nagios").succeeded());

        owner.kill9();

        test.awaitView("data runs elsewhere", RECOVERY,
                view -> view.places().containsKey("data") && !view.places().containsValue(owner.name()));
    }

    @Test
    void debiansFenceScsiTakesTheKeyOfALostNode() throws IOException {
        for (var node : test.lab().nodes()) {
            assertThat(node.exec("sh", "-ec", DISK).text()).isEmpty();
        }
        configure("primitive scsi stonith:fence_scsi params pcmk_host_list=n1,n2,n3 devices=/run/disk/lun"
                + " sg_persist_path=/run/disk/sg_persist sg_turs_path=/bin/true meta provides=unfencing");

        dataIsHealthyAndSurvivesALossOfPower();

        assertThat(test.lab().client().exec("ls", "/run/shared/keys").text().lines()).hasSize(2);
    }

    @Test
    void aControllerThatIsDownAtFirstIsProvedWhenItAnswers() throws IOException {
        try (var power = new PowerSwitch(test.lab())) {
            power.breakDown();
            configure("primitive ipmi stonith:fence_lab params pcmk_host_list=n1,n2,n3");
            test.awaitLog(test.active("ipmi"), "asked for the power");
            assertThat(test.cluster().crm(test.node("n1"), "status", "nagios").text())
                    .startsWith("QUORATE OK");

            power.repair();
            DeviceProofs.await(test, "ipmi");

            dataIsHealthyAndSurvivesALossOfPower();
        }
    }
}
