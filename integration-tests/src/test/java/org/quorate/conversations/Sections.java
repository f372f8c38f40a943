package org.quorate.conversations;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/** A file of recorded texts, each under a line {@code == NAME}. What precedes the first is a comment. */
public final class Sections {

    private Sections() {}

    public static SequencedMap<String, String> read(Path file) throws IOException {
        var texts = new LinkedHashMap<String, String>();
        var sections = List.of(Files.readString(file).split("\n== ", -1));
        for (var section : sections.subList(1, sections.size())) {
            var parts = section.split("\n", 2);
            texts.put(parts[0], parts[1]);
        }
        return texts;
    }

    /** The comment names the {@code part} of {@code ./verify --compare} that records the file. */
    public static void write(Path file, String part, Map<String, String> texts) throws IOException {
        var all = new StringBuilder(
                "# Recorded by: JAVA_TOOL_OPTIONS=-Dgolden.update ./verify --compare " + part + "\n");
        texts.forEach((name, text) -> all.append("\n== " + name + "\n" + text));
        Files.writeString(file, all);
    }
}
