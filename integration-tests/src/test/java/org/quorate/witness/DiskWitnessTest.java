package org.quorate.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.witness.TwoSigners.N1;
import static org.quorate.witness.TwoSigners.N2;
import static org.quorate.witness.TwoSigners.PILL;
import static org.quorate.witness.TwoSigners.device;
import static org.quorate.witness.TwoSigners.mailOfSecond;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.Vault;
import org.quorate.agent.WitnessProbe;
import org.quorate.daemon.witness.WitnessProbes;
import org.quorate.daemon.witness.WitnessStores;
import org.quorate.witness.WitnessEffect.Upkeep;

/** Real block devices, with Debian's sbd as the peer for the format. */
@Tag("clusters")
class DiskWitnessTest {

    private final List<LoopDisk> disks = new ArrayList<>();
    private Path folder;
    private TwoSigners pair;

    @BeforeEach
    void begin(@TempDir Path temporary) {
        folder = temporary;
        pair = new TwoSigners("ours", folder);
    }

    @AfterEach
    void end() throws IOException {
        for (var disk : disks) {
            disk.close();
        }
    }

    private LoopDisk disk(int sectorSize) throws IOException {
        disks.add(LoopDisk.blank(folder, sectorSize));
        return disks.getLast();
    }

    private static FenceDevice on(LoopDisk... some) {
        return device(
                Map.of("devices", Stream.of(some).map(LoopDisk::device).collect(Collectors.joining(","))));
    }

    @ParameterizedTest
    @ValueSource(ints = {512, 4096})
    void sbdReadsWhatWeWrite(int sectorSize) throws IOException {
        var disk = disk(sectorSize);
        assertThat(pair.add(on(disk))).isEmpty();

        try (var writer = pair.of(N1).open(on(disk)); var target = pair.of(N2).open(on(disk))) {
            writer.write(new WitnessEffect.Write(N2, PILL, writer.read(Upkeep.NONE).version()));

            assertThat(mailOfSecond(target.read(Upkeep.SIGN_AND_EMPTY))).containsExactly(PILL);
        }
        assertThat(disk.sbd("dump").replaceAll(" +", " ")).contains("Header version : 2.1",
                "Number of slots : 255", "Sector size : " + sectorSize, "(watchdog) : 5", "(msgwait) : 10");
        assertThat(disk.sbd("list")).contains("0\tn1\tclear", "1\tn2\treset\tn1");
    }

    @Test
    void weReadWhatSbdWrites() throws IOException {
        var disk = disk(512);
        disk.sbd("-1", "60", "-2", "0", "-4", "1", "create");
        disk.sbd("allocate", "N2");
        Files.writeString(Files.createDirectory(folder.resolve("default")).resolve("sbd"),
                "#SBD_DEVICE=\"\"\r\nSBD_DEVICE=\"" + disk.device() + ";\"\r\n");

        try (var target = pair.of(N2).open(new FenceDevice("sbd", "external/sbd", new TreeMap<>()))) {
            assertThat(target.read(Upkeep.SIGN).timeout()).hasSeconds(60);
            target.write(new WitnessEffect.Write(N2, PILL, ""));
            disk.sbd("message", "n2", "reset");
            assertThat(mailOfSecond(target.read(Upkeep.SIGN))).containsExactly(new Mail.SbdReset());
            assertThat(mailOfSecond(target.read(Upkeep.SIGN_AND_EMPTY))).containsExactly(new Mail.Empty());

            disk.sbd("message", "n2", "test");
            target.read(Upkeep.SIGN);
            assertThat(disk.sbd("list").strip()).isEqualTo("0\tN2\tclear");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5, 6})
    void anAdditionThatWasKilledCanBeRepeated(int steps) throws IOException {
        var disk = on(disk(512));
        assertThat(pair.addUntilKilled(disk, steps)).contains("killed");

        assertThat(pair.add(disk)).isEmpty();
    }

    @Test
    void aFileSystemIsDestroyedOnlyByForce() throws IOException {
        var disk = disk(512);
        Programs.require(List.of("mkfs.ext4", "-q", disk.device()));
        long before = disk.checksum();

        assertThat(pair.add(on(disk))).contains("on n1", "holds data", "--force");
        try (var store = pair.of(N1).open(on(disk))) {
            assertThat(store.read(Upkeep.SIGN_AND_EMPTY).fault()).contains("has no header");
        }
        assertThat(disk.checksum()).isEqualTo(before);
        assertThat(pair.add(on(disk), on(disk), true)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void twoDisksUnderOneNameAreRefusedAndLeftAsTheyWere(boolean isCopy) throws IOException {
        var one = disk(512);
        var other = disk(512);
        if (isCopy) {
            one.sbd("create");
            Programs.require(
                    List.of("dd", "if=" + one.device(), "of=" + other.device(), "bs=1M", "conv=fsync"));
        }
        long before = one.checksum();

        assertThat(pair.add(on(one), on(other), false)).contains("another disk");
        assertThat(List.of(one.checksum(), other.checksum())).containsOnly(before);
    }

    @Test
    void oneDiskUnderTwoNamesIsRefused() throws IOException {
        var disk = disk(512);
        long before = disk.checksum();

        assertThat(pair.add(device(Map.of("devices",
                disk.device() + ","
                        + Files.createSymbolicLink(folder.resolve("alias"), Path.of(disk.device()))))))
                .contains("the same disk");
        assertThat(disk.checksum()).isEqualTo(before);
    }

    /** The kernel lets one process at a time claim a disk. This one holds its claim long enough to be met. */
    @Test
    void twoNamesOfOneDiskDoNotFindEachOtherInTheWay() throws IOException {
        var disk = disk(512);
        var alias = Files.createSymbolicLink(folder.resolve("alias"), Path.of(disk.device()));
        var device = device(Map.of("devices", disk.device() + "," + alias));
        var stores = pair.of(N1);
        var script = Files.readString(stores.script());
        var claimed = "return ($size, '') if $verb eq 'claim';";
        assertThat(script).contains(claimed);
        var slow = Files.writeString(folder.resolve("slow.pl"),
                script.replace(claimed, "select(undef, undef, undef, 0.3) if $verb eq 'claim'; " + claimed));
        var probes = new WitnessProbes(new WitnessStores(stores.signer(), stores.vault(), slow, folder));

        assertThat(probes.take(new WitnessProbe("id", WitnessProbe.Step.INSPECT, device,
                new TreeMap<>(Map.of("n1", "boot of n1", "n2", "boot of n2")), false))).isEmpty();
    }

    @Test
    void anotherClustersDiskIsRefusedAndNeverClean() throws IOException {
        var disk = disk(512);
        assertThat(new TwoSigners("theirs", folder).add(on(disk))).isEmpty();
        long before = disk.checksum();

        assertThat(pair.add(on(disk))).contains("another cluster");
        try (var store = pair.of(N2).open(on(disk))) {
            assertThat(store.read(Upkeep.SIGN).mailboxes()).isEmpty();
        }
        assertThat(disk.checksum()).isEqualTo(before);
    }

    @Test
    void twoOfThreeDisksAreEnough() throws IOException {
        var three = on(disk(512), disk(512), disk(4096));
        assertThat(pair.add(three)).isEmpty();
        Programs.require(
                List.of("dd", "if=/dev/zero", "of=" + disks.getFirst().device(), "count=1", "conv=fsync"));

        try (var store = pair.of(N2).open(three)) {
            var reading = store.read(Upkeep.SIGN);

            assertThat(mailOfSecond(reading)).hasSize(reading.needed()).hasSize(2);
            assertThat(reading.fault()).startsWith(disks.getFirst().device());
        }
    }

    @Test
    void aDiskThatHangsCostsOneProcess() throws IOException {
        var starts = folder.resolve("starts");
        var script = Files.writeString(folder.resolve("hangs.pl"),
                "open(my $f, '>>', shift); syswrite($f, 'x'); 1 while <STDIN>;");

        try (var store = new WitnessStores(pair.of(N1).signer(), Vault.NONE, script, folder)
                .open(device(Map.of("devices", starts.toString())))) {
            assertThat(List.of(store.read(Upkeep.NONE), store.read(Upkeep.NONE)))
                    .allMatch(reading -> reading.fault().contains("does not answer"));
        }
        assertThat(starts).hasContent("x");
    }

    @Test
    void aPlainFileIsNoDisk() throws IOException {
        assertThat(pair.add(device(Map.of("devices", Files.createFile(folder.resolve("file")).toString()))))
                .contains("is not a block device");
    }
}
