package org.quorate.status;

import java.util.List;
import org.quorate.membership.Link;

/**
 * Whether the telling node is in touch with the others.
 *
 * @param lapses the worst first
 */
public record Touch(List<Lapse> lapses, List<Link> links) {

    /** For the past, in which the heartbeats were not recorded. */
    public static final Touch NONE = new Touch(List.of(), List.of());

    public boolean silences(String node) {
        return lapses.stream().anyMatch(lapse -> lapse.silences(node));
    }

    public boolean isCritical() {
        return lapses.stream().anyMatch(Lapse::isCritical);
    }

    /** Whether a question through the log can expect an answer from every member. */
    public boolean mayAskOthers() {
        return lapses.stream().allMatch(lapse -> switch (lapse.kind()) {
            case HEARTBEATS_FAIL, LOG_FAILS -> reaches(lapse.node());
            case CATCHES_UP -> true;
            default -> false;
        });
    }

    private boolean reaches(String node) {
        return links.stream().anyMatch(link -> link.peer().value().equals(node) && !link.hasFailed());
    }

    /** Whether something may happen that does not get into the log. */
    boolean holdsResultsBack() {
        return isCritical() || lapses.stream()
                .anyMatch(lapse -> lapse.kind() == Lapse.Kind.LOG_FAILS && !reaches(lapse.node()));
    }

    boolean catchesUp() {
        return lapses.stream().anyMatch(lapse -> lapse.kind() == Lapse.Kind.CATCHES_UP);
    }

    Assessment.Level level() {
        if (lapses.isEmpty()) {
            return Assessment.Level.OK;
        }
        return isCritical() ? Assessment.Level.CRITICAL : Assessment.Level.DEGRADED;
    }
}
