package org.quorate.status;

import java.util.Comparator;
import java.util.List;
import org.quorate.status.ClusterProblem.Kind;

/** The one verdict on the cluster. Every page, check, alert and metric takes its words from here. */
public record Assessment(List<ClusterProblem> problems) {

    private static final int MOST_IN_SUMMARY = 3;

    /** How bad it is. */
    public enum Level {

        /** All that should run does, on a whole cluster. */
        OK,
        /** The services run, but something is missing or held back. */
        DEGRADED,
        /** A service may be down, or none could be recovered. */
        CRITICAL;

        /** The exit code of a check for Nagios. */
        public int code() {
            return switch (this) {
                case OK -> 0;
                case DEGRADED -> 1;
                case CRITICAL -> 2;
            };
        }
    }

    /** Without regard to what one more loss would do. */
    public static Assessment of(ClusterStatus status) {
        return of(status, Outlook.NONE);
    }

    public static Assessment of(ClusterStatus status, Outlook outlook) {
        return new Assessment(new ProblemSearch(status).all(outlook));
    }

    public Level level() {
        return telling().stream().findFirst().map(problem -> problem.kind().level()).orElse(Level.OK);
    }

    /** Why the level is what it is, the worst first. */
    public List<String> reasons() {
        return telling().stream().map(ClusterProblem::text).toList();
    }

    /** The first few reasons, as one phrase. */
    public String summary() {
        var reasons = reasons();
        int more = reasons.size() - MOST_IN_SUMMARY;
        return String.join("; ", reasons.stream().limit(MOST_IN_SUMMARY).toList())
                + (more > 0 ? "; and " + more + " more" : "");
    }

    /** The problems for which {@code status simple} warns and {@code cluster health} fails, with advice. */
    public List<String> faults() {
        return problems.stream().filter(problem -> problem.kind().isFault()).map(ClusterProblem::asFault)
                .toList();
    }

    /** A daemon that has just restarted must not raise an alarm for what its old state shows. */
    private List<ClusterProblem> telling() {
        var restart = problems.stream().filter(problem -> problem.kind() == Kind.RESTARTED).toList();
        if (!restart.isEmpty()) {
            return restart;
        }
        return problems.stream().filter(problem -> problem.kind() != Kind.NODE_UNHEARD)
                .sorted(Comparator.comparing((ClusterProblem problem) -> problem.kind().level()).reversed())
                .toList();
    }
}
