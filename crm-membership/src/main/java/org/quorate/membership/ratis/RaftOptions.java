package org.quorate.membership.ratis;

import java.time.Duration;
import org.apache.ratis.conf.RaftProperties;
import org.quorate.membership.Timings;

/** The Ratis properties that we set. See docs/design/ratis.md for the reasons. */
final class RaftOptions {

    /** Limits an appender batch, and so an entry. A command of 1 MiB fits with its envelope. */
    private static final String ENTRY_LIMIT = "1280KB";
    private static final String WRITE_BUFFER = "1536KB";

    private static final String SNAPSHOT_CHUNK = "512KB";

    /** The free disk space that the log needs to start, in bytes. */
    static final long LEAST_FREE = 16 * 1_048_576;

    private RaftOptions() {}

    /**
     * Uses long election timeouts. Load then causes no elections, and Ratis' heartbeats (one per half of the
     * minimum timeout) cost almost nothing. Our own heartbeats detect a dead leader sooner.
     */
    static RaftProperties of(LogSettings settings, Duration requestTimeout) {
        var properties = new RaftProperties();
        properties.set("raft.rpc.type", PeerTransport.class.getName());
        properties.set("raft.server.storage.dir", settings.raftFolder().toString());
        properties.set("raft.server.removed.groups.dir", settings.dataFolder().resolve("removed").toString());
        properties.set("raft.server.storage.free-space.min", LEAST_FREE + "B");
        properties.set("raft.server.rpc.timeout.min", Timings.RAFT_ELECTION.toMillis() + "ms");
        properties.set("raft.server.rpc.timeout.max", Timings.RAFT_ELECTION_AT_MOST.toMillis() + "ms");
        properties.set("raft.server.rpc.first-election.timeout.min", "250ms");
        properties.set("raft.server.rpc.first-election.timeout.max", "500ms");
        properties.set("raft.server.rpc.request.timeout", requestTimeout.toMillis() + "ms");
        properties.set("raft.server.rpc.slowness.timeout", "60s");
        properties.set("raft.server.leaderelection.pre-vote", "true");
        properties.set("raft.server.leaderelection.leader.step-down.wait-time", "1s");
        properties.set("raft.server.close.threshold", "1000d");
        // The interval of Ratis' pause check. Our heartbeat thread detects pauses itself.
        properties.set("raft.server.rpc.sleep.time", "10s");
        properties.set("raft.server.sleep.deviation.threshold", "10s");
        properties.set("raft.server.retrycache.expirytime", "120s");
        // The metadata entry announces a commit to followers. Without it they would wait for a heartbeat.
        properties.set("raft.server.log.log-metadata.enabled", "true");
        // With this on, a follower takes a longer batch for the one it is writing, and acknowledges all of
        // it.
        properties.set("raft.server.log.append-entries.compose.enabled", "false");
        properties.set("raft.server.log.corruption.policy", "EXCEPTION");
        properties.set("raft.server.log.segment.size.max", "1MB");
        properties.set("raft.server.log.segment.cache.num.max", "2");
        properties.set("raft.server.log.preallocated.size", "64KB");
        properties.set("raft.server.log.appender.buffer.byte-limit", ENTRY_LIMIT);
        properties.set("raft.server.log.write.buffer.size", WRITE_BUFFER);
        properties.set("raft.server.log.purge.upto.snapshot.index", "true");
        properties.set("raft.server.log.purge.gap", "1");
        properties.set("raft.server.snapshot.auto.trigger.enabled", "true");
        properties.set("raft.server.snapshot.auto.trigger.threshold", Integer.toString(SNAPSHOT_EVERY));
        properties.set("raft.server.snapshot.creation.gap", Integer.toString(SNAPSHOT_EVERY / 2));
        properties.set("raft.server.snapshot.retention.file.num", "2");
        properties.set("raft.server.log.appender.snapshot.chunk.size.max", SNAPSHOT_CHUNK);
        return properties;
    }

    /**
     * For a log with entries, whose voters the heartbeats can rank. Daemons that start together would
     * otherwise often stand together, and split the vote.
     */
    static void leaveFirstElectionToHeartbeats(RaftProperties properties) {
        properties.set("raft.server.rpc.first-election.timeout.min", "1500ms");
        properties.set("raft.server.rpc.first-election.timeout.max", "2000ms");
    }

    /** The number of entries after which a snapshot is taken and older segments are purged. */
    static final int SNAPSHOT_EVERY = 1000;
}
