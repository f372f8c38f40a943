package org.quorate.executor.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostMachineTest {

    @ParameterizedTest
    @CsvSource({"proc/cpuinfo, 'flags\t\t: fpu avx hypervisor lahf_lm', true",
            "proc/cpuinfo, 'flags\t\t: fpu avx vmx lahf_lm', false",
            "proc/cpuinfo, 'vendor_id\t: User Mode Linux', true", "sys/class/dmi/id/sys_vendor, QEMU, true",
            "sys/class/dmi/id/product_name, Virtual Machine, true",
            "sys/class/dmi/id/product_name, PowerEdge R650, false",
            "sys/class/dmi/id/sys_vendor, Amazon EC2 m7g.metal, false", "sys/hypervisor/type, xen, true",
            "proc/sysinfo, 'VM00 Name: LINUX1', true"})
    void findsAHypervisor(String name, String text, boolean isVirtual, @TempDir Path root)
            throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), "processor\t: 0\n" + text + "\n");

        assertThat(new HostMachine(root).isVirtual()).isEqualTo(isVirtual);
    }

    @ParameterizedTest
    @CsvSource({"none, true", "pid, false", "net, false", "mnt, false", "user, false"})
    void aProcessWithANamespaceOfItsOwnSharesItsMachine(String unshared, boolean isOwn, @TempDir Path root)
            throws IOException {
        var own = Files.createDirectories(root.resolve("proc/self/ns"));
        var first = Files.createDirectories(root.resolve("proc/1/ns"));
        for (var kind : List.of("pid", "net", "mnt", "user")) {
            var usual = Path.of(kind + ":[4026531836]");
            Files.createSymbolicLink(first.resolve(kind), usual);
            Files.createSymbolicLink(own.resolve(kind),
                    kind.equals(unshared) ? Path.of(kind + ":[4026532500]") : usual);
        }

        assertThat(new HostMachine(root).isOwn()).isEqualTo(isOwn);
    }
}
