package org.quorate.codec;

import static org.quorate.codec.Json.list;
import static org.quorate.codec.Json.object;
import static org.quorate.codec.Json.texts;

import java.time.Instant;
import org.quorate.history.EntryNotes;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.text.EnumWords;
import org.quorate.state.Command;
import org.quorate.state.DrillFault;
import org.quorate.state.Failures;
import org.quorate.state.SameParameters;
import org.quorate.state.Warrant;
import org.quorate.state.ownership.FeatureLevel;

/**
 * Encodes commands for the log. Equal commands have equal bytes. Unknown top-level fields are ignored, and
 * stay in the log. An unknown command is refused, so that no node misreads an entry. The feature level
 * prevents it from being written too early.
 */
public final class CommandCodec {

    private CommandCodec() {}

    public static byte[] encode(Command command) {
        return json(command).bytes();
    }

    /** The command with notes for the history, in fields that {@link #decode} does not read. */
    public static byte[] encode(Command command, EntryNotes notes) {
        return object().putAll(json(command)).putAll(EntryNotesJson.json(notes)).done().bytes();
    }

    public static EntryNotes notes(JsonAt in) {
        return EntryNotesJson.notes(in);
    }

    /** Throws {@link CodecException} where the bytes are damaged or name an unknown command. */
    public static Command decode(byte[] bytes) {
        return command(JsonAt.root(Json.read(bytes)));
    }

    private static Json.Obj json(Command command) {
        return switch (command) {
            case Command.Asked asked -> asked(asked);
            case Command.NodeJoined(var node, var incarnation, var life, var traits, var at) ->
                ofLife("node-joined", node, incarnation, at).put("life", life)
                        .put("traits", NodeStatusJson.json(traits)).done();
            case Command.NodeLost(var node, var incarnation, var why, var at) ->
                ofLife("node-lost", node, incarnation, at).put("why", why).done();
            case Command.NodeRestarting(var node, var incarnation, var window, var at) ->
                ofLife("node-restarting", node, incarnation, at).put("window", Values.nanos(window)).done();
            case Command.NodeLeaving(var node, var incarnation, var at) ->
                ofLife("node-leaving", node, incarnation, at).done();
            case Command.NodeLeft(var node, var incarnation, var at) ->
                ofLife("node-left", node, incarnation, at).done();
            case Command.RaiseLevel(var level, var at) ->
                fields("raise-level", at).put("level", level).done();
            case Command.TurnOnGraces(var at) -> fields("turn-on-graces", at).done();
            case Command.TermsTaken(var node, var incarnation, var basedOn, var unguarded, var at) ->
                ofLife("terms-taken", node, incarnation, at).put("basedOn", basedOn)
                        .putUnlessEmpty("unguarded", texts(unguarded)).done();
            case Command.SilenceNoted(var node, var since, var silence, var at) -> fields("silence-noted", at)
                    .put("node", node.value()).put("since", since)
                    .put("silence", Values.nanos(OwnerJson.stored(silence)))
                    .done();
            case Command.AllowanceAsked(var node, var incarnation, var length, var at) ->
                ofLife("allowance-asked", node, incarnation, at).put("length", Values.nanos(length)).done();
            case Command.StallsReported(var node, var stall, var needs, var at) ->
                fields("stalls-reported", at).put("node", node.value()).put("stall", Values.nanos(stall))
                        .put("needs", Values.nanos(needs)).done();
            case Command.CalmReported(var node, var incarnation, var fits, var at) ->
                ofLife("calm-reported", node, incarnation, at).put("fits", Values.nanos(fits)).done();
            case Command.FreezeAnnounced(var node, var incarnation, var grace, var at) ->
                ofLife("freeze-announced", node, incarnation, at).put("grace", Values.nanos(grace)).done();
            case Command.WitnessReported(var node, var incarnation, var standing, var at) ->
                ofLife("witness-reported", node, incarnation, at).putAll(WitnessJson.json(standing)).done();
            case Command.PlugSeen(var plug, var at) ->
                fields("plug-seen", at).putAll(EvidenceJson.json(plug)).done();
            case Command.AdoptTransition(var transition, var at) -> fields("adopt-transition", at)
                    .put("transition", TransitionJson.json(transition)).done();
            case Command.ActionResult result -> json(result);
            case Command.ActionResults(var results, var at) ->
                fields("action-results", at).put("results", list(results, CommandCodec::json)).done();
            case Command.MonitorChanged changed -> json(changed);
            case Command.VoterAdmitted(var base, var voter, var number, var at) ->
                fields("voter-admitted", at).put("baseVersion", base).put("node", voter.value())
                        .put("number", number).done();
            case Command.Inquiry(var id, var life, var calls, var at) -> fields("inquiry", at).put("id", id)
                    .put("life", life).put("calls", list(calls, InquiryJson::json)).done();
            case Command.InquiryAnswered(var id, var objections, var at) -> fields("inquiry-answered", at)
                    .put("id", id).put("objections", list(objections, InquiryJson::json)).done();
            case Command.FormPair(var atSetUp, var at) ->
                fields("form-pair", at).put("atSetUp", list(atSetUp, VotersJson::json)).done();
            case Command.WentAlone went -> fields("went-alone", went.at()).put("node", went.node().value())
                    .put("warrant", EnumWords.word(went.warrant())).put("how", went.how())
                    .put("epoch", Long.toString(went.epoch())).put("baseVersion", went.baseVersion())
                    .put("atSetUp", list(went.atSetUp(), VotersJson::json)).done();
            case Command.VotersSettled(var version, var at) ->
                fields("voters-settled", at).put("version", version).done();
        };
    }

    private static Json.Obj json(Command.MonitorChanged changed) {
        return ofLife("monitor-changed", changed.node(), changed.incarnation(), changed.at())
                .put("resource", changed.resource().value()).put("operation", changed.operation())
                .put("sequence", changed.sequence()).put("result", ResourceStatusJson.json(changed.result()))
                .done();
    }

    private static Json.Fields ofLife(String kind, NodeName node, Incarnation incarnation, Instant at) {
        return fields(kind, at).put("node", node.value()).put("incarnation", incarnation.value());
    }

    private static Json.Obj asked(Command.Asked command) {
        return switch (command) {
            case Command.EditConfiguration edit ->
                fields("edit-configuration", edit.at()).put("key", edit.key())
                        .put("origin", StateCodec.json(edit.origin()))
                        .putUnlessEmpty("message", edit.message()).put("baseVersion", edit.baseVersion())
                        .put("edits", ConfigurationJson.editsJson(edit.edits()))
                        .putUnlessEmpty("same", list(edit.same(), CommandCodec::json)).done();
            case Command.SetAttributes(var key, var node, var life, var values, var delay, var at) -> {
                var fields = fields("set-attributes", at).put("key", key).put("node", node.value());
                if (!life.equals(Command.WHATEVER)) {
                    fields.put("incarnation", life.value()).put("delay", Values.nanos(delay));
                }
                yield fields.put("values", texts(values)).done();
            }
            case Command.Forget(var key, var what, var resources, var nodes, var at) -> fields("forget", at)
                    .put("key", key).put("what", EnumWords.word(what))
                    .putUnlessEmpty("resources", texts(resources)).putUnlessEmpty("nodes", texts(nodes))
                    .done();
            case Command.MoveResource(var key, var resource, var to, var until, var at) ->
                fields("move-resource", at).put("key", key).put("resource", resource.value())
                        .put("to", to.value()).put("until", until.toString()).done();
            case Command.SetLinks(var key, var atSetUp, var changed, var at) ->
                fields("set-links", at).put("key", key).put("atSetUp", list(atSetUp, VotersJson::json))
                        .put("changed", list(changed, VotersJson::json)).done();
            case Command.ChangeAccess(var key, var change, var at) ->
                fields("change-access", at).put("key", key).putAll(AccessJson.json(change)).done();
            case Command.Drill drill -> fields("drill", drill.at()).put("key", drill.key())
                    .put("mishap", EnumWords.word(drill.fault()))
                    .put("node", drill.node().value()).put("life", drill.life())
                    .put("resource", drill.resource())
                    .put("length", Values.nanos(drill.length())).done();
            case Command.RestartResource(var key, var resource, var at) -> fields("restart-resource", at)
                    .put("key", key).put("resource", resource.value()).done();
            case Command.SetFailcount set -> fields("set-failcount", set.at()).put("key", set.key())
                    .put("resource", set.resource().value()).put("node", set.node().value())
                    .put("operation", set.operation()).put("count", set.count()).done();
            case Command.ClearRequests(var key, var resource, var at) -> fields("clear-requests", at)
                    .put("key", key).put("resource", resource.value()).done();
            case Command.ConfirmDead(var key, var node, var life, var origin, var at) ->
                fields("confirm-dead", at).put("key", key).put("node", node.value())
                        .put("incarnation", life.value()).put("origin", StateCodec.json(origin)).done();
            case Command.ChangeVoters(var key, var at, var origin, var base, var atSetUp, var change) ->
                fields("change-voters", at).put("key", key).put("origin", StateCodec.json(origin))
                        .put("baseVersion", base).put("atSetUp", list(atSetUp, VotersJson::json))
                        .put("change", VotersJson.json(change)).done();
        };
    }

    private static Json.Obj json(Command.ActionResult result) {
        return fields("action-result", result.at()).put("action", result.action().toString())
                .put("node", result.node().value()).put("incarnation", result.incarnation().value())
                .put("result", ResourceStatusJson.json(result.result())).done();
    }

    private static Command.ActionResult result(JsonAt in) {
        return new Command.ActionResult(Values.actionId(in.field("action")), Values.node(in, "node"),
                Values.incarnation(in, "incarnation"), ResourceStatusJson.opRecord(in.field("result")),
                in.field("at").instant());
    }

    private static Json json(SameParameters same) {
        return object().put("resource", same.resource().value()).put("before", same.before())
                .put("after", same.after()).done();
    }

    private static SameParameters same(JsonAt in) {
        return new SameParameters(Values.resource(in, "resource"), in.text("before"), in.text("after"));
    }

    private static Json.Fields fields(String kind, Instant at) {
        return object().put("do", kind).put("at", at.toString());
    }

    public static Command command(JsonAt in) {
        var at = in.field("at").instant();
        return switch (in.text("do")) {
            case "node-joined" -> new Command.NodeJoined(Values.node(in, "node"),
                    Values.incarnation(in, "incarnation"), in.text("life"),
                    NodeStatusJson.traits(in.field("traits")), at);
            case "node-lost" -> new Command.NodeLost(Values.node(in, "node"),
                    Values.incarnation(in, "incarnation"), in.text("why"), at);
            case "node-restarting" -> new Command.NodeRestarting(Values.node(in, "node"),
                    Values.incarnation(in, "incarnation"), Values.nanos(in, "window"), at);
            case "node-leaving" ->
                new Command.NodeLeaving(Values.node(in, "node"), Values.incarnation(in, "incarnation"), at);
            case "node-left" ->
                new Command.NodeLeft(Values.node(in, "node"), Values.incarnation(in, "incarnation"), at);
            case "raise-level" -> new Command.RaiseLevel(level(in), at);
            case "turn-on-graces" -> new Command.TurnOnGraces(at);
            case "terms-taken" -> new Command.TermsTaken(Values.node(in, "node"),
                    Values.incarnation(in, "incarnation"), in.whole("basedOn"),
                    in.list("unguarded", Values::resource), at);
            case "silence-noted" -> new Command.SilenceNoted(Values.node(in, "node"), in.whole("since"),
                    OwnerJson.silence(in), at);
            case "allowance-asked" -> new Command.AllowanceAsked(Values.node(in, "node"),
                    Values.incarnation(in, "incarnation"), Values.nanos(in, "length"), at);
            case "stalls-reported" -> new Command.StallsReported(Values.node(in, "node"),
                    Values.nanos(in, "stall"), Values.nanos(in, "needs"), at);
            case "calm-reported" -> new Command.CalmReported(Values.node(in, "node"),
                    Values.incarnation(in, "incarnation"), Values.nanos(in, "fits"), at);
            case "freeze-announced" -> new Command.FreezeAnnounced(Values.node(in, "node"),
                    Values.incarnation(in, "incarnation"), Values.nanos(in, "grace"), at);
            case "witness-reported" -> new Command.WitnessReported(Values.node(in, "node"),
                    Values.incarnation(in, "incarnation"), WitnessJson.standing(in), at);
            case "plug-seen" -> new Command.PlugSeen(EvidenceJson.plug(in), at);
            case "adopt-transition" ->
                new Command.AdoptTransition(TransitionJson.transition(in.field("transition")), at);
            case "action-result" -> result(in);
            case "action-results" ->
                new Command.ActionResults(in.list("results", CommandCodec::result), at);
            case "monitor-changed" -> new Command.MonitorChanged(Values.node(in, "node"),
                    Values.incarnation(in, "incarnation"), Values.resource(in, "resource"),
                    in.text("operation"),
                    in.whole("sequence"), ResourceStatusJson.opRecord(in.field("result")), at);
            case "voter-admitted" -> new Command.VoterAdmitted(in.whole("baseVersion"),
                    Values.node(in, "node"), in.count("number"), at);
            case "inquiry" ->
                new Command.Inquiry(in.text("id"), in.text("life"), in.list("calls", InquiryJson::call), at);
            case "inquiry-answered" ->
                new Command.InquiryAnswered(in.text("id"), in.list("objections", InquiryJson::objection), at);
            case "form-pair" -> new Command.FormPair(in.list("atSetUp", VotersJson::voter), at);
            case "went-alone" -> new Command.WentAlone(Values.node(in, "node"),
                    in.field("warrant").word(Warrant.class), in.text("how"),
                    VotersJson.epoch(in.field("epoch")),
                    in.whole("baseVersion"), in.list("atSetUp", VotersJson::voter), at);
            case "voters-settled" -> new Command.VotersSettled(in.whole("version"), at);
            default -> asked(in, at);
        };
    }

    /** A higher level has rules that this version would apply wrongly. */
    static int level(JsonAt in) {
        int level = in.count("level");
        if (level != FeatureLevel.NEWEST) {
            throw in.field("level").wrong("this version knows feature level " + FeatureLevel.NEWEST + ", not "
                    + level + "; upgrade this node");
        }
        return level;
    }

    private static Command asked(JsonAt in, Instant at) {
        var kind = in.text("do");
        return switch (kind) {
            case "edit-configuration" -> new Command.EditConfiguration(in.text("key"), at,
                    StateCodec.origin(in.field("origin")), in.text("message", ""), in.whole("baseVersion"),
                    ConfigurationJson.edits(in.field("edits")), in.list("same", CommandCodec::same));
            case "set-attributes" -> in.has("incarnation")
                    ? new Command.SetAttributes(in.text("key"), Values.node(in, "node"),
                            Values.incarnation(in, "incarnation"), in.texts("values"),
                            Values.nanos(in, "delay"), at)
                    : new Command.SetAttributes(in.text("key"), Values.node(in, "node"), in.texts("values"),
                            at);
            case "set-links" -> new Command.SetLinks(in.text("key"), in.list("atSetUp", VotersJson::voter),
                    in.list("changed", VotersJson::voter), at);
            case "change-access" -> new Command.ChangeAccess(in.text("key"), AccessJson.change(in), at);
            case "drill" -> new Command.Drill(in.text("key"), in.field("mishap").word(DrillFault.class),
                    Values.node(in, "node"),
                    in.text("life"), in.text("resource"), Values.nanos(in, "length"), at);
            case "forget" -> new Command.Forget(in.text("key"), in.field("what").word(Command.What.class),
                    in.list("resources", Values::resource), in.list("nodes", Values::node), at);
            case "set-failcount" -> new Command.SetFailcount(in.text("key"), Values.resource(in, "resource"),
                    Values.node(in, "node"), in.text("operation"),
                    Math.clamp(in.whole("count"), 0, Failures.INFINITY), at);
            case "move-resource" -> new Command.MoveResource(in.text("key"), Values.resource(in, "resource"),
                    Values.node(in, "to"), in.field("until").instant(), at);
            case "restart-resource" ->
                new Command.RestartResource(in.text("key"), Values.resource(in, "resource"), at);
            case "clear-requests" ->
                new Command.ClearRequests(in.text("key"), Values.resource(in, "resource"), at);
            case "confirm-dead" -> new Command.ConfirmDead(in.text("key"), Values.node(in, "node"),
                    in.has("incarnation")
                            ? Values.incarnation(in, "incarnation")
                            : Command.WHATEVER,
                    StateCodec.origin(in.field("origin")), at);
            case "change-voters" -> new Command.ChangeVoters(in.text("key"), at,
                    StateCodec.origin(in.field("origin")), in.whole("baseVersion"),
                    in.list("atSetUp", VotersJson::voter), VotersJson.change(in.field("change")));
            default -> throw in.field("do").wrong("this version does not know the command '" + kind + "'");
        };
    }
}
