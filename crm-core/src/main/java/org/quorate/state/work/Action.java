package org.quorate.state.work;

import java.util.List;
import java.util.TreeMap;
import org.quorate.agent.Urgency;

/**
 * One vertex of a transition graph.
 *
 * @param after the actions of this transition that must have succeeded before; in ascending order
 */
public record Action(ActionId id, Work work, List<ActionId> after, Reason reason) {

    /** The urgency is a fact of the reason, which nodes of every version store unchanged. */
    private static final String URGENCY = "urgency";

    public Action {
        after = List.copyOf(after);
    }

    /** Its rank among the actions that are ready on its node. */
    public Urgency urgency() {
        return switch (reason.facts().getOrDefault(URGENCY, "")) {
            case "RECOVERY" -> Urgency.RECOVERY;
            case "BACKGROUND" -> Urgency.BACKGROUND;
            default -> Urgency.USUAL;
        };
    }

    /** The same action with that urgency. */
    public Action with(Urgency urgency) {
        if (urgency == urgency()) {
            return this;
        }
        var facts = new TreeMap<>(reason.facts());
        facts.remove(URGENCY);
        if (urgency != Urgency.USUAL) {
            facts.put(URGENCY, urgency.name());
        }
        return new Action(id, work, after, new Reason(reason.kind(), facts));
    }
}
