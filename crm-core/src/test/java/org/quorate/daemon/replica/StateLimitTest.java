package org.quorate.daemon.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.codec.CommandCodec;
import org.quorate.codec.StateCodec;
import org.quorate.model.AgentName;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange;
import org.quorate.state.ConfigurationChange.Origin;
import org.quorate.state.apply.Apply;

/** The state stays within its size limit: old changes are dropped, and oversized commands are refused. */
class StateLimitTest {

    private static final int LARGE = 1_000_000;
    private static final Instant NOON = Instant.parse("2026-11-21T12:00:00Z");

    private static Command.EditConfiguration edit(int number, ConfigurationEdit... edits) {
        return new Command.EditConfiguration("key " + number, NOON, new Origin("root", "n1", "crm"), "", -1,
                List.of(edits));
    }

    private static ConfigurationEdit put(String id, int bytes) {
        return new ConfigurationEdit.PutResource(new Resource.Primitive(new ResourceId(id),
                new AgentName("ocf", "quorate", "Dummy"),
                List.of(NvSet.of(Map.of("state", "x".repeat(bytes)))),
                List.of(), List.of()));
    }

    private static ClusterState applied(ClusterState state, Command command) {
        return Apply.apply(state, state.position().index() + 1, command).state();
    }

    @Test
    void largeChangesAreKeptWhileTheyFitAndTheStateCanBeSent() {
        var state = new ReplicatedState(() -> {});

        for (int i = 1; i <= 50; i++) {
            state.apply(i, CommandCodec.encode(edit(i, put("same", LARGE))));
        }

        var history = state.current().cib().history();
        assertThat(history.size()).isBetween(10, 17);
        assertThat(history.getLast().version()).isEqualTo(50);
        assertThat(bytes(state)).isLessThan(StateLimit.BYTES / 2);
    }

    private static long bytes(ReplicatedState state) {
        var sizes = new ArrayList<Integer>();
        state.snapshot().writeTo(part -> sizes.add(part.length));
        return sizes.stream().mapToLong(size -> size).sum();
    }

    @Test
    void aNodeRestoredFromASnapshotKeepsTheSameChanges() {
        var one = new ReplicatedState(() -> {});
        var other = new ReplicatedState(() -> {});
        IntStream.rangeClosed(1, 20)
                .forEach(i -> one.apply(i, CommandCodec.encode(edit(i, put("same", LARGE)))));
        var parts = new ArrayList<byte[]>();
        one.snapshot().writeTo(parts::add);

        other.restore(20, parts.iterator());
        for (int i = 21; i < 25; i++) {
            var command = CommandCodec.encode(edit(i, put("same", LARGE / i)));
            one.apply(i, command);
            other.apply(i, command);
        }

        assertThat(other.current()).isEqualTo(one.current());
    }

    @Test
    void anOversizedChangeIsKeptAsTheOnlyOne() {
        var limit = new StateLimit(LARGE, 100);
        var state = limit.within(applied(ClusterState.EMPTY, edit(1, put("a", 10))));

        state = limit.within(applied(state, edit(2, put("b", 1000))));

        assertThat(state.cib().history()).extracting(ConfigurationChange::version).containsExactly(2L);
    }

    @Test
    void refusesGrowthBeyondTheLimitButAllowsShrinking() {
        var limit = new StateLimit(LARGE, 100);
        var large = limit.within(applied(ClusterState.EMPTY, edit(1, put("a", LARGE - 5000))));
        var state = limit.within(applied(large, edit(2, put("c", 10))));
        long now = StateCodec.encode(state).length;

        assertThat(limit.refusal(state, edit(3, put("b", 10_000)), now * 2)).hasValueSatisfying(
                problem -> assertThat(problem.message()).contains("is limited to 1.0 MiB")
                        .contains("delete"));
        assertThat(limit.refusal(state, edit(3, put("b", 10)), now * 2)).isEmpty();
        assertThat(limit.refusal(state, edit(3, new ConfigurationEdit.Delete(List.of(new ResourceId("a")))),
                now * 2)).isEmpty();
    }
}
