package org.quorate.agents;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A fake cloud command that keeps its state in a folder. No real cloud is called. */
record FakeCloud(Path folder, String program) {

    private static final Path FAKES = Namespace.MODULE.resolve("src/test/fakes");

    static FakeCloud in(Path folder, String program, Namespace node) throws IOException {
        Files.createDirectories(folder);
        node.run("export FAKE_CLOUD='" + folder + "'");
        return new FakeCloud(folder, program);
    }

    /** The agent parameter that selects this fake. */
    String command() {
        return "command=" + FAKES.resolve(program);
    }

    /** Sets state or injects a fault. The fake's script lists the files. */
    void set(String file, String text) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.writeString(folder.resolve(file), text + "\n");
    }

    void unset(String file) throws IOException {
        Files.deleteIfExists(folder.resolve(file));
    }

    /** The calls that the fake has received, oldest first. */
    List<String> calls() throws IOException {
        var calls = folder.resolve("calls");
        return Files.exists(calls) ? Files.readAllLines(calls) : List.of();
    }
}
