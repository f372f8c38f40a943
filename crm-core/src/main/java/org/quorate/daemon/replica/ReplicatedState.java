package org.quorate.daemon.replica;

import java.time.DateTimeException;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.quorate.codec.CodecException;
import org.quorate.codec.CommandCodec;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.codec.OutcomeCodec;
import org.quorate.codec.StateCodec;
import org.quorate.history.AppliedEntry;
import org.quorate.membership.AgreedState;
import org.quorate.membership.NodeName;
import org.quorate.membership.libc.BoottimeClock;
import org.quorate.model.Problem;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.apply.Apply;
import org.quorate.state.apply.ArbiterCommands;

/**
 * The cluster state behind the log, with any fields that a newer version wrote. The log's thread changes it,
 * and any thread may read it.
 */
public final class ReplicatedState implements AgreedState {

    private final Runnable changed;
    private final Story story;
    private final StampAges ages = new StampAges(InstantSource.system(), new BoottimeClock());
    private volatile StateCodec.Snapshot current = StateCodec.Snapshot.of(ClusterState.EMPTY);
    private StateLimit limit = new StateLimit();
    private final AtomicLong commandBytes = new AtomicLong();
    /** The size of the last snapshot, less the commands before it. With all commands, it bounds the next. */
    private volatile long snapshotSurplus;

    /** Receives each applied entry on the log's thread. It must not block. */
    public interface Story {

        void applied(AppliedEntry entry, int encodedBytes);

        /** Whether this run of the daemon is a member in that state, and so follows the log as it grows. */
        default boolean isMemberIn(ClusterState state) {
            return false;
        }

        /** The log may not replay the entries so far any more. */
        default void snapshotBegins() {}
    }

    /**
     * Begins with the empty state.
     *
     * @param changed told after each entry, by the log's thread; the next entry waits for it
     */
    public ReplicatedState(Runnable changed, Story story) {
        this.changed = changed;
        this.story = story;
    }

    public ReplicatedState(Runnable changed) {
        this(changed, (_, _) -> {});
    }

    public ClusterState current() {
        return current.state();
    }

    public StampAges ages() {
        return ages;
    }

    @Override
    public byte[] apply(long index, byte[] command) {
        var before = current.state();
        var json = JsonAt.root(Json.read(command));
        var decoded = CommandCodec.command(json);
        var applied = Apply.apply(before, index, decoded);
        ages.applied(decoded, story.isMemberIn(before), applied.state());
        story.applied(new AppliedEntry(before, decoded, applied, CommandCodec.notes(json)), command.length);
        current = current.with(limit.within(applied.state()));
        commandBytes.addAndGet(command.length);
        changed.run();
        return OutcomeCodec.encode(applied.outcome());
    }

    @Override
    public boolean isOpenTo(Set<NodeName> arbiters, byte[] command) {
        try {
            var json = JsonAt.root(Json.read(command));
            var _ = CommandCodec.notes(json);
            return ArbiterCommands.areOpenTo(arbiters, CommandCodec.command(json));
        } catch (CodecException | IllegalArgumentException | DateTimeException e) {
            return false;
        }
    }

    /** Refuses a command that would make the state exceed its size limit. */
    public Optional<Problem> refusal(Command command) {
        return new StateLimit().refusal(current.state(), command, snapshotSurplus + commandBytes.get());
    }

    @Override
    public Image snapshot() {
        story.snapshotBegins();
        var value = current;
        long before = commandBytes.get();
        return taker -> {
            var out = new Parts.Out(taker);
            StateCodec.write(value, out);
            snapshotSurplus = out.bytes() - before;
        };
    }

    @Override
    public long restore(long index, Iterator<byte[]> parts) {
        var in = new Parts.In(parts);
        var read = StateCodec.read(in);
        var _ = ages.learned(read.state());
        limit = new StateLimit();
        current = read.with(limit.within(read.state()));
        snapshotSurplus = in.bytes() - commandBytes.get();
        changed.run();
        return current.state().position().index();
    }
}
