package org.quorate.api.status;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.access.Acls;
import org.quorate.api.control.ClusterSnapshot;
import org.quorate.api.control.ClusterView;
import org.quorate.api.control.NoQuorumView;
import org.quorate.api.http.Reply;
import org.quorate.decision.fencing.DeviceTrust;
import org.quorate.decision.fencing.UnprovenDevices;
import org.quorate.decision.fencing.VirtualWatchdogs;
import org.quorate.decision.plan.UnrankedReplicas;
import org.quorate.history.ActionWords;
import org.quorate.membership.NodeName;
import org.quorate.model.Danger;
import org.quorate.model.ResourceId;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.options.QuorumLoss;
import org.quorate.notice.NoticeNotes;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.FeatureLevel;
import org.quorate.state.ownership.Owners;
import org.quorate.state.ownership.Pairs;
import org.quorate.state.ownership.Stopgaps;
import org.quorate.state.work.Action;
import org.quorate.state.work.Work;
import org.quorate.status.Caveat;
import org.quorate.status.ClusterStatus;
import org.quorate.status.Look;
import org.quorate.status.NodeLine;
import org.quorate.status.QuorumStatus;
import org.quorate.status.TransitionStatus;

/** Makes the status from the agreed state, this node's view and the decision. */
public final class StatusMaking {

    private final ClusterSnapshot snapshot;
    private final ClusterView control;
    private final ResourceStatusLines resources;
    private final boolean hasRestarted;

    private StatusMaking(ClusterSnapshot snapshot, ClusterView control) {
        this.snapshot = snapshot;
        this.control = control;
        resources = new ResourceStatusLines(snapshot, control);
        hasRestarted = control.hasJustRestarted() && !snapshot.view().quorum().isQuorate();
    }

    public static Reply reply(ClusterView control, Instant now) {
        return Reply.ok(of(control, now));
    }

    public static ClusterStatus of(ClusterView control, Instant now) {
        return new StatusMaking(ClusterSnapshot.of(control), control).status(now);
    }

    private ClusterStatus status(Instant now) {
        var state = snapshot.state();
        var view = snapshot.view();
        var source = new ClusterStatus.Source(clusterName(), view.node().value(), view.version(),
                view.logFile().toString(), now, view.revision(), state.position().index(),
                state.cib().version());
        var dangers = dangers();
        var remarks = new ClusterStatus.Remarks(OptionCatalog.isOn(state.configuration(), "maintenance-mode"),
                Stream.concat(unsafe().stream(), dangers.stream().map(Danger::text)).toList(), notes(),
                DeviceTrust.refutations(state, snapshot.at()),
                dangers.stream().map(danger -> danger.resource().value()).distinct().toList(), caveats());
        return new ClusterStatus(source, quorum(), transition(), remarks,
                snapshot.nodes().entrySet().stream().map(node -> node(node.getKey(), node.getValue()))
                        .toList(),
                resources.all(), state.fencings(), snapshot.touch());
    }

    private String clusterName() {
        return snapshot.state().configuration().property("cluster-name").orElse(snapshot.view().cluster());
    }

    private QuorumStatus quorum() {
        var view = snapshot.view();
        var voters = snapshot.state().voters();
        boolean hasSpareReplica = control.replicas().stream()
                .anyMatch(node -> !voters.allow(node) && voters.awaited(node).isEmpty());
        return new QuorumStatus(view.quorum().isQuorate(), view.dc().map(NodeName::value),
                snapshot.alone().map(NoQuorumView::since), view.quorum().leaseRemaining(),
                view.quorum().voters().stream().map(this::vote).toList(), Pairs.isPair(snapshot.state()),
                !voters.haveSettled() || hasSpareReplica, List.copyOf(voters.awaited()));
    }

    private QuorumStatus.Vote vote(NodeName voter) {
        var heard = snapshot.view().heard();
        return new QuorumStatus.Vote(voter.value(), voter.equals(snapshot.view().node()),
                Optional.ofNullable(heard.heard().get(voter)), Optional.ofNullable(heard.hears().get(voter))
                        .map(nodes -> nodes.stream().map(NodeName::value).toList()));
    }

    private TransitionStatus transition() {
        var progress = snapshot.state().progress();
        var transition = progress.transition();
        long done = transition.actions().stream().filter(action -> progress.hasSucceeded(action.id()))
                .count();
        long ended = transition.actions().stream().filter(progress::hasEnded).count();
        boolean isSettled = snapshot.isSettled() && logTrouble().isEmpty() && !snapshot.touch().isCritical();
        return new TransitionStatus(isSettled, transition.id(), transition.basedOn(),
                transition.actions().size(), done, ended - done, snapshot.decision().actionsToCome(),
                snapshot.open().stream().map(this::pending).toList());
    }

    private TransitionStatus.Pending pending(Action action) {
        var work = action.work();
        return new TransitionStatus.Pending(action.id().toString(), ActionWords.verb(work),
                work.subject().map(ResourceId::value).orElse(""),
                work instanceof Work.Fence fence ? fence.target().value() : "",
                work.runsOn().value(),
                action.after().stream().allMatch(snapshot.state().progress()::hasSucceeded),
                control.words(action.reason()));
    }

    private NodeLine node(NodeName name, List<NodeStatus> known) {
        var life = known.stream().findFirst().map(status -> new NodeLine.Life(status.presence(),
                Optional.of(status.since()), status.incarnation().value(),
                Optional.of(Owners.isolationOf(snapshot.state(), status)), status.traits().version()));
        return new NodeLine(name.value(),
                known.isEmpty() ? NodeStatus.Kind.NODE : known.getFirst().traits().kind(),
                life, snapshot.nodeIs(name, "standby") || snapshot.decision().isStandbyByFailure(name),
                snapshot.nodeIs(name, "maintenance"), snapshot.attributes(name),
                snapshot.transientAttributes(name), contact(name));
    }

    private NodeLine.Contact contact(NodeName name) {
        if (name.equals(snapshot.view().node())) {
            return NodeLine.Contact.SELF;
        }
        if (snapshot.alone().isEmpty()) {
            return snapshot.touch().silences(name.value())
                    ? NodeLine.Contact.SILENT
                    : NodeLine.Contact.AGREED;
        }
        var heard = snapshot.view().heard().heard().get(name);
        return heard == null
                || heard.compareTo(Owners.timings(snapshot.state().configuration()).failureDetection()) > 0
                        ? NodeLine.Contact.SILENT
                        : NodeLine.Contact.HEARD;
    }

    private List<Caveat> caveats() {
        var caveats = new ArrayList<Caveat>();
        if (hasRestarted) {
            caveats.add(Caveat.RESTARTED);
        }
        snapshot.view().heard().logFault().ifPresent(_ -> caveats.add(Caveat.LOG_UNWRITABLE));
        awaitedUpgrade().ifPresent(_ -> caveats.add(Caveat.AWAITS_UPGRADE));
        return caveats;
    }

    private Optional<String> awaitedUpgrade() {
        var awaited = FeatureLevel.awaited(snapshot.state()).stream().map(NodeName::value).toList();
        return awaited.isEmpty() || FeatureLevel.allowsActions(snapshot.state())
                ? Optional.empty()
                : Optional.of(Caveat.AWAITS_UPGRADE.text() + ": start this version on "
                        + String.join(", ", awaited) + ", or give a node up with: crm cluster remove");
    }

    private List<String> notes() {
        var notes = new ArrayList<String>();
        snapshot.decision().notes().forEach(note -> notes.add(control.words(note)));
        notes.addAll(control.notes());
        if (hasRestarted) {
            notes.add(Caveat.RESTARTED.text());
        }
        awaitedUpgrade().ifPresent(notes::add);
        notes.addAll(GraceNotes.of(snapshot.state()));
        notes.addAll(PairNotes.of(snapshot));
        notes.addAll(DeviceTrust.notes(snapshot.state(), snapshot.at()));
        notes.addAll(NoticeNotes.of(snapshot.state()));
        logTrouble().ifPresent(notes::add);
        return notes;
    }

    /** Without quorum a wait for the log needs no note of its own. */
    private Optional<String> logTrouble() {
        var heard = snapshot.view().heard();
        if (heard.logFault().isPresent()) {
            return Optional.of(Caveat.LOG_UNWRITABLE.text() + ", so this status may be out of date: "
                    + heard.logFault().get() + ". It keeps its resources, unless the others go on without it "
                    + "for 2 minutes, and recovers by itself once that is mended");
        }
        long waitedS = heard.logWaited().toSeconds();
        return snapshot.view().quorum().isQuorate() && waitedS >= Look.LOG_WAIT.toSeconds()
                ? Optional.of("results or changes have waited " + waitedS + " s for the log, so this status "
                        + "may be out of date")
                : Optional.empty();
    }

    private List<Danger> dangers() {
        return Stream.concat(VirtualWatchdogs.unsafe(snapshot.state(), snapshot.at()).stream(),
                UnrankedReplicas.in(snapshot.state(), snapshot.at()).stream()).toList();
    }

    /** Settings that void the cluster's safety guarantees. */
    private List<String> unsafe() {
        var unsafe = new ArrayList<>(control.unsafe());
        var configuration = snapshot.state().configuration();
        if (!OptionCatalog.isOn(configuration, "fencing-enabled")) {
            unsafe.add("fencing-enabled=false: no takeover has proof that a silent node has stopped");
        } else {
            unsafe.addAll(UnprovenDevices.unguarded(snapshot.state(), snapshot.at()));
        }
        if (Stopgaps.isUnfenced(snapshot.state())) {
            unsafe.add(
                    "no-quorum-policy=ignore: if the link between the nodes is cut, both run the services");
        } else if (QuorumLoss.of(configuration) == QuorumLoss.IGNORE) {
            unsafe.add("no-quorum-policy=ignore: a partition without quorum keeps running resources");
        }
        unsafe.addAll(NoticeNotes.faults(snapshot.state()));
        if (Acls.areWanted(configuration) && !Acls.areEnforced(snapshot.state())) {
            unsafe.add("enable-acl=true protects nothing yet: any user who may call the daemon may change "
                    + "everything, until: crm access enforce");
        }
        return unsafe;
    }
}
