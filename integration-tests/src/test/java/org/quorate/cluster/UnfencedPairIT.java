package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.crmsh.lab.LabNode;

/** Two machines with fencing off and no-quorum-policy=ignore, and data on a promoted instance. */
class UnfencedPairIT {

    private static final Duration RECOVERY = ClusterUnderTest.RECOVERY;
    private static final Path DATA = Path.of("/run/data");
    private static final String CONFIGURATION = """
            property stonith-enabled=false no-quorum-policy=ignore
            rsc_defaults grace=2s resource-stickiness=100
            primitive disk ocf:pacemaker:Stateful op monitor interval=2s \\
                op monitor interval=1s role=Promoted
            clone disks disk meta promotable=true notify=true
            primitive data ocf:heartbeat:symlink params link=/run/data target=/
            colocation with inf: data disks:Promoted
            order after Mandatory: disks:promote data:start
            """;

    @Test
    void eachTakesOverFromASilentPeerAndOneOwnerRemains() throws IOException {
        try (var test = ClusterUnderTest.start(List.of("n1", "n2"), List.of())) {
            load(test);
            var dead = test.active("data");
            var survivor = test.another(dead);

            dead.kill9();
            test.await("the survivor says that it has the data", RECOVERY,
                    () -> test.cluster().crm(survivor, "status").text()
                            .contains("serves data, disk without a majority"));
            assertThat(test.cluster().crm(survivor, "status").text()).doesNotContain("cannot make a quorum");
            var started = startOn(survivor);
            test.mend();
            assertThat(test.active("data")).isEqualTo(survivor);
            assertThat(startOn(survivor)).isPresent().isEqualTo(started);
            assertThat(startOn(dead)).isEmpty();

            survivor.cutTowards(dead);
            test.await("both have the data", RECOVERY, () -> startOn(dead).isPresent());
            assertThat(startOn(survivor)).isEqualTo(started);
            survivor.healTowards(dead);
            test.await("one has let go", RECOVERY,
                    () -> startOn(dead).isEmpty() || startOn(survivor).isEmpty());
            test.mend();
            assertThat(startOn(test.active("data"))).isPresent();
            assertThat(startOn(test.another(test.active("data")))).isEmpty();
        }
    }

    private static void load(ClusterUnderTest test) throws IOException {
        var node = test.node("n1");
        var file = Path.of("/run/unfenced.crm");
        Files.writeString(node.seenFromHere(file), CONFIGURATION);
        assertThat(test.cluster().crm(node, "configure", "load", "update", file.toString()).text())
                .contains("may keep data", "unfenced-pair=true");
        test.crm(node, "configure", "property", "unfenced-pair=true");
        assertThat(test.crm(node, "-w", "configure", "load", "update", file.toString()).text())
                .contains("a cut link makes two owners").doesNotContain("will not fail over");
        test.await("the data runs", RECOVERY, () -> test.view().places().containsKey("data"));
        test.awaitSettled();
        assertThat(test.crm(node, "status").text()).contains("UNSAFE: no-quorum-policy=ignore: if the link");
        assertThat(test.cluster().crm(node, "survive").text()).contains("data serves on",
                "data GETS TWO OWNERS");
    }

    private static Optional<FileTime> startOn(LabNode node) throws IOException {
        try {
            return Optional.of(Files.getLastModifiedTime(node.seenFromHere(DATA), LinkOption.NOFOLLOW_LINKS));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }
}
