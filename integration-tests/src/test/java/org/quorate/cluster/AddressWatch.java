package org.quorate.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.quorate.crmsh.lab.LabCommand;
import org.quorate.crmsh.lab.LabNode;

/**
 * The log of a small program that polls for an address inside a node. {@code appears} has the start of the
 * last poll before the address was found. {@code gone} has the end of the first poll after it vanished. So
 * the address existed at most between the two. Times are microseconds of CLOCK_MONOTONIC.
 */
record AddressWatch(List<String> lines) {

    private static final String FILE = "address-watch";

    static void start(LabNode node, String address) throws IOException {
        try (var script = AddressWatch.class.getResourceAsStream("address-watch.pl")) {
            if (script == null) {
                throw new IOException("address-watch.pl is missing");
            }
            var file = node.disk().resolve(FILE);
            Files.deleteIfExists(node.seenFromHere(file));
            node.start(
                    LabCommand
                            .of("perl", "-e", new String(script.readAllBytes(), StandardCharsets.UTF_8), "--",
                                    address)
                            .loggingTo(file));
        }
    }

    static AddressWatch read(LabNode node) {
        Path file = node.seenFromHere(node.disk().resolve(FILE));
        try {
            return new AddressWatch(Files.exists(file) ? Files.readAllLines(file) : List.of());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean isPresent(String word) {
        return times(word).findAny().isPresent();
    }

    LongStream times(String word) {
        return lines.stream().filter(line -> line.startsWith(word + " "))
                .mapToLong(line -> Long.parseLong(line.substring(word.length() + 1)));
    }
}
