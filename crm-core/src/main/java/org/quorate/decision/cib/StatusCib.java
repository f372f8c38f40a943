package org.quorate.decision.cib;

import java.util.Set;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.quorate.cib.Cib;
import org.quorate.cib.Element;
import org.quorate.membership.NodeName;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.state.OpRecord;

/**
 * The one writer of a CIB's status section. {@link PlanCib} tells it what is decided, and the commands of
 * Pacemaker what was recorded.
 */
public final class StatusCib {

    /** Whether a node is in this partition. An unclean one is not, but is expected. */
    public enum Presence {
        ONLINE, UNCLEAN, OFFLINE
    }

    /**
     * One entry of a history.
     *
     * @param key such as {@code monitor_10000}
     * @param status the execution status; see {@link #number}
     */
    public record Entry(String key, int exit, int expected, int status) {

        /** The exit codes for invalid arguments, not installed and not running. */
        private static final Set<Integer> FOUND_NOTHING = Set.of(2, 5, 7);

        /**
         * This failed probe of a resource that may still run. A result that Pacemaker's rules read as "not
         * running" becomes a plain error.
         */
        public Entry withoutRulingOut() {
            return new Entry(key, FOUND_NOTHING.contains(exit) ? 1 : exit, expected,
                    status == number(OpRecord.Status.NOT_INSTALLED) ? 0 : status);
        }
    }

    private static final String NO_TRANSITION = "00000000-0000-0000-0000-000000000000";
    private static final Pattern NOT_IN_ID = Pattern.compile("[^A-Za-z0-9_.-]");

    private StatusCib() {}

    public static Element node(String id, NodeName name, Presence presence) {
        boolean isOnline = presence == Presence.ONLINE;
        return Element.of("node_state", "id", id, "uname", name.value(), Cib.ORIGIN, Cib.DAEMON, "in_ccm",
                Boolean.toString(isOnline), "crmd", isOnline ? "online" : "offline", "join",
                isOnline ? "member" : "down", "expected", presence == Presence.OFFLINE ? "down" : "member");
    }

    /** Adds the transient attributes and the histories of the resources to a {@link #node}. */
    public static Element with(Element node, Map<String, String> attributes, List<Element> histories) {
        var set = "status-" + node.id();
        var pairs = new ArrayList<Element>();
        attributes.forEach((name, value) -> pairs.add(Element.of("nvpair", "id",
                NOT_IN_ID.matcher(set + "-" + name).replaceAll("."), "name", name, "value", value)));
        return node.withChildren(List.of(
                Element.of("transient_attributes", "id", node.id())
                        .withChild(Element.of("instance_attributes", "id", set).withChildren(pairs)),
                Element.of("lrm", "id", node.id())
                        .withChild(Element.of("lrm_resources").withChildren(histories))));
    }

    public static Element history(Resource.Primitive primitive, List<Element> operations) {
        var agent = primitive.agent();
        var element = Element.of("lrm_resource", "id", primitive.id().value(), "class", agent.standard(),
                "type", agent.type());
        return (agent.provider().isEmpty() ? element : element.with("provider", agent.provider()))
                .withChildren(operations);
    }

    /** An operation with its result.
     *
     * @param call the place in its history, from 1
     * @param action as {@code NUMBER:TRANSITION}
     */
    public static Element operation(String id, ResourceId resource, int call, String action, Entry entry) {
        var cut = entry.key().lastIndexOf('_');
        return Element.of("lrm_rsc_op", "id", id, "operation_key", resource + "_" + entry.key(), "operation",
                entry.key().substring(0, cut), "transition-key",
                action + ":" + entry.expected() + ":" + NO_TRANSITION, "call-id", Integer.toString(call),
                "rc-code", Integer.toString(entry.exit()), "op-status", Integer.toString(entry.status()),
                "interval", entry.key().substring(cut + 1));
    }

    /** Pacemaker's number of an execution status. */
    public static int number(OpRecord.Status status) {
        return switch (status) {
            case DONE, PAUSED -> 0;
            case TIMED_OUT -> 2;
            case COULD_NOT_RUN -> 4;
            case NOT_INSTALLED -> 7;
        };
    }
}
