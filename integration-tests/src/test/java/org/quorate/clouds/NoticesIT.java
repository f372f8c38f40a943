package org.quorate.clouds;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.PowerSwitch;
import org.quorate.crmsh.lab.LabNode;

/** A pair with a power switch and no grace of its own, whose nodes read Azure's notices. */
@Tag("release")
class NoticesIT {

    private static final Duration RECOVERY = ClusterUnderTest.RECOVERY;
    private static final Path DATA = Path.of("/run/data");

    @Test
    void anAnnouncedFreezeIsWaitedOutAndARebootFindsTheNodeEmpty() throws IOException {
        try (var test = ClusterUnderTest.setUp(List.of("n1", "n2"), List.of());
                var power = new PowerSwitch(test.lab())) {
            begin(test);
            var owner = test.active("data");
            var other = test.another(owner);
            var azure = new AzureMock(owner);
            var started = Files.getLastModifiedTime(owner.seenFromHere(DATA), LinkOption.NOFOLLOW_LINKS);

            azure.announce("Freeze");
            test.await("the freeze is approved", RECOVERY, () -> azure.isApproved("Freeze"));
            owner.pause();
            // The status names this way out after 5 s, and without the notice the shot would come after 3 s.
            awaitInStatus(test, other, "crm cluster force-quorum");
            assertThat(status(test, other)).contains("is fenced after a silence of 43s",
                    "announced a freeze");
            owner.resume();
            azure.endEvent();
            test.await("the graces are as before", RECOVERY,
                    () -> !status(test, other).contains("announced"));
            test.awaitSettled();
            assertThat(Files.getLastModifiedTime(owner.seenFromHere(DATA), LinkOption.NOFOLLOW_LINKS))
                    .isEqualTo(started);

            azure.announce("Reboot");
            test.await("the reboot is approved", RECOVERY, () -> azure.isApproved("Reboot"));
            assertThat(other.seenFromHere(DATA)).isSymbolicLink();
            assertThat(status(test, other)).contains("is in standby until that is over");
            test.crm(other, "node", "online", owner.name());
            awaitInStatus(test, other, "its standby was ended");
            azure.endEvent();
            test.await("the notice is forgotten", RECOVERY, () -> !status(test, other).contains("standby"));

            azure.breakDown();
            awaitInStatus(test, other, "UNSAFE: " + owner.name() + " gets no longer grace for a freeze");
            assertThat(power.shots()).isEmpty();
        }
    }

    private static void begin(ClusterUnderTest test) throws IOException {
        for (var node : test.lab().nodes()) {
            AzureMock.start(node);
            test.cluster().addSetting(node, "notices = azure " + AzureMock.ADDRESS);
        }
        test.prepareWith(PowerSwitch::install);
        test.begin();
        var node = test.node("n1");
        var file = Path.of("/run/notices.crm");
        Files.writeString(node.seenFromHere(file), """
                property priority-fencing-delay=1s
                rsc_defaults grace=0s
                primitive power stonith:fence_lab params pcmk_host_list=n1,n2
                primitive data ocf:heartbeat:symlink params link=/run/data target=/
                """);
        test.crm(node, "-w", "configure", "load", "update", file.toString());
    }

    private static void awaitInStatus(ClusterUnderTest test, LabNode node, String words) {
        test.await("the status says: " + words, RECOVERY, () -> status(test, node).contains(words));
    }

    private static String status(ClusterUnderTest test, LabNode node) throws IOException {
        return test.cluster().crm(node, "status").text().replaceAll("\\s+", " ");
    }
}
