package org.quorate.decision.situation;

import java.util.List;
import java.util.Set;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.rules.ResourceOptions;
import org.quorate.rules.ResourceOptions.MultipleActive;
import org.quorate.rules.ResourceOptions.Recovery;
import org.quorate.state.Activity;
import org.quorate.state.OpRecord.Status;

/**
 * A probe that timed out or could not run has found no second copy. The resource must be stopped on that node
 * all the same, but the copy that serves on another node is not restarted for it.
 */
public final class UnansweredProbes {

    private static final Set<Status> NO_ANSWER = Set.of(Status.TIMED_OUT, Status.COULD_NOT_RUN);

    private UnansweredProbes() {}

    /** The nodes of such probes, if the resource is no clone and runs well on exactly one other node. */
    public static List<NodeName> besideAHealthyCopy(Configuration configuration, History history) {
        var silent = history.on().keySet().stream()
                .filter(node -> history.on(node).filter(UnansweredProbes::isUnanswered).isPresent()).toList();
        if (silent.isEmpty() || configuration.cloneOf(history.resource()).isPresent()) {
            return List.of();
        }
        var others = history.on().values().stream().filter(other -> other.isActive() && !isUnanswered(other))
                .toList();
        return others.size() == 1 && others.getFirst().activity() instanceof Activity.Active
                ? silent
                : List.of();
    }

    /** Replaces multiple-active=stop_start with stop_unexpected while there are such nodes. */
    static ResourceOptions sparing(Configuration configuration, History history, ResourceOptions options) {
        var recovery = options.recovery();
        if (recovery.multipleActive() != MultipleActive.STOP_START
                || besideAHealthyCopy(configuration, history).isEmpty()) {
            return options;
        }
        return new ResourceOptions(options.targetRole(), options.control(), options.priority(),
                options.stickiness(), new Recovery(recovery.migrationThreshold(), recovery.failureTimeout(),
                        MultipleActive.STOP_UNEXPECTED),
                options.exclusivity(), options.isolation(), options.critical());
    }

    /** That lasts until the log has the stop, so a plan that assumes the stop places everything alike. */
    private static boolean isUnanswered(Observed observed) {
        return !(observed.activity() instanceof Activity.Active) && Observed.failedProbe(observed.known())
                .filter(probe -> NO_ANSWER.contains(probe.status())).isPresent();
    }
}
