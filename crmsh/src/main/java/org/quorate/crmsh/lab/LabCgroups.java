package org.quorate.crmsh.lab;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A lab's part of the host's cgroup v2 tree, below this JVM's own cgroup. Each boot of a node gets a new
 * subtree, so that nothing frozen outlives a power loss.
 */
final class LabCgroups {

    private static final String JOIN = "echo $$ >\"$1/cgroup.procs\" && shift && exec \"$@\"";

    private final Path folder;
    private final Janitor janitor;

    private LabCgroups(Path folder) throws IOException {
        this.folder = folder;
        this.janitor = new Janitor(folder);
    }

    /** Empty if the host has no cgroup v2, or does not let this user create groups. */
    static Optional<LabCgroups> open() {
        try {
            var own = ownCgroup();
            return own.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new LabCgroups(Files.createTempDirectory(own.get(), "quorate-lab-")));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static Optional<Path> ownCgroup() throws IOException {
        var mount = lines("/proc/self/mounts").stream().map(line -> line.split(" ", -1))
                .filter(fields -> fields.length > 2 && fields[2].equals("cgroup2")).map(fields -> fields[1])
                .findFirst();
        var own = lines("/proc/self/cgroup").stream().filter(line -> line.startsWith("0::"))
                .map(line -> line.substring("0::".length())).findFirst();
        return mount.flatMap(root -> own.map(inside -> Path.of(root, inside)))
                .filter(group -> Files.isWritable(group.resolve("cgroup.procs")));
    }

    private static List<String> lines(String file) throws IOException {
        return Files.readAllLines(Path.of(file), StandardCharsets.ISO_8859_1);
    }

    Path newSubtree(String node) throws IOException {
        return Files.createTempDirectory(folder, node + "-");
    }

    /** Wraps a command so that it joins a cgroup first. The wrapper adds no process. */
    static List<String> within(Path cgroup, List<String> command) {
        var words = new ArrayList<>(List.of("sh", "-c", JOIN, "sh", cgroup.toString()));
        words.addAll(command);
        return words;
    }

    /** Removes all subtrees. Their processes must have been killed. */
    void remove() throws IOException {
        janitor.removeNow();
    }
}
