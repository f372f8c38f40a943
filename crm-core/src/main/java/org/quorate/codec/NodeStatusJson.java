package org.quorate.codec;

import static org.quorate.codec.Json.object;
import static org.quorate.codec.Json.texts;

import java.time.Duration;
import java.util.stream.Stream;
import org.quorate.model.text.EnumWords;
import org.quorate.state.Boot;
import org.quorate.state.NodeStatus;
import org.quorate.state.NodeStatus.Isolation;
import org.quorate.state.NodeStatus.Kind;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.state.NodeStatus.Traits;
import org.quorate.state.Wait;
import org.quorate.state.WatchdogKind;
import org.quorate.state.WitnessStanding;

/** Encodes the status of a node. */
final class NodeStatusJson {

    private NodeStatusJson() {}

    static Json.Obj json(NodeStatus status) {
        return object().put("incarnation", status.incarnation().value()).put("life", status.life())
                .put("presence", EnumWords.word(status.presence())).put("traits", json(status.traits()))
                .putUnlessEmpty("attributes", texts(status.attributes()))
                .put("since", status.since().toString())
                .put("changedAt", status.changedAt())
                .put("longestHold", Values.nanos(OwnerJson.stored(status.longestHold()))).done();
    }

    static Json.Obj json(Traits traits) {
        var fields = object().put("kind", EnumWords.word(traits.kind()))
                .put("isolation", EnumWords.word(traits.isolation()))
                .put("featureLevel", traits.featureLevel())
                .putUnlessEmpty("machine", traits.boot().machine())
                .putUnlessEmpty("boot", traits.boot().id())
                .putUnlessEmpty("bootOfHost", Json.of(traits.boot().isOfHost()))
                .putUnlessEmpty("version", traits.version() + suffix(traits.watchdog()));
        if (!traits.witness().equals(WitnessStanding.NONE)) {
            fields.put("witness", WitnessJson.json(traits.witness()));
        }
        return traits.resetTakes().isZero()
                ? fields.done()
                : fields.put("resetTakes", Values.nanos(traits.resetTakes())).done();
    }

    static NodeStatus status(JsonAt in) {
        return new NodeStatus(Values.incarnation(in, "incarnation"), in.text("life"),
                in.field("presence").word(Presence.class), traits(in.field("traits")), in.texts("attributes"),
                in.field("since").instant(), in.whole("changedAt"),
                in.has("longestHold") ? OwnerJson.wait(in, "longestHold") : Wait.endless());
    }

    /**
     * The kind of watchdog is stored as build metadata of the version, such as {@code +virtual}. During an
     * upgrade, 0.3.0 would drop a field of its own from its snapshots, and the nodes would differ from then
     * on.
     */
    private static String suffix(WatchdogKind kind) {
        return kind == WatchdogKind.PLAIN ? "" : "+" + EnumWords.word(kind);
    }

    static Traits traits(JsonAt in) {
        var version = in.text("version", "");
        var watchdog = Stream.of(WatchdogKind.VIRTUAL, WatchdogKind.SPARE)
                .filter(kind -> version.endsWith(suffix(kind))).findFirst().orElse(WatchdogKind.PLAIN);
        return new Traits(in.field("kind").word(Kind.class), in.field("isolation").word(Isolation.class),
                in.count("featureLevel"),
                new Boot(in.text("machine", ""), in.text("boot", ""), in.flag("bootOfHost", false)),
                in.has("resetTakes") ? Values.nanos(in, "resetTakes") : Duration.ZERO,
                version.substring(0, version.length() - suffix(watchdog).length()),
                in.maybe("witness").map(WitnessJson::standing).orElse(WitnessStanding.NONE), watchdog);
    }
}
