package org.quorate.api;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.history.ConfigurationVersion;
import org.quorate.history.HistoryEvent;
import org.quorate.history.PastState;
import org.quorate.model.Configuration;
import org.quorate.state.Work;

/** What this node has recorded of the past. The methods read the disk, and any thread may call them. */
public interface ClusterHistory {

    /** Hands over the events in the order of the log. It may skip those before {@code since}. */
    void events(Instant since, Consumer<HistoryEvent> reader) throws IOException;

    /** The recorded commits, oldest first. */
    List<ConfigurationVersion> versions() throws IOException;

    /** Empty if the content of that version is not kept. */
    Optional<Configuration> configuration(long version) throws IOException;

    /** Empty if the time is before the history begins, or in a gap. */
    Optional<PastState> stateAt(Instant time) throws IOException;

    /** The state right after a log entry; empty if that is not kept. */
    Optional<PastState> stateAfter(long index) throws IOException;

    /** How long the last successful run of this task of this resource took, on any node. Does not wait. */
    Optional<Duration> lastDuration(Work.Run run);

    /** Why nothing can be recorded at the moment. Does not wait. */
    Optional<String> trouble();
}
