package org.quorate.api.routes;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.access.Acls;
import org.quorate.api.callers.Call;
import org.quorate.api.callers.Caller;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.hazards.PairChecks;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.api.routes.EditValidation.Risks;
import org.quorate.api.status.PairNotes;
import org.quorate.codec.ChangeReplies.Committed;
import org.quorate.codec.ChangeReplies.EditAccepted;
import org.quorate.codec.ChangeReplies.Verified;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.JsonAt;
import org.quorate.codec.Redaction;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.Limits;
import org.quorate.model.Problem;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdits;
import org.quorate.model.edit.EditResult;
import org.quorate.model.text.Printable;
import org.quorate.state.Access;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange.Origin;
import org.quorate.state.Outcome;
import org.quorate.state.SameParameters;
import org.quorate.state.VersionedConfiguration;
import org.quorate.state.ownership.Owners;
import org.quorate.state.ownership.Stopgaps;
import org.quorate.state.ownership.TermsChanges;

/** The calls that change or validate the configuration. */
final class EditCalls {

    /** How often a change is retried because another one came first. */
    static final int ATTEMPTS = 5;

    /** How long another node may take to apply a change. */
    private static final Duration CATCH_UP = Duration.ofSeconds(1);

    private static final long ANY_VERSION = -1;
    private static final long POLL_MS = 20;

    private final ClusterControl control;
    private final InstantSource clock;
    private final CommandSubmitter submitting;
    private final EditValidation examination;

    EditCalls(ClusterControl control, InstantSource clock, CommandSubmitter submitting) {
        this.control = control;
        this.clock = clock;
        this.submitting = submitting;
        examination = new EditValidation(control);
    }

    Reply edit(Call call) throws InterruptedException {
        var body = call.body("v", "key", "baseVersion", "message", "client", "edits", "force");
        var key = Call.key(body);
        var asked = ConfigurationJson.edits(body.field("edits"));
        var origin = call.origin(control.view().node(), body);
        long base = body.whole("baseVersion", ANY_VERSION);
        for (int attempt = 1;; attempt++) {
            if (control.state().keys().holds(key)) {
                return duplicate(control.state().cib().version());
            }
            var cib = control.state().cib();
            var edits = PairChecks.of(control).confirming(cib.current(), asked);
            // The command carries the validated version, so that exactly what was validated is committed.
            var command = new Command.EditConfiguration(key, clock.instant(), origin,
                    Printable
                            .text(Limits.shortened(new Redaction(_ -> false).of(body.text("message", "")),
                                    Limits.MESSAGE)),
                    cib.version(), edits);
            var judged = examine(cib, base, edits, risks(body));
            switch (said(call.caller(), cib, command)) {
                case Outcome.Accepted(var index) -> {
                    return accepted(cib, index, judged.warnings());
                }
                case Outcome.Duplicate() -> {
                    return duplicate(cib.version() + 1);
                }
                case Outcome.Refused(var problems) -> {
                    if (base != ANY_VERSION || attempt == ATTEMPTS || !hasMovedOn(cib.version())) {
                        throw new CallRefusal(Reply.CONFLICT, problems);
                    }
                }
            }
        }
    }

    private static Reply duplicate(long version) {
        return Reply.ok(new EditAccepted(version, Committed.BEFORE, List.of(), List.of()));
    }

    /** Turning ACLs on confirms them. */
    private Outcome said(Caller caller, VersionedConfiguration cib, Command.EditConfiguration edit)
            throws InterruptedException {
        if (!Acls.areWanted(cib.current()) && !cib.access().isAclConfirmed()
                && ConfigurationEdits.apply(cib.current(),
                        edit.edits()) instanceof EditResult.Edited(var after)
                && Acls.areWanted(after)) {
            submitting.submit(caller, new Command.ChangeAccess(UUID.randomUUID().toString(),
                    new Access.ConfirmAcl(), edit.at()));
        }
        return submitting.said(caller, edit);
    }

    private Reply accepted(VersionedConfiguration before, long index, List<Problem> found)
            throws InterruptedException {
        var pair = PairChecks.of(control);
        var after = control.state().configuration();
        var warnings = new ArrayList<>(withUnconfirmed(found, index));
        var narrowed = pair.narrowed(before.current(), after);
        for (var node : narrowed.isEmpty() ? Set.<NodeName>of() : Stopgaps.dataNodes(control.state())) {
            if (!hasApplied(node, index)) {
                warnings.add(
                        new Problem("node " + node, "has not applied this change, and until then may start "
                                + PairNotes.names(narrowed) + " without a majority"));
            }
        }
        return Reply.ok(new EditAccepted(before.version() + 1, Committed.at(index), warnings,
                pair.notes(before.current(), after)));
    }

    /** A node reports what it has applied with its heartbeats, which end no wait for a change. */
    private boolean hasApplied(NodeName node, long index) throws InterruptedException {
        var limit = Owners.timings(control.state().configuration()).failureDetection().plus(CATCH_UP);
        for (long left = limit.toMillis(); left > 0 && !control.hasApplied(node, index); left -= POLL_MS) {
            Thread.sleep(POLL_MS);
        }
        return control.hasApplied(node, index);
    }

    private List<Problem> withUnconfirmed(List<Problem> warnings, long index) {
        return Stream.concat(warnings.stream(), TermsChanges.awaited(control.state(), index).stream()
                .map(node -> new Problem("node " + node,
                        "has not confirmed this change, and may still stop its "
                                + "resources as before if it loses the cluster; see crm status there")))
                .toList();
    }

    /** Edits that the daemon generates itself, with their origin and commit message. */
    record Change(Caller caller, String key, List<ConfigurationEdit> edits, Origin origin, String message) {

        Change {
            edits = List.copyOf(edits);
        }
    }

    /**
     * Commits edits against exactly this version. If another change came first, the caller must compute them
     * again.
     */
    Effect commit(VersionedConfiguration cib, Change change) throws InterruptedException {
        return rewrite(cib, change, _ -> List.of());
    }

    /** Commits edits that only change how parameters are written. {@code same} lists them. */
    Effect rewrite(VersionedConfiguration cib, Change change,
            Function<Configuration, List<SameParameters>> same) throws InterruptedException {
        var edits = PairChecks.of(control).confirming(cib.current(), change.edits());
        check(cib, edits);
        var after = ConfigurationEdits.apply(cib.current(), edits) instanceof EditResult.Edited(var it)
                ? it
                : cib.current();
        var command = new Command.EditConfiguration(change.key(), clock.instant(), change.origin(),
                change.message(), cib.version(), edits, same.apply(after));
        if (said(change.caller(), cib, command) instanceof Outcome.Refused(var problems)) {
            if (hasMovedOn(cib.version())) {
                return Effect.NOT_TAKEN;
            }
            throw new CallRefusal(Reply.CONFLICT, problems);
        }
        return Effect.TAKEN;
    }

    /** Throws the refusal that a commit of these edits would get. */
    void check(VersionedConfiguration cib, List<ConfigurationEdit> edits) {
        examine(cib, cib.version(), edits, Risks.REFUSED);
    }

    /** Whether the edits were committed. */
    enum Effect {
        TAKEN, NOT_TAKEN
    }

    private boolean hasMovedOn(long version) {
        return control.state().cib().version() != version;
    }

    private Verified examine(VersionedConfiguration cib, long base,
            List<ConfigurationEdit> edits, Risks risks) {
        if (base != ANY_VERSION && base != cib.version()) {
            throw new CallRefusal(Reply.CONFLICT, "configuration", "the edits were made for version " + base
                    + " of the configuration, but the current version is " + cib.version());
        }
        var judged = judge(cib.current(), edits, after -> examination.of(cib.current(), after, risks));
        if (!judged.problems().isEmpty()) {
            throw new CallRefusal(Reply.INVALID, judged.problems());
        }
        return judged;
    }

    private static Verified judge(Configuration before, List<ConfigurationEdit> edits,
            Function<Configuration, Verified> examine) {
        return switch (ConfigurationEdits.apply(before, edits)) {
            case EditResult.Impossible(var problems) -> new Verified(problems, List.of());
            case EditResult.Edited(var after) -> examine.apply(after);
        };
    }

    private static Risks risks(JsonAt body) {
        return body.flag("force", false) ? Risks.TAKEN : Risks.REFUSED;
    }

    Reply verify(Call call) {
        var body = call.body("v", "edits", "configuration", "force", "everywhere");
        if (body.flag("everywhere", false) && (body.has("edits") || body.has("configuration"))) {
            // The agents would get the caller's parameters, as root.
            call.caller().require(Access.Right.ADMIN);
        }
        var current = control.state().configuration();
        Verified judged;
        if (body.has("configuration")) {
            judged = verified(body, Configuration.EMPTY,
                    ConfigurationJson.configuration(body.field("configuration")),
                    risks(body));
        } else if (body.has("edits")) {
            judged = judge(current,
                    PairChecks.of(control).confirming(current, ConfigurationJson.edits(body.field("edits"))),
                    after -> verified(body, current, after, risks(body)));
        } else {
            judged = verified(body, Configuration.EMPTY, current, Risks.TAKEN);
        }
        return Reply.ok(judged);
    }

    /** No agent is run for a configuration that is invalid by itself. */
    private Verified verified(JsonAt body, Configuration before, Configuration after,
            Risks risks) {
        var judged = examination.of(before, after, risks);
        return body.flag("everywhere", false) && !control.isRestricted() && judged.problems().isEmpty()
                ? NodeAgentValidation.of(control, before, after, judged, clock.instant())
                : judged;
    }
}
