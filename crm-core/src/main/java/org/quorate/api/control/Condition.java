package org.quorate.api.control;

import java.util.List;
import org.quorate.codec.CodecException;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Suggestion;

/** A cluster condition that a caller can wait for. */
public sealed interface Condition {

    List<String> WORDS = List.of("settled", "idle", "quorate", "member", "gone", "running", "stopped");

    /** No action is running or pending. */
    record Settled() implements Condition {}

    /** This node holds its lease. */
    record Quorate() implements Condition {}

    /** The node is a member. */
    record Member(NodeName node) implements Condition {}

    /** The node left, or is lost or fenced. */
    record Gone(NodeName node) implements Condition {}

    /** Each primitive of the resource is active somewhere. */
    record Running(ResourceId resource) implements Condition {}

    /** No primitive of the resource runs anywhere. */
    record Stopped(ResourceId resource) implements Condition {}

    /**
     * Parses a condition such as {@code settled} or {@code member:n1}. Throws {@code CallRefusal} for unknown
     * names.
     */
    static Condition of(String text, ClusterSnapshot snapshot) {
        int colon = text.indexOf(':');
        var name = colon < 0 ? "" : text.substring(colon + 1);
        var word = colon < 0 ? text : text.substring(0, colon);
        return switch (word) {
            case "settled", "idle" -> new Settled();
            case "quorate" -> new Quorate();
            case "member" -> new Member(node(name));
            case "gone" -> new Gone(snapshot.knownNode(name));
            case "running" -> new Running(snapshot.known(name));
            case "stopped" -> new Stopped(snapshot.known(name));
            default -> throw new CodecException("'" + word + "' cannot be waited for"
                    + Suggestion.hint(word, WORDS), "until");
        };
    }

    /** Accepts any valid name, because a caller may wait for a node that has never joined. */
    private static NodeName node(String name) {
        if (!NodeName.isValid(name)) {
            throw new CodecException("'" + name + "' is not the name of a node", "until");
        }
        return new NodeName(name);
    }

    default boolean holds(ClusterSnapshot snapshot) {
        return switch (this) {
            case Settled() -> snapshot.isSettled();
            case Quorate() -> snapshot.view().quorum().isQuorate();
            case Member(var node) -> isMember(snapshot, node);
            case Gone(var node) -> !isMember(snapshot, node);
            case Running(var id) -> snapshot.primitives(id).stream().allMatch(snapshot::isActiveAnywhere);
            case Stopped(var id) ->
                snapshot.primitives(id).stream().allMatch(one -> snapshot.running(one).isEmpty());
        };
    }

    private static boolean isMember(ClusterSnapshot snapshot, NodeName node) {
        var status = snapshot.state().nodes().get(node);
        return status != null && status.isMember();
    }

    /** Describes the unmet part of the condition. */
    default String missing() {
        return switch (this) {
            case Settled() -> "the cluster still has pending actions";
            case Quorate() -> "this node is not quorate";
            case Member(var node) -> node + " is not a member";
            case Gone(var node) -> node + " is still a member";
            case Running(var id) -> id + " does not run";
            case Stopped(var id) -> id + " still runs";
        };
    }
}
