package org.quorate.daemon.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.cib.ConfigurationReader;
import org.quorate.codec.CibXml;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.codec.StateCodec;
import org.quorate.membership.HostPort;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.Timings;
import org.quorate.membership.ratis.LogSettings;
import org.quorate.membership.ratis.StoredLog;
import org.quorate.membership.setup.VoterMarker;
import org.quorate.model.Configuration;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;

/**
 * The data of each released version opens completely and yields the state that this version had. The data
 * folders are in {@code stored/}. More, from running clusters, are in {@code shared/releases} next to the
 * checkout, or in the folder named by the environment variable {@code QUORATE_RELEASES}.
 */
class StoredDataTest {

    private static final SizeInBytes LONGEST_ENTRY = SizeInBytes.valueOf("8MB");
    private static final byte COMMAND = 1;

    @TempDir
    Path folder;

    /** A command with its log index. */
    private record Entry(long index, ByteString command) {}

    static Stream<Path> releases() throws IOException {
        var named = Optional.ofNullable(System.getenv("QUORATE_RELEASES")).map(Path::of);
        var found = new ArrayList<Path>();
        for (var place : List.of(Path.of("src/test/resources/stored"),
                named.orElse(Path.of("../../shared/releases")))) {
            if (Files.isDirectory(place)) {
                try (var files = Files.newDirectoryStream(place, "*.tar.gz")) {
                    files.forEach(found::add);
                }
            }
        }
        assertThat(named.isEmpty() || found.size() > 1).as("a release in %s", named).isTrue();
        return found.stream().sorted();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void releasedDataOpensAndYieldsItsOriginalState(Path release)
            throws IOException, InterruptedException, LogStartFailed {
        var unpack = new ProcessBuilder("tar", "-xzf", release.toAbsolutePath().toString())
                .directory(folder.toFile()).inheritIO().start();
        assertThat(unpack.waitFor()).isZero();

        var states = new ArrayList<ClusterState>();
        try (var nodes = Files.newDirectoryStream(folder.resolve("cluster"))) {
            for (var node : nodes) {
                states.addAll(replayed(node.resolve("data")));
            }
        }

        assertThat(states).isNotEmpty().allSatisfy(state -> assertThat(state).isEqualTo(states.getFirst()));
        compare(states.getFirst());
    }

    /** Replays the log from each snapshot, and from the first entry if that still exists. */
    private static List<ClusterState> replayed(Path data) throws IOException, LogStartFailed {
        var marker = VoterMarker.read(data);
        var peers = new TreeMap<>(java.util.Map.of(marker.node(), new HostPort("127.0.0.1", 1)));
        long last = StoredLog.check(
                new LogSettings(marker.node(), peers, data, Timings.DEFAULT)).last();
        long applied = ByteBuffer.wrap(Files.readAllBytes(data.resolve("applied"))).getLong();
        assertThat(last).isGreaterThanOrEqualTo(applied);
        var group = data.resolve("raft").resolve(marker.cluster().toString());
        var entries = entries(group.resolve("current"));
        var states = new ArrayList<ClusterState>();
        if (entries.getFirst().index() < 10) {
            states.add(replayed(new ReplicatedState(() -> {}), -1, applied, entries));
        }
        try (var snapshots = Files.newDirectoryStream(group.resolve("sm"), "snapshot.*[0-9]")) {
            for (var snapshot : snapshots) {
                var name = snapshot.getFileName().toString();
                if (name.endsWith(".md5")) {
                    continue;
                }
                long index = Long.parseLong(name.substring(name.lastIndexOf('_') + 1));
                if (entries.getFirst().index() <= index + 10) {
                    var state = new ReplicatedState(() -> {});
                    state.restore(index, List.of(Files.readAllBytes(snapshot)).iterator());
                    states.add(replayed(state, index, applied, entries));
                }
            }
        }
        return states;
    }

    private static ClusterState replayed(ReplicatedState state, long after, long upTo, List<Entry> entries) {
        entries.stream().filter(entry -> entry.index() > after && entry.index() <= upTo)
                .forEach(entry -> state.apply(entry.index(), entry.command().toByteArray()));
        return state.current();
    }

    private static List<Entry> entries(Path current) throws IOException {
        var entries = new ArrayList<Entry>();
        try (var files = Files.newDirectoryStream(current, "log_*")) {
            for (var file : files) {
                var segment = LogSegmentPath.matchLogSegment(file);
                LogSegment.readSegmentFile(file.toFile(), segment.getStartEnd(), LONGEST_ENTRY,
                        CorruptionPolicy.EXCEPTION, null, entry -> command(entry).ifPresent(entries::add));
            }
        }
        entries.sort(Comparator.comparingLong(Entry::index));
        return entries;
    }

    /** Each command has a kind byte as prefix. Entries of other kinds are internal to the log. */
    private static Optional<Entry> command(LogEntryProto entry) {
        var bytes = entry.getStateMachineLogEntry().getLogData();
        return bytes.isEmpty() || bytes.byteAt(0) != COMMAND
                ? Optional.empty()
                : Optional.of(new Entry(entry.getIndex(), bytes.substring(1)));
    }

    private void compare(ClusterState state) throws IOException {
        var whole = folder.resolve("state.json");
        if (Files.exists(whole)) {
            assertThat(state).isEqualTo(StateCodec.decode(Files.readAllBytes(whole)).state());
        }
        var saved = folder.resolve("saved.xml");
        if (Files.exists(saved)) {
            assertThat(sorted(state.configuration())).isEqualTo(sorted(ConfigurationReader
                    .configuration(CibXml.read(Files.readAllBytes(saved)).configuration())));
        }
        var status = folder.resolve("status.json");
        if (Files.exists(status)) {
            compare(state, JsonAt.root(Json.read(Files.readAllBytes(status))));
        }
    }

    /** A CIB has groups before primitives. */
    private static Configuration sorted(Configuration configuration) {
        return configuration.withResources(configuration.resources().stream()
                .sorted(Comparator.comparing(Resource::id)).toList());
    }

    private static void compare(ClusterState state, JsonAt status) {
        assertThat(state.cib().version()).isEqualTo(status.whole("configurationVersion"));
        assertThat(state.progress().transition().id()).isEqualTo(status.field("transition").whole("id"));
        for (var node : status.field("nodes").items()) {
            var known = state.nodes().entrySet().stream()
                    .filter(each -> each.getKey().value().equals(node.text("node"))).findFirst().orElseThrow()
                    .getValue();
            assertThat(known.incarnation().value()).isEqualTo(node.whole("incarnation"));
            assertThat(known.since()).isEqualTo(node.field("since").instant());
        }
        for (var resource : status.field("resources").items()) {
            if (resource.has("primitive")) {
                var active = state.resource(new ResourceId(resource.text("primitive"))).nodes().entrySet()
                        .stream().filter(each -> each.getValue().activity() instanceof Activity.Active)
                        .map(each -> each.getKey().value()).toList();
                assertThat(active).as(resource.text("primitive"))
                        .isEqualTo(resource.list("running", place -> place.text("node")));
            }
        }
    }
}
