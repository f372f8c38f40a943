package org.quorate.api.routes;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.Objection;
import org.quorate.agent.WitnessProbe;
import org.quorate.agent.WitnessSettings;
import org.quorate.api.callers.Call;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.codec.ClusterReplies.WitnessRemoved;
import org.quorate.codec.ClusterReplies.WitnessShown;
import org.quorate.codec.ClusterReplies.WitnessedNode;
import org.quorate.codec.JsonAt;
import org.quorate.decision.fencing.PeerFencing;
import org.quorate.decision.fencing.WitnessUse;
import org.quorate.membership.NodeName;
import org.quorate.model.NvSet;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.model.WitnessAgents;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.Durations;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.state.ownership.Pairs;
import org.quorate.state.ownership.Witnesses;

/** Adds, shows and removes the witness. */
record WitnessCalls(ClusterControl control, InstantSource clock, EditCalls edits) {

    private static final ResourceId ID = new ResourceId("witness");
    /** How long the nodes may take to submit or to withdraw. */
    private static final Duration SETTLING = Duration.ofSeconds(15);

    Reply show() {
        var state = control.state();
        var now = clock.instant();
        var witness = WitnessAgents.in(state.configuration()).stream().findFirst();
        var nodes = state.resourceNodes().stream().filter(_ -> witness.isPresent())
                .map(node -> line(state, node, now)).toList();
        return Reply.ok(new WitnessShown(witness.map(one -> one.id().value()),
                witness.map(one -> WitnessSettings.place(FenceDevice.of(one))), nodes,
                control.view().quorum().isQuorate()));
    }

    private static WitnessedNode line(ClusterState state, NodeName node, Instant now) {
        var standing = Witnesses.standing(state, node);
        var trouble = Witnesses.obstacle(state, node)
                .orElseGet(() -> WitnessUse.troubles(state, now).getOrDefault(node, ""));
        var fencedAfter = standing.terms()
                .map(terms -> Pairs.peer(state, node)
                        .map(peer -> PeerFencing.silenceNeeded(state, peer, node, now))
                        .orElse(terms.patience()).plus(terms.afterPill()));
        return new WitnessedNode(node.value(), isMember(state, node), standing.hasSubmitted(), trouble,
                fencedAfter,
                standing.terms().map(terms -> Durations.longer(terms.patience(), terms.timeout())));
    }

    /** It can be repeated, after an interruption or with other credentials. */
    Reply add(Call call) throws InterruptedException {
        var body = call.body("v", "key", "client", "parameters", "force");
        new Watch(control).until(call, () -> !isForming(control.state()), SETTLING);
        var state = control.state();
        if (state.keys().holds(Call.key(body))) {
            return show();
        }
        var present = WitnessAgents.in(state.configuration()).stream().findFirst();
        var id = present.map(Primitive::id).orElse(ID);
        var parameters = new TreeMap<>(body.texts("parameters"));
        var device = new FenceDevice(id.value(), WitnessAgents.OWN.type(), parameters);
        refuseIfUnready(state, device, present);
        parameters.computeIfPresent("secret", (_, secret) -> control.vault().seal(secret));
        var witness = new Primitive(id, WitnessAgents.OWN, List.of(NvSet.of(parameters)), List.of(),
                List.of());
        var edit = new ConfigurationEdit.PutResource(witness);
        edits.check(state.cib(), List.of(edit));
        var boots = new TreeMap<String, String>();
        state.resourceNodes()
                .forEach(node -> boots.put(node.value(), status(state, node).traits().boot().id()));
        new WitnessProbe(UUID.randomUUID().toString(), WitnessProbe.Step.INSPECT,
                FenceDevice.of(witness), boots, body.flag("force", false))
                .takeAll((node, probe) -> ask(state, node, probe)).ifPresent(why -> {
                    throw refusal(why);
                });
        commit(call, body, edit, "cluster witness add " + WitnessSettings.place(device));
        new Watch(control).until(call, () -> WitnessUse.troubles(control.state(), clock.instant()).isEmpty(),
                SETTLING);
        return show();
    }

    /** Whether a new cluster is about to turn on the rules of a pair, which it does unasked. */
    private boolean isForming(ClusterState state) {
        return Pairs.areDue(state, control.votersAtSetUp());
    }

    Reply remove(Call call) throws InterruptedException {
        var body = call.body("v", "key", "client");
        var ids = WitnessAgents.in(control.state().configuration()).stream().map(Primitive::id).toList();
        if (!ids.isEmpty()) {
            commit(call, body, new ConfigurationEdit.Delete(ids), "cluster witness remove");
        }
        new Watch(control).until(call,
                () -> submitted().stream().noneMatch(node -> isMember(control.state(), node)), SETTLING);
        return Reply.ok(
                new WitnessRemoved(ids.isEmpty(), submitted()));
    }

    private List<NodeName> submitted() {
        var state = control.state();
        return state.nodes().keySet().stream().filter(node -> Witnesses.standing(state, node).hasSubmitted()
                && status(state, node).presence() != Presence.FENCED).toList();
    }

    private void refuseIfUnready(ClusterState state, FenceDevice device, Optional<Primitive> present) {
        var configuration = state.configuration();
        var why = new ArrayList<>(WitnessSettings.problem(device).stream().toList());
        present.map(old -> WitnessSettings.place(FenceDevice.of(old)))
                .filter(place -> !place.equals(WitnessSettings.place(device)))
                .ifPresent(place -> why
                        .add("the cluster has the witness " + place + "; first: crm cluster witness remove"));
        if (present.isEmpty()
                && configuration.resources().stream().anyMatch(other -> other.id().equals(ID))) {
            why.add("a resource has the name " + ID + " already; rename that");
        }
        if (!control.view().quorum().isQuorate() || state.resourceNodes().size() < 2) {
            why.add("the cluster needs quorum and two nodes for that; see crm status");
        }
        for (var node : state.resourceNodes()) {
            (isMember(state, node)
                    ? Witnesses.obstacle(state, node)
                    : Optional.of(node + " must be online to try the witness")).ifPresent(why::add);
        }
        if (!OptionCatalog.isOn(configuration, "fencing-enabled")) {
            why.add("a witness fences, so first: crm configure property fencing-enabled=true");
        }
        if (Pairs.areTwoDataNodes(state.voters().or(control.votersAtSetUp(), clock.instant()))
                && (!Pairs.isPair(state) || Pairs.isForbidden(configuration))) {
            why.add("neither node may go on alone, so first: crm configure property " + Pairs.OPTION
                    + "=true");
        }
        if (!why.isEmpty()) {
            throw refusal(why.getFirst());
        }
    }

    private Optional<String> ask(ClusterState state, NodeName node, WitnessProbe probe) {
        return control.inquire(status(state, node).life(), List.of(probe.call())).toCompletableFuture().join()
                .map(objections -> objections.stream().map(Objection::why).findFirst())
                .orElse(Optional.of("the node did not answer"));
    }

    private void commit(Call call, JsonAt body, ConfigurationEdit edit, String message)
            throws InterruptedException {
        var change = new EditCalls.Change(call.caller(), Call.key(body), List.of(edit),
                call.origin(control.view().node(), body),
                message);
        for (int attempt = 1; edits.commit(control.state().cib(),
                change) != EditCalls.Effect.TAKEN; attempt++) {
            if (attempt == EditCalls.ATTEMPTS) {
                throw refusal("the configuration keeps changing; try again");
            }
        }
    }

    private static NodeStatus status(ClusterState state, NodeName node) {
        return Objects.requireNonNull(state.nodes().get(node));
    }

    private static boolean isMember(ClusterState state, NodeName node) {
        return state.nodes().containsKey(node) && status(state, node).isMember();
    }

    private static CallRefusal refusal(String why) {
        return new CallRefusal(Reply.CONFLICT, "witness", why);
    }
}
