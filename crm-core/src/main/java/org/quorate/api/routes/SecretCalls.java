package org.quorate.api.routes;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.agent.Vault;
import org.quorate.api.callers.Audit;
import org.quorate.api.callers.Call;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.codec.ChangeReplies.SecretState;
import org.quorate.codec.ChangeReplies.SecretTexts;
import org.quorate.codec.ChangeReplies.SecretValue;
import org.quorate.codec.JsonAt;
import org.quorate.decision.situation.Rewriting;
import org.quorate.membership.NodeName;
import org.quorate.model.Resource;
import org.quorate.model.Secrets;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.Sealable;
import org.quorate.model.text.EnumWords;
import org.quorate.model.text.Printable;
import org.quorate.model.text.Suggestion;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus.Kind;

/** The calls that seal, unseal and show the values of resources and alerts. */
final class SecretCalls {

    /** How long to wait for the nodes to confirm that they have applied a change. */
    private static final Duration ARRIVAL = Duration.ofSeconds(5);
    private static final Duration LOOK = Duration.ofMillis(50);

    private final ClusterControl control;
    private final InstantSource clock;
    private final EditCalls edits;
    private final Vault vault;

    SecretCalls(ClusterControl control, InstantSource clock, EditCalls edits) {
        this.control = control;
        this.clock = clock;
        this.edits = edits;
        vault = control.vault();
    }

    /** The operations on a secret. */
    enum Doing {
        SET, STASH, UNSTASH, DELETE, SHOW, CHECK
    }

    /** What a call has done to the configuration. */
    private record Change(boolean isDuplicate, boolean isUnnecessary, Optional<Long> version) {

        static final Change NONE = new Change(false, false, Optional.empty());
        static final Change DUPLICATE = new Change(true, false, Optional.empty());
        static final Change UNNECESSARY = new Change(false, true, Optional.empty());
    }

    Reply secret(Call call) throws InterruptedException {
        var body = call.body("v", "key", "client", "resource", "parameter", "do", "value", "wait");
        var asked = body.field("do").word(Doing.class);
        var arrival = Call.wait(body, "wait", ARRIVAL);
        if (asked == Doing.SHOW || asked == Doing.CHECK) {
            var parameter = parameter(control.state(), body);
            if (asked == Doing.SHOW) {
                Audit.record(control, call, "a secret is shown: " + parameter.path());
                return shown(parameter);
            }
            check(parameter);
            return reply(call, Change.NONE, arrival);
        }
        var key = Call.key(body);
        var origin = call.origin(control.view().node(), body);
        for (int attempt = 1; attempt <= EditCalls.ATTEMPTS; attempt++) {
            var state = control.state();
            if (state.keys().holds(key)) {
                return reply(call, Change.DUPLICATE, arrival);
            }
            var parameter = parameter(state, body);
            var doing = asked == Doing.SET && isInClear(parameter, body.text("value")) ? Doing.STASH : asked;
            var changed = changed(parameter, doing, body);
            if (changed.equals(parameter.rewritten(same -> same))) {
                return reply(call, Change.UNNECESSARY, arrival);
            }
            var change = new EditCalls.Change(call.caller(), key, List.of(changed), origin,
                    "resource secret " + body.text("resource") + " " + EnumWords.word(doing)
                            + " " + parameter.name());
            var effect = doing == Doing.STASH || doing == Doing.UNSTASH
                    ? edits.rewrite(state.cib(), change,
                            after -> Rewriting.of(state, after, clock.instant()))
                    : edits.commit(state.cib(), change);
            if (effect == EditCalls.Effect.TAKEN) {
                return reply(call, new Change(false, false, Optional.of(state.cib().version() + 1)), arrival);
            }
        }
        throw new CallRefusal(Reply.CONFLICT, "configuration", "it keeps changing; try again");
    }

    /** Opens, checks or seals values apart from any resource, for a backup and its restoring. */
    Reply values(Call call) {
        var body = call.body("v", "key", "client", "open", "check", "seal");
        var opened = new TreeMap<String, String>();
        body.list("open", JsonAt::text)
                .forEach(sealed -> vault.open(sealed).ifPresent(value -> opened.put(sealed, value)));
        if (!opened.isEmpty()) {
            Audit.record(control, call, "secrets are shown: " + opened.size() + " sealed values");
        }
        return Reply.ok(new SecretTexts(
                opened, body.list("check", JsonAt::text).stream()
                        .filter(sealed -> vault.open(sealed).isEmpty()).toList(),
                body.list("seal", value -> vault.seal(value.text()))));
    }

    private static Sealable parameter(ClusterState state, JsonAt body) {
        var id = body.text("resource");
        var ids = state.configuration().resources().stream().map(each -> each.id().value()).toList();
        return Sealable.in(state.configuration(), id, body.text("parameter"))
                .orElseThrow(() -> ids.contains(id)
                        ? new CallRefusal(Reply.CONFLICT, "resource " + id,
                                "it has no agent; parameters are those of its members")
                        : new CallRefusal(Reply.NOT_FOUND, "resource " + id,
                                "there is no resource '" + id + "'" + Suggestion.hint(id, ids)));
    }

    private ConfigurationEdit changed(Sealable parameter, Doing doing, JsonAt body) {
        if (doing == Doing.SET) {
            var value = body.text("value");
            var now = parameter.values();
            boolean isSo = !now.isEmpty()
                    && now.stream().allMatch(each -> vault.open(each).equals(Optional.of(value)));
            return isSo
                    ? parameter.rewritten(same -> same)
                    : parameter.set(sealed(parameter, value))
                            .orElseThrow(() -> new CallRefusal(Reply.CONFLICT, parameter.path(),
                                    "has " + now.size() + " values, and set replaces exactly one; write it "
                                            + "into the alert first, with any text"));
        }
        isSet(parameter);
        return switch (doing) {
            case STASH -> parameter
                    .rewritten(value -> Secrets.isSealed(value) ? value : sealed(parameter, value));
            case UNSTASH -> parameter
                    .rewritten(value -> Secrets.isSealed(value) ? opened(parameter, value) : value);
            case DELETE -> parameter.removed();
            case SET, SHOW, CHECK -> parameter.rewritten(same -> same);
        };
    }

    /** Whether the configuration has this value in clear, so that setting it only seals it. */
    private static boolean isInClear(Sealable parameter, String value) {
        return !parameter.values().isEmpty() && parameter.values().stream().allMatch(value::equals);
    }

    private static void isSet(Sealable parameter) {
        if (parameter.values().isEmpty()) {
            throw new CallRefusal(Reply.NOT_FOUND, parameter.path(), "is not set");
        }
    }

    private String sealed(Sealable parameter, String value) {
        var fault = !Secrets.isForAgentAlone(parameter.name())
                ? "the cluster reads it itself, so it cannot be a secret"
                : value.isEmpty()
                        ? "a secret cannot be empty"
                        : Secrets.isSealed(value)
                                ? "'" + Secrets.SEALED + "' is the prefix of sealed values; give the "
                                        + "value itself"
                                : unfit(parameter, value);
        if (!fault.isEmpty()) {
            throw new CallRefusal(Reply.INVALID, parameter.path(), fault);
        }
        return vault.seal(value);
    }

    /** Checks the clear value. The usual checks see only the sealed one. */
    private static String unfit(Sealable parameter, String value) {
        if (!Printable.isText(value)) {
            return "the value has a control character; only tabs and line feeds may be in values";
        }
        boolean isOfFenceDevice = parameter instanceof Sealable.OfResource(var own)
                && own.resource() instanceof Resource.Primitive primitive && primitive.isFenceDevice();
        return isOfFenceDevice && value.strip().contains("\n")
                ? "has more than one line, and a fence agent reads one line per parameter"
                : "";
    }

    private String opened(Sealable parameter, String sealed) {
        return vault.open(sealed).orElseThrow(() -> new CallRefusal(Reply.CONFLICT, parameter.path(),
                "was sealed in another cluster, or changed since; set it again"));
    }

    private Reply shown(Sealable parameter) {
        isSet(parameter);
        var value = parameter.values().getFirst();
        return Reply.ok(Secrets.isSealed(value)
                ? new SecretValue(opened(parameter, value), false)
                : new SecretValue(value, true));
    }

    private void check(Sealable parameter) {
        isSet(parameter);
        for (var value : parameter.values()) {
            if (!Secrets.isSealed(value)) {
                throw new CallRefusal(Reply.CONFLICT, parameter.path(),
                        "is not a secret: it is stored in the configuration as plain text; stash it");
            }
            opened(parameter, value);
        }
    }

    /** Waits for the members to apply the change, up to the limit, and lists those that have. */
    private Reply reply(Call call, Change change, Duration limit) throws InterruptedException {
        long index = control.state().position().index();
        call.await(part -> {
            Thread.sleep(part.compareTo(LOOK) < 0 ? part : LOOK);
            return members().stream().allMatch(node -> control.hasApplied(node, index));
        }, limit);
        var have = members().stream().filter(node -> control.hasApplied(node, index)).toList();
        var lack = control.state().resourceNodes().stream().filter(node -> !have.contains(node)).toList();
        return Reply.ok(new SecretState(change.isDuplicate(), change.isUnnecessary(), change.version(),
                have.stream().map(NodeName::value).toList(), lack.stream().map(NodeName::value).toList(),
                control.unsafe()));
    }

    private List<NodeName> members() {
        return control.state().nodes().entrySet().stream()
                .filter(node -> node.getValue().isMember()
                        && node.getValue().traits().kind() == Kind.NODE)
                .map(Map.Entry::getKey).toList();
    }
}
