package org.quorate.state.work;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.quorate.agent.ExitCode;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.Operation;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.text.TextMap;

/** The work of an action: a resource operation, a cancellation or a fencing. */
public sealed interface Work {

    /** The resource of the action; empty for fencing. */
    default Optional<ResourceId> subject() {
        return switch (this) {
            case Run run -> Optional.of(run.resource());
            case Cancel cancel -> Optional.of(cancel.resource());
            case Fence _ -> Optional.empty();
        };
    }

    /** The node that carries the action out. */
    default NodeName runsOn() {
        return switch (this) {
            case Run run -> run.node();
            case Cancel cancel -> cancel.node();
            case Fence fence -> fence.by();
        };
    }

    /** Whether that incarnation carries the action out. Any incarnation of its node may fence. */
    default boolean isFor(NodeName node, Incarnation incarnation) {
        return runsOn().equals(node) && switch (this) {
            case Run run -> run.incarnation().equals(incarnation);
            case Cancel cancel -> cancel.incarnation().equals(incarnation);
            case Fence _ -> true;
        };
    }

    /**
     * Runs an operation of a resource on a node. A monitor without an interval is a probe. A monitor with an
     * interval starts to recur, and its action ends with the first result.
     *
     * @param role the role after success: STARTED, UNPROMOTED or PROMOTED after a start, promote, demote or
     *     recurring monitor, and STOPPED after a stop; unused for a probe
     * @param told extra meta attributes for the agent: notify variables such as {@code notify_promote_uname},
     *     or the nodes of a migration; usually empty
     */
    record Run(NodeName node, Incarnation incarnation, ResourceId resource, Task task, Duration interval,
            Role role, Duration timeout, Map<String, String> told) implements Work {

        /** The meta attributes that name the nodes of a migration. Both halves get them. */
        public static final String SOURCE = "migrate_source";
        public static final String TARGET = "migrate_target";

        public Run {
            told = TextMap.sorted(told);
        }

        /** A run without extra meta attributes. */
        public Run(NodeName node, Incarnation incarnation, ResourceId resource, Task task, Duration interval,
                Role role, Duration timeout) {
            this(node, incarnation, resource, task, interval, role, timeout, TextMap.NONE);
        }

        /** A copy without the notify variables, which change with the other instances. */
        public Run untold() {
            return told.isEmpty() || isMigration()
                    ? this
                    : new Run(node, incarnation, resource, task, interval, role, timeout);
        }

        /** Whether it brings the service to its node: start or migrate_from. */
        public boolean isStart() {
            return task == Task.START || task == Task.MIGRATE_FROM;
        }

        /** Whether this is a stop or a demotion. */
        public boolean bringsDown() {
            return task == Task.STOP || task == Task.DEMOTE;
        }

        /** Whether it is migrate_to or migrate_from. */
        public boolean isMigration() {
            return task == Task.MIGRATE_TO || task == Task.MIGRATE_FROM;
        }

        /** Whether this is the migrate_to that matches the other run's migrate_from. */
        public boolean handsOverTo(Run other) {
            return task == Task.MIGRATE_TO && other.task == Task.MIGRATE_FROM
                    && resource.equals(other.resource)
                    && node.value().equals(other.told.get(SOURCE))
                    && other.node.value().equals(told.get(TARGET));
        }

        public boolean isProbe() {
            return task == Task.MONITOR && interval.isZero();
        }

        /** The exit code that the plan expects. */
        public ExitCode expected() {
            if (isProbe()) {
                return ExitCode.NOT_RUNNING;
            }
            return isRecurring() && role == Role.PROMOTED ? ExitCode.PROMOTED : ExitCode.OK;
        }

        public boolean isRecurring() {
            return task == Task.MONITOR && !interval.isZero();
        }

        /** {@code start_0}, {@code monitor_10000}, ... */
        public String key() {
            return Operation.key(task.word(), interval);
        }
    }

    /** Ends a recurring monitor on a node. */
    record Cancel(NodeName node, Incarnation incarnation, ResourceId resource, String key) implements Work {}

    /** Fences a node with a fence device. The node {@code by} runs the agent. */
    record Fence(NodeName target, Incarnation incarnation, NodeName by, ResourceId device, Duration timeout,
            FenceKind kind) implements Work {

        /** A fence action that reboots the node. */
        public Fence(NodeName target, Incarnation incarnation, NodeName by, ResourceId device,
                Duration timeout) {
            this(target, incarnation, by, device, timeout, FenceKind.REBOOT);
        }
    }

    /** What a fence device does to a node: option {@code fencing-action}. */
    enum FenceKind {
        /** The node is turned off and on again. */
        REBOOT,
        /** The node stays off until an operator turns it on. */
        OFF
    }

    /** The operations that a transition can contain. */
    enum Task {

        START("start"), STOP("stop"), MONITOR("monitor"), PROMOTE("promote"), DEMOTE("demote"),
        /** Tells an instance of a clone what is about to happen to the others, or has happened. */
        NOTIFY("notify"),
        /** The first half of a live migration, on the source. */
        MIGRATE_TO("migrate_to"),
        /** The second half of a live migration, on the target. */
        MIGRATE_FROM("migrate_from"),
        /** Applies changed parameters without a restart. */
        RELOAD("reload-agent");

        private final String word;

        Task(String word) {
            this.word = word;
        }

        /** Whether the node cancels the recurring monitors before it runs this task. */
        public boolean endsMonitors() {
            return switch (this) {
                case STOP, PROMOTE, DEMOTE, MIGRATE_TO -> true;
                case START, MONITOR, NOTIFY, MIGRATE_FROM, RELOAD -> false;
            };
        }

        /** The name of the operation in a configuration. */
        public String word() {
            return word;
        }
    }
}
