package org.quorate.crmsh.lab;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** A required file and the Debian package that provides it. */
public record Installed(String file, String debianPackage) {

    /** The folders to search for programs. */
    private static final List<Path> FOLDERS = List.of(Path.of("/usr/sbin"), Path.of("/usr/bin"),
            Path.of("/sbin"), Path.of("/bin"), Path.of("/usr/local/sbin"), Path.of("/usr/local/bin"));

    /** Returns the entries that are not installed. */
    public static List<Installed> missing(List<Installed> wanted) {
        return wanted.stream().filter(each -> !each.isThere()).toList();
    }

    /** The end of an error message: the missing files and the command that installs them. */
    public static String say(List<Installed> missing) {
        var files = new ArrayList<String>();
        var packages = new TreeSet<String>();
        for (var each : missing) {
            files.add(each.file());
            packages.add(each.debianPackage());
        }
        return String.join(", ", files) + ": apt-get install " + String.join(" ", packages);
    }

    private boolean isThere() {
        return FOLDERS.stream().anyMatch(folder -> Files.exists(folder.resolve(file)));
    }
}
