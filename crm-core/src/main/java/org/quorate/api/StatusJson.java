package org.quorate.api;

import static org.quorate.codec.Json.list;
import static org.quorate.codec.Json.object;
import static org.quorate.codec.Json.texts;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.quorate.codec.Json;
import org.quorate.codec.VotersJson;
import org.quorate.history.ActionWords;
import org.quorate.membership.Leadership;
import org.quorate.membership.NodeName;
import org.quorate.model.Durations;
import org.quorate.model.EnumWords;
import org.quorate.model.OptionCatalog;
import org.quorate.model.QuorumLoss;
import org.quorate.state.Action;
import org.quorate.state.NodeStatus;
import org.quorate.state.Owners;
import org.quorate.state.Pairs;
import org.quorate.state.Progress.Ending;
import org.quorate.state.Work;
import org.quorate.transition.Readiness;

/** Everything that {@code crm status} shows, in one object. */
final class StatusJson {

    private static final long LOG_WAIT_SHOWN_S = 2;

    private final ClusterSnapshot snapshot;
    private final ClusterView control;
    private final ResourceStatusLines resources;

    private StatusJson(ClusterSnapshot snapshot, ClusterView control) {
        this.snapshot = snapshot;
        this.control = control;
        resources = new ResourceStatusLines(snapshot, control);
    }

    static Json.Fields of(ClusterView control, Instant now) {
        return new StatusJson(ClusterSnapshot.of(control), control).status(now);
    }

    private Json.Fields status(Instant now) {
        var state = snapshot.state();
        var view = snapshot.view();
        var status = Reply.fields().put("revision", view.revision()).put("index", state.position().index())
                .put("at", now.toString()).put("cluster", clusterName()).put("node", view.node().value())
                .put("version", view.version()).put("logFile", view.logFile().toString());
        switch (view.leadership()) {
            case Leadership.Leads _ -> status.put("dc", view.node().value());
            case Leadership.Follows(var leader, _) -> status.put("dc", leader.value());
            case Leadership.NoLeader _,Leadership.Elected _ -> {
                // No DC is known; the field is absent.
            }
        }
        return status.put("quorum", quorum()).put("configurationVersion", state.cib().version())
                .put("settled", snapshot.isSettled() && !isLogWaiting()).put("transition", transition())
                .putUnlessEmpty("pending", list(snapshot.open(), this::pending))
                .putUnlessEmpty("maintenance",
                        Json.of(OptionCatalog.isOn(state.configuration(), "maintenance-mode")))
                .put("graces", state.hasGraces()).putUnlessEmpty("unsafe", texts(unsafe()))
                .putUnlessEmpty("notes", texts(notes()))
                .put("nodes", list(snapshot.nodes().entrySet(), node -> node(node.getKey(), node.getValue())))
                .put("resources", resources.all()).putUnlessEmpty("fencing", list(state.fencings(),
                        fencing -> object().put("target", fencing.target().value()).put("how", fencing.how())
                                .put("ending", EnumWords.word(fencing.ending()))
                                .put("at", fencing.at().toString())
                                .done()));
    }

    private String clusterName() {
        return snapshot.state().configuration().property("cluster-name").orElse(snapshot.view().cluster());
    }

    private Json quorum() {
        var quorum = snapshot.view().quorum();
        var fields = object().put("quorate", quorum.isQuorate());
        snapshot.alone().ifPresent(alone -> fields.put("lastKnown", alone.since().toString()));
        return fields.put("leaseRemaining", Durations.text(quorum.leaseRemaining()))
                .put("voters", list(quorum.voters(), this::voter))
                .putUnlessEmpty("pair", Json.of(Pairs.isPair(snapshot.state())))
                .putUnlessEmpty("settling", Json.of(!snapshot.state().voters().haveSettled()))
                .putUnlessEmpty("awaited", list(snapshot.state().voters().awaited(), VotersJson::json))
                .done();
    }

    private Json voter(NodeName voter) {
        var heard = snapshot.view().heard();
        var fields = object().put("node", voter.value())
                .putUnlessEmpty("self", Json.of(voter.equals(snapshot.view().node())));
        var ago = heard.heard().get(voter);
        if (ago != null) {
            fields.put("heardAgo", Durations.text(ago));
        }
        var hears = heard.hears().get(voter);
        if (hears != null) {
            fields.put("hears", texts(hears));
        }
        return fields.done();
    }

    private Json transition() {
        var progress = snapshot.state().progress();
        var transition = progress.transition();
        long done = transition.actions().stream().filter(action -> progress.hasSucceeded(action.id()))
                .count();
        long ended = transition.actions().stream().filter(progress::hasEnded).count();
        return object().put("id", transition.id()).put("basedOn", transition.basedOn())
                .put("total", transition.actions().size()).put("done", done).put("failed", ended - done)
                .put("toCome", snapshot.decision().actionsToCome()).done();
    }

    private Json pending(Action action) {
        boolean running = action.after().stream()
                .allMatch(before -> snapshot.state().progress().ending(before)
                        .orElse(Ending.ABANDONED) == Ending.SUCCEEDED);
        var fields = object().put("action", action.id().toString()).put("does",
                ActionWords.verb(action.work()));
        switch (action.work()) {
            case Work.Run run -> fields.put("resource", run.resource().value());
            case Work.Cancel cancel -> fields.put("resource", cancel.resource().value());
            case Work.Fence fence -> fields.put("target", fence.target().value());
        }
        return fields.put("node", Readiness.runsOn(action.work()).value()).put("running", running)
                .put("why", control.words(action.reason())).done();
    }

    private Json node(NodeName name, List<NodeStatus> known) {
        var fields = object().put("node", name.value());
        if (known.isEmpty()) {
            fields.put("kind", "node").put("presence", "never");
        } else {
            var status = known.getFirst();
            fields.put("kind", EnumWords.word(status.traits().kind()))
                    .put("presence", EnumWords.word(status.presence()))
                    .put("since", status.since().toString())
                    .put("incarnation", status.incarnation().value())
                    .put("isolation", EnumWords.word(Owners.isolationOf(snapshot.state(), status)));
        }
        return fields
                .put("standby",
                        snapshot.nodeIs(name, "standby") || snapshot.decision().isStandbyByFailure(name))
                .put("maintenance", snapshot.nodeIs(name, "maintenance"))
                .putUnlessEmpty("attributes", texts(snapshot.attributes(name)))
                .putUnlessEmpty("transient", texts(snapshot.transientAttributes(name)))
                .putUnlessEmpty("self", Json.of(name.equals(snapshot.view().node())))
                .putUnlessEmpty("lastKnown",
                        Json.of(snapshot.alone().isPresent() && !name.equals(snapshot.view().node())))
                .putUnlessEmpty("silent", Json.of(isSilent(name))).done();
    }

    /** Whether this node is without quorum and does not hear the named node. */
    private boolean isSilent(NodeName name) {
        var heard = snapshot.view().heard().heard().get(name);
        return snapshot.alone().isPresent() && !name.equals(snapshot.view().node()) && (heard == null || heard
                .compareTo(Owners.timings(snapshot.state().configuration()).failureDetection()) > 0);
    }

    private List<String> notes() {
        var notes = new ArrayList<String>();
        snapshot.decision().notes().forEach(note -> notes.add(control.words(note)));
        notes.addAll(control.notes());
        notes.addAll(GraceNotes.of(snapshot.state()));
        notes.addAll(PairNotes.of(snapshot));
        if (isLogWaiting()) {
            notes.add("results or changes have waited " + snapshot.view().heard().logWaited().toSeconds()
                    + " s for the log, so this status may be out of date; check the disks of the voters");
        }
        return notes;
    }

    /** Without quorum the wait needs no note of its own. */
    private boolean isLogWaiting() {
        return snapshot.view().quorum().isQuorate()
                && snapshot.view().heard().logWaited().toSeconds() >= LOG_WAIT_SHOWN_S;
    }

    /** Settings that void the cluster's safety guarantees. */
    private List<String> unsafe() {
        var unsafe = new ArrayList<>(control.unsafe());
        var configuration = snapshot.state().configuration();
        if (!OptionCatalog.isOn(configuration, "fencing-enabled")) {
            unsafe.add("fencing-enabled=false: a node that does not answer is considered dead without proof");
        }
        if (QuorumLoss.of(configuration) == QuorumLoss.IGNORE) {
            unsafe.add("no-quorum-policy=ignore: a partition without quorum keeps running resources");
        }
        if (OptionCatalog.isOn(configuration, "enable-acl")) {
            unsafe.add("enable-acl=true protects nothing: any user who may call the daemon may change "
                    + "everything");
        }
        return unsafe;
    }
}
