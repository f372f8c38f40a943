package org.quorate.policy.cluster;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.model.Score;
import org.quorate.state.work.Reason;

/** The score of a resource on one node, with the reasons for it. */
public final class Weight {

    /** Whether the resource is probed on the node (resource-discovery). */
    public enum Discovery {
        ALWAYS, NEVER, EXCLUSIVE
    }

    /** A linked list of parts, the newest first. Copies of a weight share the older parts. */
    private record Note(@Nullable Note before, Part part) {}

    /** One contribution to the score, with its reason. */
    public record Part(Reason reason, Score score) {}

    private final Node node;
    private Score score;
    private Discovery discovery = Discovery.ALWAYS;
    private int count;
    private @Nullable Note notes;

    public Weight(Node node, Score score) {
        this.node = node;
        this.score = score;
    }

    /** An independent copy. */
    public Weight copy() {
        var copy = new Weight(node, score);
        copy.discovery = discovery;
        copy.count = count;
        copy.notes = notes;
        return copy;
    }

    public Node node() {
        return node;
    }

    public Score score() {
        return score;
    }

    public void add(Score more, Reason reason) {
        score = score.plus(more);
        note(reason, more);
    }

    public void set(Score changed, Reason reason) {
        score = changed;
        note(reason, changed);
    }

    /** Sets the score. It records the difference, or the new score if either is infinite. */
    public void become(Score changed, Reason reason) {
        if (changed.equals(score)) {
            return;
        }
        var isInfinite = changed.isInfinite() || changed.isMinusInfinite() || score.isInfinite()
                || score.isMinusInfinite();
        note(reason, isInfinite ? changed : new Score(changed.value() - score.value()));
        score = changed;
    }

    private void note(Reason reason, Score part) {
        notes = new Note(notes, new Part(reason, part));
    }

    /** The parts of the score, the oldest first. */
    public List<Part> parts() {
        var parts = new ArrayList<Part>();
        for (var note = notes; note != null; note = note.before) {
            parts.add(note.part);
        }
        return parts.reversed();
    }

    public Discovery discovery() {
        return discovery;
    }

    public void discover(Discovery changed) {
        discovery = changed;
    }

    /** How many instances of a clone are assigned there. */
    public int count() {
        return count;
    }

    public void count(int changed) {
        count = changed;
    }
}
