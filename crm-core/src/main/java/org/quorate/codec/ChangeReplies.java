package org.quorate.codec;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.quorate.model.Problem;

/** The replies of the calls that change or check the configuration, or act on a resource. */
public interface ChangeReplies {

    /** The body of every error. */
    record Refused(List<Problem> problems) {}

    /** The log entry at which a command took effect, or else whether its key had been used before. */
    record Committed(Optional<Long> index, @UnlessEmpty boolean isDuplicate) {

        public static final Committed NOTHING = new Committed(Optional.empty(), false);
        public static final Committed BEFORE = new Committed(Optional.empty(), true);

        public static Committed at(long index) {
            return new Committed(Optional.of(index), false);
        }
    }

    /** Of an edit. */
    record EditAccepted(long version, @JsonUnwrapped Committed committed, List<Problem> warnings,
            @UnlessEmpty List<String> notes) {}

    /** Of an undo. It also stands beside every configuration that is sent. */
    record Version(long version) {}

    /** What a validation has found. Problems reject a configuration; warnings do not. */
    record Verified(List<Problem> problems, List<Problem> warnings) {}

    /** What edits or a request would do to the resources that run, and to those that would start. */
    record Planned(Optional<List<ResourceEffect>> effects, @UnlessEmpty List<ResourceEffect> starts,
            Optional<String> unforeseen) {}

    /** What happens to one resource, and whether its clients notice. */
    record ResourceEffect(String resource, boolean isNoticed, List<PlannedStep> steps,
            Optional<Duration> interruption) {}

    /** One action of a plan. */
    record PlannedStep(String does, String node) {}

    /** How a move, a restart or a cleanup has ended when its call returns. */
    enum RequestEnd {
        ACCEPTED, UNNECESSARY, MOVED, RESTARTED, SETTLED, FAILED, WAITING
    }

    /** Of a move, a restart or a cleanup. */
    record Requested(@JsonUnwrapped Committed committed, @UnlessEmpty String resource, RequestEnd ended,
            List<String> says,
            Optional<Duration> took, @UnlessEmpty String to) {}

    /** Of a secret that is shown. */
    record SecretValue(String value, @UnlessEmpty boolean isClear) {}

    /** Of a secret that is changed or checked: the nodes that have it, and those that do not. */
    record SecretState(@UnlessEmpty boolean isDuplicate, @UnlessEmpty boolean isUnnecessary,
            Optional<Long> version,
            List<String> have, @UnlessEmpty List<String> lack, @UnlessEmpty List<String> unsafe) {}

    /** Of {@code POST /v1/secrets}. */
    record SecretTexts(SortedMap<String, String> opened, List<String> foreign, List<String> sealed) {}

    /**
     * Of a Pacemaker command. The script that agents call reads the fields without a parser, so all of them
     * are always sent, and in this order.
     */
    record ToolOutput(int exit, String out, String error, String reads, String writes, String content) {}
}
