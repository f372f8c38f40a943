package org.quorate.membership.assembly;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the id that the kernel draws at each boot (random(4)). */
public final class BootId {

    public static final Path FILE = Path.of("/proc/sys/kernel/random/boot_id");

    private BootId() {}

    /** Empty on a system that has none. */
    static String read() {
        try {
            return Files.readString(FILE).strip();
        } catch (IOException _) {
            return "";
        }
    }
}
