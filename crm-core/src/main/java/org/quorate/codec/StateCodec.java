package org.quorate.codec;

import static org.quorate.codec.Json.list;
import static org.quorate.codec.Json.object;
import static org.quorate.codec.Json.texts;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.text.EnumWords;
import org.quorate.state.Access;
import org.quorate.state.ClusterState;
import org.quorate.state.ConfigurationChange;
import org.quorate.state.ConfigurationChange.Origin;
import org.quorate.state.Evidence;
import org.quorate.state.Fencing;
import org.quorate.state.NodeStatus;
import org.quorate.state.Observations;
import org.quorate.state.Position;
import org.quorate.state.Progress.Ending;
import org.quorate.state.RecentKeys;
import org.quorate.state.ResourceStatus;
import org.quorate.state.RuleChange;
import org.quorate.state.VersionedConfiguration;
import org.quorate.state.Voters;
import org.quorate.state.ownership.FeatureLevel;

/**
 * Encodes snapshots of the state. Equal states have equal bytes. Top-level fields of a newer version are
 * returned with the state and written back.
 */
public final class StateCodec {

    /** The format that is written. All earlier ones are read. */
    private static final int FORMAT = 7;
    /** The format until the feature level is raised, because a node of the last release may get the state. */
    private static final int FORMAT_OF_LAST_RELEASE = 5;

    private static final Set<String> KNOWN = Set.of("format", "position", "cib", "nodes", "resources",
            "progress",
            "fencings", "keys", "voters", "access", "evidence");

    private StateCodec() {}

    /** A state and the unknown fields of its snapshot. */
    public record Snapshot(ClusterState state, Json.Obj extras) {

        public static Snapshot of(ClusterState state) {
            return new Snapshot(state, Json.nothing());
        }

        public Snapshot with(ClusterState changed) {
            return new Snapshot(changed, extras);
        }
    }

    public static byte[] encode(ClusterState state) {
        return encode(Snapshot.of(state));
    }

    public static byte[] encode(Snapshot snapshot) {
        return json(snapshot).bytes();
    }

    /** Streams a snapshot without holding all of its bytes or its JSON in memory. */
    public static void write(Snapshot snapshot, OutputStream to) {
        json(snapshot).write(to);
    }

    /** The number of bytes that a configuration change takes in a snapshot. */
    public static int size(ConfigurationChange change) {
        return json(change).bytes().length;
    }

    private static Json.Obj json(Snapshot snapshot) {
        return json(snapshot.state()).putAll(snapshot.extras()).done();
    }

    private static Json.Fields json(ClusterState state) {
        var nodes = object();
        state.nodes().forEach((name, status) -> nodes.put(name.value(), NodeStatusJson.json(status)));
        var resources = object();
        state.resources().forEach((id, status) -> resources.put(id.value(),
                new Json.Later(() -> ResourceStatusJson.json(status))));
        var position = object().put("index", state.position().index())
                .put("relevant", state.position().relevant());
        boolean isNewest = FeatureLevel.isNewest(state);
        if (isNewest) {
            position.put("level", state.position().level());
        } else if (state.position().level() > Position.FIRST_LEVEL) {
            position.put("gracesSince", 1);
        }
        return object().put("format", isNewest ? FORMAT : FORMAT_OF_LAST_RELEASE)
                .put("position", position.done())
                .put("cib", json(state.cib())).put("nodes", nodes.done()).put("resources", resources.done())
                .put("progress", TransitionJson.json(state.progress()))
                .put("fencings", list(state.fencings(), StateCodec::json))
                .put("keys", texts(state.keys().keys()))
                .putUnlessEmpty("voters", VotersJson.json(state.voters()))
                .putUnlessEmpty("access", AccessJson.json(state.cib().access()))
                .putUnlessEmpty("evidence", EvidenceJson.json(state.evidence()));
    }

    private static Json json(VersionedConfiguration cib) {
        var fields = object().put("version", cib.version());
        cib.current().foundDetection().ifPresent(found -> fields.put("foundDetection", Values.nanos(found)));
        return fields.put("current", ConfigurationJson.json(cib.current()))
                .put("history", list(cib.history(), change -> new Json.Later(() -> json(change))))
                .putUnlessEmpty("removed", list(cib.removed(), ResourceJson::json)).done();
    }

    private static Json json(ConfigurationChange change) {
        return object().put("version", change.version()).put("at", change.at().toString())
                .put("origin", json(change.origin())).putUnlessEmpty("message", change.message())
                .put("edits", ConfigurationJson.editsJson(change.edits())).done();
    }

    static Json.Obj json(Origin origin) {
        return object().put("user", origin.user()).put("node", origin.node()).put("client", origin.client())
                .done();
    }

    private static Json json(Fencing fencing) {
        return object().put("target", fencing.target().value()).put("how", fencing.how())
                .put("ending", EnumWords.word(fencing.ending())).put("at", fencing.at().toString()).done();
    }

    public static Snapshot decode(byte[] bytes) {
        return read(new ByteArrayInputStream(bytes));
    }

    /** Throws {@link CodecException} where the bytes are damaged or of an unknown format. */
    public static Snapshot read(InputStream bytes) {
        var resources = new TreeMap<ResourceId, ResourceStatus>();
        var history = new ArrayList<ConfigurationChange>();
        var in = JsonAt.root(JsonReader.read(bytes, Map.of("format", (_, at) -> checkFormat(at),
                "resources", (id, at) -> resources.put(id(id, at), ResourceStatusJson.status(at)),
                "cib.history", (_, at) -> history.add(change(at)))));
        checkFormat(in.field("format"));
        var nodes = new TreeMap<NodeName, NodeStatus>();
        var nodesAt = in.field("nodes");
        for (var name : nodesAt.names()) {
            if (!NodeName.isValid(name)) {
                throw nodesAt.wrong("'" + name + "' is not a node name");
            }
            nodes.put(new NodeName(name), NodeStatusJson.status(nodesAt.field(name)));
        }
        in.field("resources");
        var position = in.field("position");
        var state = new ClusterState(
                new Position(position.whole("index"), position.whole("relevant"),
                        level(position)),
                cib(in.field("cib"), history, in.maybe("access").map(AccessJson::access).orElse(Access.NONE)),
                nodes, resources,
                TransitionJson.progress(in.field("progress")),
                new Observations(in.list("fencings", StateCodec::fencing),
                        in.maybe("evidence").map(EvidenceJson::evidence).orElse(Evidence.NONE)),
                new RecentKeys(in.list("keys", JsonAt::text)),
                in.maybe("voters").map(VotersJson::voters).orElse(Voters.NONE));
        return new Snapshot(state, extras(in));
    }

    /** Earlier formats tell only whether graces are on, by the index of the entry that did it. */
    private static int level(JsonAt position) {
        if (position.has("level")) {
            return CommandCodec.level(position);
        }
        return position.whole("gracesSince", 0) > 0 ? RuleChange.GRACES.level() : Position.FIRST_LEVEL;
    }

    private static void checkFormat(JsonAt format) {
        if (format.whole() < 1 || format.whole() > FORMAT) {
            throw format.wrong("this version reads format 1 to " + FORMAT + ", not " + format.whole());
        }
    }

    private static ResourceId id(String id, JsonAt status) {
        if (!ResourceId.isKnown(id)) {
            throw status.wrong("'" + id + "' is not an id");
        }
        return new ResourceId(id);
    }

    private static Json.Obj extras(JsonAt in) {
        var extras = new LinkedHashMap<>(in.object().fields());
        extras.keySet().removeAll(KNOWN);
        return new Json.Obj(extras);
    }

    private static VersionedConfiguration cib(JsonAt in, List<ConfigurationChange> history, Access access) {
        return new VersionedConfiguration(in.whole("version"),
                ConfigurationJson.configuration(in.field("current")).withFoundDetection(
                        in.maybe("foundDetection").map(_ -> Values.nanos(in, "foundDetection"))),
                history,
                in.list("removed", StateCodec::removed), access);
    }

    private static Resource.Primitive removed(JsonAt in) {
        if (ResourceJson.resource(in) instanceof Resource.Primitive primitive) {
            return primitive;
        }
        throw in.wrong("should be a primitive");
    }

    private static ConfigurationChange change(JsonAt in) {
        return new ConfigurationChange(in.whole("version"), in.field("at").instant(),
                origin(in.field("origin")),
                in.text("message", ""), ConfigurationJson.edits(in.field("edits")));
    }

    static Origin origin(JsonAt in) {
        return new Origin(in.text("user"), in.text("node"), in.text("client"));
    }

    private static Fencing fencing(JsonAt in) {
        return new Fencing(Values.node(in, "target"), in.text("how"), in.field("ending").word(Ending.class),
                in.field("at").instant());
    }
}
