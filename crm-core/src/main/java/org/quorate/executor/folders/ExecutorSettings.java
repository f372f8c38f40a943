package org.quorate.executor.folders;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The executor's settings on this node.
 *
 * @param nodeToken marks this node's processes (QUORATE_NODE); unique on this machine
 * @param parallel the limit of concurrent operations, and separately of monitors; at least 1
 * @param openFiles the {@code ulimit} of open files for agents and their services; empty to inherit the
 *     daemon's
 * @param site the variables that the operator has set for agents
 */
public record ExecutorSettings(Folders folders, String nodeToken, int parallel, Tracking tracking,
        String openFiles, Map<String, String> site) {

    /**
     * The folders that the executor uses.
     *
     * @param ocfRoot OCF_ROOT: agents of other providers live in its {@code resource.d}
     * @param ourAgents our own {@code resource.d}: the only place where {@code ocf:quorate:*} is looked for
     * @param helpers the commands that agents call back; first in their PATH, and their HA_SBIN_DIR
     * @param fenceAgents where fence agents are
     * @param agentState HA_RSCTMP: where agents keep their state files; on tmpfs
     * @param run private to this node, on tmpfs, kept over a restart of the daemon
     * @param etc has the init scripts in {@code init.d}, and Heartbeat's in {@code ha.d/resource.d}; the
     *     plugins of Nagios are below {@code usr} beside it
     * @param guardian the guardian's program
     */
    public record Folders(Path ocfRoot, Path ourAgents, Path helpers, Path fenceAgents, Path agentState,
            Path run, Path etc, Path guardian) {

        /** The guardian lies beside the helpers, as in the distribution. */
        public Folders(Path ocfRoot, Path ourAgents, Path helpers, Path fenceAgents, Path agentState,
                Path run, Path etc) {
            this(ocfRoot, ourAgents, helpers, fenceAgents, agentState, run, etc,
                    helpers.resolveSibling("guardian/quorate-guardian"));
        }

        /** Uses this machine's {@code /etc}. */
        public Folders(Path ocfRoot, Path ourAgents, Path helpers, Path fenceAgents, Path agentState,
                Path run) {
            this(ocfRoot, ourAgents, helpers, fenceAgents, agentState, run, Path.of("/etc"));
        }

        public Folders withGuardian(Path program) {
            return new Folders(ocfRoot, ourAgents, helpers, fenceAgents, agentState, run, etc, program);
        }

        /** Debian and SUSE have the first, and Red Hat the second. */
        public List<Path> plugins() {
            return List.of(etc.resolveSibling("usr/lib/nagios/plugins"),
                    etc.resolveSibling("usr/lib64/nagios/plugins"));
        }

        public static final Path DEFAULT_OCF_ROOT = Path.of("/usr/lib/ocf");
        public static final Path DEFAULT_FENCE_AGENTS = Path.of("/usr/sbin");
        public static final Path DEFAULT_AGENT_STATE = Path.of("/run/resource-agents");

        /** The usual places on a Debian system; {@code lib} is that folder of the distribution. */
        public static Folders usual(Path lib, Path run) {
            return new Folders(DEFAULT_OCF_ROOT, lib.resolve("ocf/resource.d"), lib.resolve("helpers"),
                    DEFAULT_FENCE_AGENTS, DEFAULT_AGENT_STATE, run);
        }
    }

    /** How the processes of a resource are identified. */
    public enum Tracking {
        /** By environment marks, and also by control group if the kernel allows it. */
        CGROUPS,
        /** Only by environment marks. This touches nothing outside the run folder. */
        MARKS
    }

    public ExecutorSettings {
        site = Map.copyOf(site);
        if (parallel < 1) {
            throw new IllegalArgumentException(
                    "the limit of concurrent agents must be at least 1: " + parallel);
        }
        if (nodeToken.isEmpty() || nodeToken.indexOf('\0') >= 0 || nodeToken.indexOf('\n') >= 0) {
            throw new IllegalArgumentException("not a node token: '" + nodeToken + "'");
        }
        if (!openFiles.matches("|unlimited|\\d{1,18}")) {
            throw new IllegalArgumentException("not a limit of open files: '" + openFiles + "'");
        }
    }

    public ExecutorSettings(Folders folders, String nodeToken, int parallel, Tracking tracking) {
        this(folders, nodeToken, parallel, tracking, "", Map.of());
    }

    /** Twice the number of processors, like Pacemaker's node-action-limit, but at least 4. */
    public static int defaultParallel() {
        return Math.max(4, 2 * Runtime.getRuntime().availableProcessors());
    }

    /** Holds a file for each running agent, so that a restarted daemon can kill it. */
    public Path operations() {
        return folders.run().resolve("operations");
    }

    public Path output() {
        return folders.run().resolve("output");
    }

    /** Holds a file for each fence device that is started on this node. */
    public Path devices() {
        return folders.run().resolve("devices");
    }

    /** The agents' working directory. */
    public Path work() {
        return folders.run().resolve("work");
    }
}
