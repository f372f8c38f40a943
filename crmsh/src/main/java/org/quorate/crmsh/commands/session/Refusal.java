package org.quorate.crmsh.commands.session;

import java.util.List;
import org.quorate.model.Problem;

/** Ends a command that cannot be done. Only its message is shown, unchanged. */
public final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient List<String> lines;
    private final ExitStatus status;

    private Refusal(ExitStatus status, List<String> lines) {
        super(String.join("\n", lines), null, false, false);
        this.status = status;
        this.lines = List.copyOf(lines);
    }

    public static Refusal because(String line) {
        return new Refusal(ExitStatus.REFUSED, List.of(line));
    }

    public static Refusal of(List<Problem> problems) {
        return new Refusal(ExitStatus.REFUSED, problems.stream().map(Problem::toString).toList());
    }

    /** A refusal for incorrect usage. */
    public static Refusal usage(String line) {
        return new Refusal(ExitStatus.USAGE, List.of(line));
    }

    /** A refusal without a message, for an error that has already been printed. */
    public static Refusal alreadyPrinted(ExitStatus status) {
        return new Refusal(status, List.of());
    }

    public ExitStatus status() {
        return status;
    }

    public List<String> lines() {
        return lines;
    }
}
