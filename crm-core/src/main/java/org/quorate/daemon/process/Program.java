package org.quorate.daemon.process;

import java.nio.file.Path;

/** Locates the installation folder. */
public final class Program {

    private Program() {}

    /** The folder that holds {@code bin} and {@code lib}: named by the launcher, else found from the jar. */
    public static Path folder() {
        var named = System.getProperty("quorate.home", "");
        if (!named.isEmpty()) {
            return Path.of(named);
        }
        var source = Program.class.getProtectionDomain().getCodeSource();
        var path = Path.of(source == null ? "." : source.getLocation().getPath()).toAbsolutePath();
        var lib = path.getParent();
        var home = lib == null ? null : lib.getParent();
        return home == null ? path : home;
    }
}
