package org.quorate.state.apply;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.membership.NodeName;
import org.quorate.model.Claim;
import org.quorate.model.ResourceId;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.PossibleOwner;

/** What holds in every state that entries can bring about. With assertions on, {@link Apply} checks it. */
final class StateInvariants {

    private StateInvariants() {}

    /** What an entry has broken. A test may begin with a state that no log could have, and is not blamed. */
    static List<String> brokenBetween(ClusterState before, ClusterState after) {
        boolean hasSameSetting = before.nodes().equals(after.nodes())
                && before.cib().version() == after.cib().version();
        var broken = new ArrayList<String>();
        after.resources().forEach((id, status) -> {
            if (!hasSameSetting || !status.equals(before.resource(id))) {
                var now = broken(after, id);
                if (!now.isEmpty() && broken(before, id).isEmpty()) {
                    broken.add(id + ": " + now + " in " + status);
                }
            }
        });
        if (after.position().level() < before.position().level()
                || after.position().relevant() < before.position().relevant()) {
            broken.add("the position has fallen from " + before.position() + " to " + after.position());
        }
        return broken;
    }

    private static List<String> broken(ClusterState state, ResourceId id) {
        var status = state.resource(id);
        var owners = status.owners();
        var holds = new LinkedHashMap<String, Boolean>();
        holds.put("an incarnation is an owner once",
                owners.stream().map(owner -> List.of(owner.node(), owner.incarnation())).distinct()
                        .count() == owners.size());
        holds.put("an owner is lost exactly if its incarnation is no member", owners.stream()
                .allMatch(owner -> owner.isLost() != (isMember(state, owner.node())
                        && state.incarnation(owner.node()).equals(owner.incarnation()))));
        holds.put("the others wait at least as long as an owner's terms say",
                owners.stream().allMatch(StateInvariants::isWaitedFor));
        holds.put("only members have a history",
                status.nodes().keySet().stream().allMatch(node -> isMember(state, node)));
        holds.put("a node on which it runs is an owner",
                state.configuration().primitive(id).isEmpty()
                        || Claim.of(state.configuration(), id) != Claim.START
                        || status.nodes().keySet().stream()
                                .filter(node -> status.on(node).activity() instanceof Activity.Active)
                                .allMatch(node -> owners.stream()
                                        .anyMatch(owner -> owner.is(node, state.incarnation(node)))));
        return holds.entrySet().stream().filter(rule -> !rule.getValue()).map(Map.Entry::getKey).toList();
    }

    private static boolean isMember(ClusterState state, NodeName node) {
        return Optional.ofNullable(state.nodes().get(node)).filter(NodeStatus::isMember).isPresent();
    }

    private static boolean isWaitedFor(PossibleOwner owner) {
        return owner.terms().newest().stream()
                .allMatch(terms -> owner.takeoverWait().orLonger(terms.takeoverWait())
                        .equals(owner.takeoverWait())
                        && owner.terms().grace().compareTo(terms.grace()) >= 0);
    }
}
