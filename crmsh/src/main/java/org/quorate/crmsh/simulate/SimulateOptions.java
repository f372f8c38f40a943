package org.quorate.crmsh.simulate;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.quorate.policy.play.Player.Failure;
import org.quorate.policy.play.WhatIf;

/**
 * The parsed arguments of {@code crm simulate}.
 *
 * @param date the time of the decision; defaults to the date in the input, or else to now
 * @param failures the operations that fail during the simulated transition
 */
public record SimulateOptions(Source source, Optional<Instant> date, List<WhatIf> whatIfs,
        List<Failure> failures,
        Output output) {

    public SimulateOptions {
        whatIfs = List.copyOf(whatIfs);
        failures = List.copyOf(failures);
    }

    /** Where the state of the cluster comes from. */
    public sealed interface Source {

        /** One file: {@code .xml}, {@code .json} or {@code .crm}. */
        record File(Path path) implements Source {}

        /** The running cluster. */
        record Live() implements Source {}

        /** Every {@code NAME.xml} in {@code inputs}. Each result goes to {@code NAME.json} in {@code out}. */
        record Directory(Path inputs, Path out) implements Source {}
    }

    /** The output format. */
    public enum Format {
        TEXT, JSON
    }

    /** Whether scores are printed. */
    public enum Scores {
        HIDDEN, SHOWN
    }

    /**
     * The output options.
     *
     * @param graph the file for a picture of the transition
     * @param save the file for the CIB after the transition
     */
    public record Output(Format format, Scores scores, Optional<Path> graph, Optional<Path> save) {}
}
