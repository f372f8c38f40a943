package org.quorate.executor.linux;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code /proc/PID/mountinfo} (proc_pid_mountinfo(5)), which never waits for a disk or a server. */
public final class MountTable {

    private static final Pattern LINE = Pattern
            .compile("\\d+ \\d+ (\\S+) \\S+ (\\S+) .*? - (\\S+) (\\S*) (r[ow]).*");
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");
    /** These keep their data on a server, or on disks that their source does not name. */
    private static final Set<String> OTHER_STORAGE = Set.of("nfs", "nfs4", "cifs", "smb3", "ceph", "lustre",
            "9p", "virtiofs", "afs", "zfs", "fuse.glusterfs", "fuse.ceph-fuse");

    private MountTable() {}

    /**
     * One mount.
     *
     * @param device MAJOR:MINOR, which all mounts of one file system share
     * @param isWritable whether the file system is, through any of its mounts
     */
    public record Mount(String device, String point, String type, String source, boolean isWritable) {

        public boolean isOfABlockDevice() {
            return source.startsWith("/dev/");
        }

        /** Whether another machine could reach the same data. */
        public boolean isStorage() {
            return isOfABlockDevice() || OTHER_STORAGE.contains(type);
        }
    }

    /** The mounts that the daemon and its agents see, oldest first. */
    public static List<Mount> own() {
        return of(ProcessHandle.current().pid());
    }

    /** None if the process has exited. */
    public static List<Mount> of(long pid) {
        try {
            return parse(Posix.read(Path.of("/proc/" + pid + "/mountinfo")));
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Reads the text, which has one character for each byte. */
    public static List<Mount> parse(String text) {
        return text.lines().flatMap(line -> mount(line).stream()).toList();
    }

    private static Optional<Mount> mount(String line) {
        return Optional.of(LINE.matcher(line)).filter(Matcher::matches)
                .map(fields -> new Mount(fields.group(1),
                        plain(fields.group(2)), fields.group(3), plain(fields.group(4)),
                        fields.group(5).equals("rw")));
    }

    private static String plain(String escaped) {
        var bytes = ESCAPE.matcher(escaped).replaceAll(
                octal -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(octal.group(1), 8))));
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }
}
