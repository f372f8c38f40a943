package org.quorate.executor.linux;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What kind of machine this process runs on.
 *
 * @param root the folder that has {@code proc} and {@code sys}
 */
public record HostMachine(Path root) {

    public static final HostMachine THIS = new HostMachine(Path.of("/"));

    /** The flag that x86 hypervisors set, User Mode Linux, and a partition of a POWER machine. */
    private static final Pattern VIRTUAL_PROCESSOR = Pattern
            .compile(
                    "(?m)^(?:flags\\s*:.*\\bhypervisor\\b|vendor_id\\s*: User Mode Linux"
                            + "|platform\\s*: pSeries)");
    /** ARM has no such flag, and a hypervisor can hide it. Then the firmware's vendor or product tells. */
    private static final Pattern VIRTUAL_FIRMWARE = Pattern.compile("QEMU|KVM|VMware|Virtual|Xen|Bochs|BHYVE"
            + "|Parallels|OpenStack|KubeVirt|Amazon EC2|Google Compute Engine"
            + "|Alibaba Cloud ECS|Hetzner vServer");
    /** The inode that the kernel gives its first namespace of processes (linux/proc_ns.h). */
    private static final String FIRST_PROCESSES = "pid:[4026531836]";

    /** Whether a hypervisor runs it, and so can pause it together with its watchdog. */
    public boolean isVirtual() {
        if (text("proc/xen/capabilities").contains("control_d")) {
            // Xen's first domain is the one that pauses the others.
            return false;
        }
        var firmware = text("sys/class/dmi/id/sys_vendor") + " " + text("sys/class/dmi/id/product_name");
        return VIRTUAL_PROCESSOR.matcher(text("proc/cpuinfo")).find()
                || (VIRTUAL_FIRMWARE.matcher(firmware).find() && !firmware.contains(".metal"))
                || !text("sys/hypervisor/type").isEmpty() || text("proc/sysinfo").contains("VM00 ")
                || Files.exists(root.resolve("proc/device-tree/hypervisor"))
                || text("proc/device-tree/compatible").contains("dummy-virt");
    }

    /** False in a container or a laboratory's node, where a watchdog would reset somebody else's machine. */
    public boolean isOwn() {
        return link("proc/self/ns/pid").equals(FIRST_PROCESSES) && Stream.of("net", "mnt", "user")
                .allMatch(kind -> link("proc/self/ns/" + kind).equals(link("proc/1/ns/" + kind)));
    }

    private String link(String name) {
        try {
            return Files.readSymbolicLink(root.resolve(name)).toString();
        } catch (IOException _) {
            return "";
        }
    }

    private String text(String name) {
        try {
            return Files.readString(root.resolve(name), StandardCharsets.ISO_8859_1).strip();
        } catch (IOException _) {
            return "";
        }
    }
}
