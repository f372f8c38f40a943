package org.quorate.codec;

import static org.quorate.codec.Json.list;
import static org.quorate.codec.Json.object;
import static org.quorate.codec.Json.texts;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.quorate.membership.NodeName;
import org.quorate.model.text.Durations;
import org.quorate.model.text.EnumWords;
import org.quorate.state.Fencing;
import org.quorate.state.NodeStatus;
import org.quorate.state.Progress;
import org.quorate.status.Caveat;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeLine;
import org.quorate.status.QuorumStatus;
import org.quorate.status.TransitionStatus;

/** The reply of {@code /v1/status}. */
public final class StatusJson {

    private StatusJson() {}

    public static Json.Obj json(ClusterStatus status) {
        var source = status.source();
        var remarks = status.remarks();
        return object().put("revision", source.revision()).put("index", source.index())
                .put("at", source.at().toString()).put("cluster", source.cluster())
                .putUnlessEmpty("node", source.node())
                .put("version", source.version()).put("logFile", source.logFile())
                .putUnlessEmpty("dc", status.quorum().dc().orElse("")).put("quorum", json(status.quorum()))
                .put("configurationVersion", source.configurationVersion())
                .put("settled", status.transition().isSettled()).put("transition", json(status.transition()))
                .putUnlessEmpty("pending", list(status.transition().pending(), StatusJson::json))
                .putUnlessEmpty("maintenance", Json.of(remarks.isInMaintenance()))
                .putUnlessEmpty("unsafe", texts(remarks.unsafe()))
                .putUnlessEmpty("notes", texts(remarks.notes()))
                .putUnlessEmpty("disproved", texts(remarks.disproved()))
                .putUnlessEmpty("endangered", texts(remarks.endangered()))
                .putUnlessEmpty("caveats",
                        list(remarks.caveats(), caveat -> Json.text(EnumWords.word(caveat))))
                .putAll(TouchJson.json(status.touch()))
                .put("nodes", list(status.nodes(), StatusJson::json))
                .put("resources", list(status.resources(), ResourceLineJson::json))
                .putUnlessEmpty("fencing", list(status.fencings(), StatusJson::json)).done();
    }

    public static ClusterStatus status(JsonAt in) {
        var source = new ClusterStatus.Source(in.text("cluster", ""), in.text("node", ""),
                in.text("version", ""),
                in.text("logFile", ""), in.maybe("at").map(JsonAt::instant).orElse(Instant.EPOCH),
                in.whole("revision", 0), in.whole("index", 0), in.whole("configurationVersion", 0));
        var remarks = new ClusterStatus.Remarks(in.flag("maintenance", false),
                in.list("unsafe", JsonAt::text), in.list("notes", JsonAt::text),
                in.list("disproved", JsonAt::text), in.list("endangered", JsonAt::text),
                in.list("caveats", caveat -> caveat.word(Caveat.class)));
        return new ClusterStatus(source, quorum(part(in, "quorum"), in.maybe("dc").map(JsonAt::text)),
                transition(in, part(in, "transition")), remarks, in.list("nodes", StatusJson::node),
                in.list("resources", ResourceLineJson::resource), in.list("fencing", StatusJson::fencing),
                TouchJson.touch(in));
    }

    private static JsonAt part(JsonAt in, String name) {
        return in.maybe(name).orElseGet(() -> JsonAt.root(Json.nothing()));
    }

    public static Json json(QuorumStatus quorum) {
        var fields = object().put("quorate", quorum.isQuorate());
        quorum.lastKnown().ifPresent(since -> fields.put("lastKnown", since.toString()));
        return fields.put("leaseRemaining", Durations.text(quorum.leaseRemaining()))
                .put("voters", list(quorum.voters(), StatusJson::json))
                .putUnlessEmpty("pair", Json.of(quorum.isPair()))
                .putUnlessEmpty("settling", Json.of(quorum.isSettling()))
                .putUnlessEmpty("awaited", list(quorum.awaited(), VotersJson::json)).done();
    }

    private static QuorumStatus quorum(JsonAt in, Optional<String> dc) {
        return new QuorumStatus(in.flag("quorate", false), dc, in.maybe("lastKnown").map(JsonAt::instant),
                in.maybe("leaseRemaining").map(JsonAt::duration).orElse(Duration.ZERO),
                in.list("voters", StatusJson::vote), in.flag("pair", false), in.flag("settling", false),
                in.list("awaited", VotersJson::voter));
    }

    private static Json json(QuorumStatus.Vote vote) {
        var fields = object().put("node", vote.node()).putUnlessEmpty("self", Json.of(vote.isSelf()));
        vote.heardAgo().ifPresent(ago -> fields.put("heardAgo", Durations.text(ago)));
        vote.hears().ifPresent(nodes -> fields.put("hears", texts(nodes)));
        return fields.done();
    }

    private static QuorumStatus.Vote vote(JsonAt in) {
        return new QuorumStatus.Vote(in.text("node"), in.flag("self", false),
                in.maybe("heardAgo").map(JsonAt::duration),
                in.maybe("hears").map(_ -> in.list("hears", JsonAt::text)));
    }

    private static Json json(TransitionStatus transition) {
        return object().put("id", transition.id()).put("basedOn", transition.basedOn())
                .put("total", transition.total()).put("done", transition.done())
                .put("failed", transition.failed())
                .put("toCome", transition.toCome()).done();
    }

    private static TransitionStatus transition(JsonAt status, JsonAt in) {
        return new TransitionStatus(status.flag("settled", false), in.whole("id", 0), in.whole("basedOn", 0),
                in.whole("total", 0), in.whole("done", 0), in.whole("failed", 0), in.whole("toCome", 0),
                status.list("pending", StatusJson::pending));
    }

    private static Json json(TransitionStatus.Pending pending) {
        return object().put("action", pending.action()).put("does", pending.does())
                .putUnlessEmpty("resource", pending.resource()).putUnlessEmpty("target", pending.target())
                .put("node", pending.node()).put("running", pending.isRunning()).put("why", pending.why())
                .done();
    }

    private static TransitionStatus.Pending pending(JsonAt in) {
        return new TransitionStatus.Pending(in.text("action", ""), in.text("does", ""),
                in.text("resource", ""),
                in.text("target", ""), in.text("node", ""), in.flag("running", false), in.text("why", ""));
    }

    public static Json json(NodeLine node) {
        var fields = object().put("node", node.name()).put("kind", EnumWords.word(node.kind()))
                .put("presence", node.presence());
        node.life().ifPresent(life -> {
            life.since().ifPresent(since -> fields.put("since", since.toString()));
            fields.put("incarnation", life.incarnation()).putUnlessEmpty("version", life.version());
            life.isolation().ifPresent(isolation -> fields.put("isolation", EnumWords.word(isolation)));
        });
        return fields.put("standby", node.isStandby()).put("maintenance", node.isInMaintenance())
                .putUnlessEmpty("attributes", texts(node.attributes()))
                .putUnlessEmpty("transient", texts(node.transients()))
                .putUnlessEmpty("self", Json.of(node.sight() == NodeLine.Sight.SELF))
                .putUnlessEmpty("lastKnown", Json.of(node.isLastKnown()))
                .putUnlessEmpty("silent", Json.of(node.sight() == NodeLine.Sight.SILENT)).done();
    }

    private static NodeLine node(JsonAt in) {
        var life = in.maybe("presence").filter(presence -> !presence.text().equals(NodeLine.NEVER))
                .map(presence -> new NodeLine.Life(presence.word(NodeStatus.Presence.class),
                        in.maybe("since").map(JsonAt::instant), in.whole("incarnation", 0),
                        in.maybe("isolation").map(word -> word.word(NodeStatus.Isolation.class)),
                        in.text("version", "")));
        return new NodeLine(in.text("node"),
                in.maybe("kind").map(word -> word.word(NodeStatus.Kind.class)).orElse(NodeStatus.Kind.NODE),
                life,
                in.flag("standby", false), in.flag("maintenance", false), in.texts("attributes"),
                in.texts("transient"), sight(in));
    }

    private static NodeLine.Sight sight(JsonAt in) {
        if (in.flag("self", false)) {
            return NodeLine.Sight.SELF;
        }
        if (in.flag("silent", false)) {
            return NodeLine.Sight.SILENT;
        }
        return in.flag("lastKnown", false) ? NodeLine.Sight.HEARD : NodeLine.Sight.AGREED;
    }

    private static Json json(Fencing fencing) {
        return object().put("target", fencing.target().value()).put("how", fencing.how())
                .put("ending", EnumWords.word(fencing.ending())).put("at", fencing.at().toString()).done();
    }

    private static Fencing fencing(JsonAt in) {
        return new Fencing(in.field("target").as(NodeName::new), in.text("how"),
                in.field("ending").word(Progress.Ending.class), in.field("at").instant());
    }
}
