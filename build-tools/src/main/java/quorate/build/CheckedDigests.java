package quorate.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A file of digests of texts that have passed a check, so that they are not checked again. */
final class CheckedDigests {

    private static final int MOST = 50_000;

    private final Path file;
    private final String key;
    private final Set<String> digests = new HashSet<>();

    private CheckedDigests(Path file, String key) {
        this.file = file;
        this.key = key;
    }

    /** Reads the digests. They are discarded if they were saved under another key. */
    static CheckedDigests read(Path file, String key) throws IOException {
        var known = new CheckedDigests(file, key);
        var lines = Files.exists(file) ? Files.readAllLines(file) : List.<String>of();
        if (!lines.isEmpty() && lines.getFirst().equals(key) && lines.size() < MOST) {
            known.digests.addAll(lines);
        }
        return known;
    }

    boolean has(String text) {
        return digests.contains(Digest.of(text));
    }

    void add(String text) {
        digests.add(Digest.of(text));
    }

    void write() throws IOException {
        digests.remove(key);
        var lines = new ArrayList<String>();
        lines.add(key);
        lines.addAll(digests);
        Files.createDirectories(file.resolveSibling("."));
        Files.write(file, lines);
    }
}
