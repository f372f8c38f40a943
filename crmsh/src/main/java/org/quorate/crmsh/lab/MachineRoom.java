package org.quorate.crmsh.lab;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Holds the virtual machines' block devices, command files and memory, until the lab closes. */
final class MachineRoom {

    /** The folder of command files inside a machine. */
    static final Path CALLS = Path.of("/run/calls");
    private static final Path ROOM = Path.of("/run/machines");
    /** The folder of the shared disk. No machine has that name. */
    private static final String SHARED = ".shared";
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final long BLOCK_DEVICE_BYTES = 256L << 20;
    private static final int SHARED_DISK_BYTES = 4 << 20;
    private static final int MEMORY_MIB = 1024;

    private final NamespaceSet holder;
    private final LabPlan.Init init;

    MachineRoom(NamespaceSet holder, LabPlan.Init init) {
        this.holder = holder;
        this.init = init;
    }

    /** Prepares the storage, or throws an exception that names what the host lacks. */
    void open(boolean asRoot, List<String> machines) throws IOException {
        Installed.provide("a machine with a kernel of its own", needs(init));
        var here = holder.seenFromHere(ROOM);
        Files.createDirectories(here);
        for (var script : List.of("machine-init.sh", "wide-registers.c")) {
            Files.writeString(here.resolve(script), BundledScript.of(Lab.class, script));
        }
        here.resolve("machine-init.sh").toFile().setExecutable(true);
        Files.write(Files.createDirectory(here.resolve(SHARED)).resolve("disk"), new byte[SHARED_DISK_BYTES]);
        for (var name : machines) {
            furnish(name);
        }
        Commands.require(holder.enter(asRoot,
                List.of("sh", "-c", BundledScript.of(Lab.class, "machine-room.sh"), "sh", ROOM.toString(),
                        hasWideRegisters() ? "wide" : "known")),
                LIMIT);
    }

    /** Makes one machine's command folder and block device. */
    void furnish(String name) throws IOException {
        var calls = Files.createDirectories(calls(name));
        for (var script : List.of("begin.sh", "systemd.sh", "console.pl", "shared-disk.pl")) {
            Files.writeString(calls.resolve(script), BundledScript.of(Lab.class, script));
        }
        try (var device = new RandomAccessFile(calls.resolve("block").toFile(), "rw")) {
            device.setLength(BLOCK_DEVICE_BYTES);
        }
    }

    /** What the host must have installed. */
    static List<Installed> needs(LabPlan.Init init) {
        var wanted = new ArrayList<>(List.of(new Installed("linux.uml", "user-mode-linux"),
                new Installed("/usr/lib/uml/modules", "user-mode-linux"), new Installed("insmod", "kmod"),
                new Installed("losetup", "mount"), new Installed("taskset", "util-linux"),
                new Installed("ip", "iproute2"), new Installed("perl", "perl-base")));
        if (hasWideRegisters()) {
            wanted.addAll(List.of(new Installed("gcc", "gcc"),
                    new Installed("/usr/include/stdio.h", "libc6-dev")));
        }
        if (init == LabPlan.Init.SYSTEMD) {
            wanted.addAll(List.of(new Installed("/lib/systemd/systemd", "systemd"),
                    new Installed("/lib/systemd/system/dbus.socket", "dbus")));
        }
        return wanted;
    }

    /** Whether this processor has registers that User Mode Linux does not support. See wide-registers.c. */
    private static boolean hasWideRegisters() {
        return cpuFact("/proc/cpuinfo", "flags").contains(" amx_tile");
    }

    /**
     * The one processor that a machine runs on. Each system call in it is a hand-over between two of the
     * host's processes. On a host that is itself virtual, waking another processor for that can make the
     * machine several times slower.
     *
     * @param allowed the mask of usable processors, in the kernel's hexadecimal form
     */
    static int processor(String allowed, int machine) {
        var mask = new BigInteger(allowed.replace(",", "").strip(), 16);
        var usable = IntStream.range(0, mask.bitLength()).filter(mask::testBit).toArray();
        return usable[machine % usable.length];
    }

    /** The rest of the first line that begins with a name, or nothing. */
    private static String cpuFact(String file, String name) {
        try (var lines = Files.lines(Path.of(file))) {
            return lines.filter(line -> line.startsWith(name)).findFirst()
                    .map(line -> line.substring(name.length())).orElse("");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The name of the machine's end of its network link. */
    static String plug(String name) {
        return "of-" + name;
    }

    Path seenFromHere(String name) {
        return holder.seenFromHere(ROOM).resolve(name);
    }

    Path calls(String name) {
        return seenFromHere(name).resolve("calls");
    }

    /** The command that boots a machine as PID 1 of a new namespace, which ends with the machine. */
    List<String> command(PluggedNode.Place place) {
        var own = ROOM.resolve(place.name());
        var words = new ArrayList<>(
                List.of("unshare", "--pid", "--fork", "--kill-child", "--mount-proc", "sh",
                        "-c", "\"$@\"; exit $?", "sh", "taskset", "--cpu-list",
                        Integer.toString(
                                processor(cpuFact("/proc/self/status", "Cpus_allowed:"), place.number())),
                        "env", "TMPDIR=" + ROOM.resolve("memory")));
        if (hasWideRegisters()) {
            words.add("LD_PRELOAD=" + ROOM.resolve("wide-registers.so"));
        }
        words.addAll(List.of("linux.uml", "mem=" + MEMORY_MIB + "M", "umid=" + place.name(),
                "uml_dir=" + own.resolve("uml") + "/", "root=/dev/root", "rootfstype=hostfs", "rootflags=/",
                "ro", "init=" + ROOM.resolve("machine-init.sh"), "con=null", "con0=fd:0,fd:1",
                "vec0:transport=raw,ifname=" + plug(place.name()) + ",depth=128,gro=1,mac=02:00:00:00:77:0"
                        + place.number(),
                // A reboot powers the machine off, so that the lab's user decides when it returns.
                "noreboot", "panic=-1", "loglevel=7",
                "lab_name=" + place.name(), "lab_number=" + place.number(), "lab_disk=" + place.disk(),
                "lab_calls=" + own.resolve("calls"), "lab_shared=" + ROOM.resolve(SHARED),
                "lab_init=" + init.name().toLowerCase(Locale.ROOT)));
        return words;
    }
}
