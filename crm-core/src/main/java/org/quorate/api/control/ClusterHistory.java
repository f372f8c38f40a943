package org.quorate.api.control;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.history.ConfigurationVersion;
import org.quorate.history.Failovers;
import org.quorate.history.HistoryEvent;
import org.quorate.history.PastState;
import org.quorate.model.Configuration;
import org.quorate.state.work.Work;

/** The history that this node has recorded. The methods read the disk and are thread-safe. */
public interface ClusterHistory {

    /** Passes the events to the reader in log order. Events before {@code since} may be skipped. */
    void events(Instant since, Consumer<HistoryEvent> reader) throws IOException;

    /** The recorded commits, oldest first. */
    List<ConfigurationVersion> versions() throws IOException;

    /** The configuration of a version; empty if its content is not kept. */
    Optional<Configuration> configuration(long version) throws IOException;

    /** The state at a time; empty if the time is before the history begins, or in a gap. */
    Optional<PastState> stateAt(Instant time) throws IOException;

    /** The state right after a log entry; empty if that is not kept. */
    Optional<PastState> stateAfter(long index) throws IOException;

    /**
     * How long this task of this resource, or this fence device, took when it last succeeded. Does not wait.
     */
    Optional<Duration> lastDuration(Work work);

    /** How soon the cluster has lately acted on a lost node. Does not wait. */
    Optional<Duration> reaction();

    /** The recent failovers. Does not wait. */
    Failovers.Tally failovers();

    /** Queues an event that only this node knows. Does not wait. */
    void recordLocal(HistoryEvent event);

    /** Why nothing can be recorded at the moment. Does not wait. */
    Optional<String> trouble();
}
