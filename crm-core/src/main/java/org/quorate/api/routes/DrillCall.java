package org.quorate.api.routes;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.quorate.api.callers.Call;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.control.ClusterSnapshot;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.codec.RehearsalReplies.DrillPlan;
import org.quorate.decision.rehearsal.DrillForecast;
import org.quorate.decision.rehearsal.Fate;
import org.quorate.history.ActionWords;
import org.quorate.membership.NodeName;
import org.quorate.model.FencingProof;
import org.quorate.model.Problem;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.state.Command;
import org.quorate.state.DrillFault;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.Witnesses;
import org.quorate.status.ResourceLine.Place;

/** Plans a drill, and begins it. It refuses one that a service would not come back from. */
record DrillCall(ClusterControl control, InstantSource clock, CommandSubmitter submitting) {

    Reply answer(Call call) throws InterruptedException {
        var body = call.body("v", "key", "client", "mishap", "target", "index");
        var fault = body.field("mishap").word(DrillFault.class);
        var snapshot = ClusterSnapshot.of(control);
        var state = snapshot.state();
        refuseIfUnready(snapshot);
        var resource = fault == DrillFault.SERVICE
                ? Optional.of(victim(snapshot, body.text("target")))
                : Optional.<ResourceId>empty();
        var node = resource.map(id -> servingNode(snapshot, id))
                .orElseGet(() -> snapshot.knownNode(body.text("target")));
        var status = Optional.ofNullable(state.nodes().get(node)).filter(NodeStatus::isMember)
                .orElseThrow(() -> refusal("node " + node + " is not online"));
        var survival = OutlookCalls.survival(control, state, clock.instant());
        var forecast = resource
                .map(id -> DrillForecast.ofService(survival, id, node)
                        .orElseThrow(() -> refusal(id + " has no monitor, so the cluster would not notice")))
                .orElseGet(() -> DrillForecast.ofNode(survival, fault, node));
        refuseIfHarmful(snapshot, forecast, fault, node);
        if (fault == DrillFault.DAEMON) {
            // A daemon that returns late costs as much as a silence.
            refuseIfHarmful(snapshot, DrillForecast.ofNode(survival, DrillFault.SILENCE, node), fault, node);
        }
        var drill = new Command.Drill(Call.key(body), fault, node, status.life(),
                resource.map(ResourceId::value).orElse(""),
                Duration.ofSeconds(forecast.silence().toSeconds() + 1), clock.instant());
        if (body.has("index")) {
            if (body.whole("index") != state.position().relevant()) {
                throw refusal("the cluster has changed since the plan was made; try again");
            }
            submitting.submit(call.caller(), drill);
            if (fault == DrillFault.FENCE) {
                submitting.submit(call.caller(), new Command.SetAttributes(UUID.randomUUID().toString(), node,
                        new TreeMap<>(Map.of("terminate", "true")), clock.instant()));
            }
        }
        Map<ResourceId, Duration> late = fault == DrillFault.DAEMON
                ? forecast.ifLate(survival, node)
                : Map.of();
        var services = forecast.fates().stream()
                .map(fate -> OutlookCalls.sent(fate,
                        Optional.of(forecast.outages().getOrDefault(fate.service(), Duration.ZERO)),
                        Optional.ofNullable(late.get(fate.service()))))
                .toList();
        return Reply.ok(new DrillPlan(state.position().relevant(), node.value(), ActionWords.of(drill),
                drill.resource(), forecast.isFenced() || fault == DrillFault.FENCE, services));
    }

    private static CallRefusal refusal(String why) {
        return new CallRefusal(Reply.CONFLICT, "no drill", why);
    }

    private static void refuseIfUnready(ClusterSnapshot snapshot) {
        if (!snapshot.isSettled()) {
            throw refusal("the cluster is busy, or has no quorum; see crm status");
        }
    }

    private void refuseIfHarmful(ClusterSnapshot snapshot, DrillForecast forecast, DrillFault fault,
            NodeName node) {
        var down = forecast.fates().stream().filter(Fate::isDown)
                .map(fate -> new Problem("no drill", fate.service() + " would not come back: " + fate.why()))
                .toList();
        if (!down.isEmpty()) {
            throw new CallRefusal(Reply.CONFLICT, down);
        }
        if (fault == DrillFault.FENCE && snapshot.state().configuration().primitives().stream()
                .noneMatch(FencingProof::isGivenBy) && !Witnesses.canFence(snapshot.state(), node)) {
            throw refusal("no fence device is configured that could reset " + node);
        }
        if ((fault == DrillFault.FENCE || forecast.isFenced()) && node.equals(snapshot.view().node())) {
            throw refusal(node + " may be fenced, and then could not report; use another node");
        }
    }

    /** Of a group, the last member: the others are usually what it needs. */
    private static ResourceId victim(ClusterSnapshot snapshot, String name) {
        return snapshot.primitives(snapshot.known(name)).reversed().stream()
                .filter(snapshot::isActiveAnywhere).filter(snapshot::isManaged).findFirst()
                .orElseThrow(() -> refusal(name + " does not run, or is not managed"));
    }

    /** Of a clone the promoted instance, or else the one beside most services, such as its address. */
    private static NodeName servingNode(ClusterSnapshot snapshot, ResourceId id) {
        return new NodeName(Collections.max(snapshot.running(id),
                Comparator.comparing((Place place) -> place.role() == Role.PROMOTED)
                        .thenComparingLong(place -> servicesOn(snapshot, new NodeName(place.node()))))
                .node());
    }

    private static long servicesOn(ClusterSnapshot snapshot, NodeName node) {
        return snapshot.state().configuration().primitives().stream()
                .filter(one -> !one.isFenceDevice() && snapshot.isActive(one.id(), node)).count();
    }
}
