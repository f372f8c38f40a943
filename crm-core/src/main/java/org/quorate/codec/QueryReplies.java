package org.quorate.codec;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.quorate.membership.NodeName;
import org.quorate.membership.ThreadPriority;
import org.quorate.model.Role;
import org.quorate.state.Access.Right;
import org.quorate.status.Assessment;
import org.quorate.status.Outlook;
import org.quorate.status.ResourceLine;

/** The replies of the calls that only read the present. The status is a {@code ClusterStatus}. */
public interface QueryReplies {

    /** What {@code crm status} prints, and its exit code. */
    record StatusText(int exit, String out) {}

    /** The verdict and the outlook, and who is asking. */
    record Judged(String user, Right right, Assessment.Level level, List<String> problems,
            @JsonUnwrapped Outlook outlook) {}

    /** Whether what a caller waits for has come. */
    enum WaitEnd {
        HOLDS, WAITING
    }

    /** Of {@code GET /v1/wait}. */
    record Waited(WaitEnd ended, long revision, List<String> says) {}

    /** What stands beside the present configuration: its version, and the last commits. */
    record RecentCommits(long version, List<RecentCommit> history) {}

    /** A commit, with the number of its edits. */
    record RecentCommit(long version, Instant at, String user, String node, String client, String message,
            int edits) {}

    /** Of {@code GET /v1/why}. */
    record Explained(String resource, long index, List<ResourceLine.Place> running, List<WantedPlace> wanted,
            List<String> why,
            List<String> blocked, List<ScoredNode> nodes, List<String> says) {}

    /** Where a resource should run. */
    record WantedPlace(NodeName node, Role role) {}

    /** A resource's score on a node. */
    record ScoredNode(String node, String score, List<ScorePart> parts) {}

    /** What one reason adds to a score. */
    record ScorePart(String score, String why) {}

    /** The configuration as a drawing. A point or size is a list of x and y. */
    record Drawn(List<Long> size, List<DrawnBox> boxes, List<List<List<Long>>> edges) {}

    /** A box of a drawing. */
    record DrawnBox(String label, boolean isDashed, List<Long> corner, List<Long> size) {}

    /** The agents of the daemon's node. */
    record AgentList(List<String> agents) {}

    /** The options that the cluster knows, by where they are set. */
    record KnownOptions(List<KnownOption> property, List<KnownOption> meta, List<KnownOption> op,
            List<KnownOption> fence) {}

    /** One option, for completion and help. */
    record KnownOption(String name, List<String> aliases, String type, List<String> values,
            @JsonProperty("default") String defaultValue, String meaning) {}

    /** Where the daemon logs. */
    record LogPlace(String logFile) {}

    /** Of {@code GET /v1/metrics}. */
    record TimingFigures(@JsonUnwrapped ThreadFigures threads, @InMillis Duration raftElection,
            @InMillis Duration raftElectionAtMost,
            List<HeartbeatGap> gaps, long leasesEnded, long leaderChanges,
            Optional<GuardianFigures> guardian) {}

    /** How punctual the heartbeats and the event loop are. */
    record ThreadFigures(ThreadPriority heartbeatPriority, ThreadPriority loopPriority,
            @InMillis Duration heartbeatLate,
            @InMillis Duration loopLate, @InMillis Duration leaseLeft, @InMillis Duration guardLeft) {}

    /** The longest time between two messages from a node. */
    record HeartbeatGap(NodeName node, @InMillis Duration gap) {}

    /** How punctual the guardian is. */
    record GuardianFigures(ThreadPriority priority, boolean isLockedInMemory, @InMillis Duration takes,
            @InMillis Optional<Duration> worstMargin) {}
}
