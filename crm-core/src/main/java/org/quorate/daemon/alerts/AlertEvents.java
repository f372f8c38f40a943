package org.quorate.daemon.alerts;

import java.util.Map;
import java.util.stream.Stream;
import org.quorate.agent.ExitCode;
import org.quorate.history.ActionWords;
import org.quorate.history.EntryEvents;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.Secrets;
import org.quorate.model.text.EnumWords;
import org.quorate.state.Activity;
import org.quorate.state.Attributes;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;
import org.quorate.state.work.Work;

/**
 * Turns an agreed command into alerts, as variables without the prefix {@code CRM_alert_}. Every node
 * reports node and fencing events. Each reports only its own resources and attributes.
 */
record AlertEvents(NodeName self, ClusterState before, ClusterState after) {

    Stream<Map<String, String>> of(Command command) {
        return switch (command) {
            case Command.NodeJoined joined -> node(joined.node(), "member");
            case Command.NodeLost lost -> node(lost.node(), "lost");
            case Command.NodeLeft left -> node(left.node(), "lost");
            case Command.ActionResults(var results, _) -> results.stream().flatMap(this::of);
            case Command.ActionResult result when EntryEvents.isEndedBy(result, before, after) ->
                before.progress().transition().action(result.action()).stream()
                        .flatMap(action -> ended(action.work(), result.result()));
            case Command.MonitorChanged changed when changed.node().equals(self) ->
                resource(changed.resource(),
                        changed.operation(), changed.result(),
                        before.resource(changed.resource()).on(self).activity()
                                .equals(new Activity.Active(Role.PROMOTED))
                                        ? ExitCode.PROMOTED
                                        : ExitCode.OK);
            case Command.SetAttributes set when set.node().equals(self) ->
                Attributes.newest(set.values()).entrySet()
                        .stream()
                        .map(one -> Map.of("kind", "attribute", "node", self.value(), "attribute_name",
                                one.getKey(), "attribute_value",
                                Secrets.masked(one.getValue(), Map.of(one.getKey(), one.getValue()))));
            default -> Stream.empty();
        };
    }

    private static Stream<Map<String, String>> node(NodeName node, String state) {
        return Stream.of(Map.of("kind", "node", "node", node.value(), "nodeid", node.value(), "desc", state));
    }

    /** A probe that finds the resource stopped causes no alert. */
    private Stream<Map<String, String>> ended(Work work, OpRecord result) {
        return switch (work) {
            case Work.Fence fence ->
                Stream.of(Map.of("kind", "fencing", "node", fence.target().value(), "task",
                        EnumWords.word(fence.kind()), "rc", Integer.toString(result.exit()), "desc",
                        ActionWords.line(fence) + ": " + EntryEvents.result(result)));
            case Work.Run run when run.node().equals(self)
                    && !(run.isProbe() && ExitCode.of(result.exit()) == ExitCode.NOT_RUNNING) ->
                resource(run.resource(), run.key(), result, run.expected());
            case Work.Run _,Work.Cancel _ -> Stream.empty();
        };
    }

    private Stream<Map<String, String>> resource(ResourceId id, String key, OpRecord result,
            ExitCode expected) {
        int cut = key.lastIndexOf('_');
        var status = switch (result.status()) {
            case DONE, PAUSED -> "0";
            case TIMED_OUT -> "2";
            case COULD_NOT_RUN -> "4";
            case NOT_INSTALLED -> "7";
        };
        return Stream.of(Map.of("kind", "resource", "node", self.value(), "rsc", id.value(), "task",
                key.substring(0, Math.max(0, cut)), "interval", key.substring(cut + 1), "rc",
                Integer.toString(result.exit()),
                "target_rc", Integer.toString(expected.number()), "status", status, "exec_time",
                Long.toString(result.took().toMillis()), "desc",
                result.exit() == 0 ? "ok" : EntryEvents.result(result)));
    }
}
