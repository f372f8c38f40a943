package org.quorate.crmsh.simulate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.quorate.cib.Cib;
import org.quorate.cib.OldSchema;
import org.quorate.codec.CibXml;
import org.quorate.codec.SavedFile;
import org.quorate.codec.SimulationJson;
import org.quorate.model.text.Instants;
import org.quorate.policy.play.Simulation;

/**
 * Simulates every input in a directory and writes each result to {@code NAME.json}. Inputs are
 * {@code NAME.xml} files, optionally compressed, and files that Pacemaker saved, such as
 * {@code pe-input-7.bz2}. An optional {@code dates.tsv} sets the clock per input; each line has a name, a tab
 * and a date.
 */
public final class Batch {

    private static final Pattern ENDING = Pattern
            .compile("(\\.xml(\\.gz|\\.bz2)?|(?<=pe-[a-z]{1,9}-\\d{1,9})\\.(gz|bz2))$");

    /** A file that could not be simulated. */
    public record Failure(String name, RuntimeException cause) {}

    private Batch() {}

    /** Simulates all inputs, continuing after failures, and returns the failures. */
    public static List<Failure> run(Path inputs, Path out, Instant clock) throws IOException {
        Files.createDirectories(out);
        var dates = dates(inputs.resolve("dates.tsv"));
        var failures = new ArrayList<Failure>();
        for (var file : inputs(inputs)) {
            var name = ENDING.matcher(file.getFileName().toString()).replaceFirst("");
            var result = out.resolve(name + ".json");
            Files.deleteIfExists(result);
            try {
                var cib = OldSchema.upgraded(CibXml.read(SavedFile.of(Files.readAllBytes(file)).bytes()));
                var now = Optional.ofNullable(dates.get(name)).or(() -> recordedClock(cib)).orElse(clock);
                Files.write(result, SimulationJson.json(name, Simulation.of(cib, now)).bytes());
            } catch (RuntimeException e) {
                failures.add(new Failure(name, e));
            }
        }
        return failures;
    }

    private static Iterable<Path> inputs(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            return new TreeSet<>(files.filter(file -> ENDING.matcher(file.toString()).find()).toList());
        }
    }

    private static Map<String, Instant> dates(Path file) throws IOException {
        var dates = new HashMap<String, Instant>();
        if (Files.exists(file)) {
            for (var line : Files.readAllLines(file)) {
                var fields = line.split("\t", -1);
                if (fields.length == 2) {
                    Instants.parse(fields[1]).ifPresent(date -> dates.put(fields[0], date));
                }
            }
        }
        return dates;
    }

    /** The time at which the CIB was saved for replay. */
    public static Optional<Instant> recordedClock(Cib cib) {
        return cib.root().attribute("execution-date").filter(text -> text.matches("\\d{1,12}"))
                .map(text -> Instant.ofEpochSecond(Long.parseLong(text)));
    }
}
