package org.quorate.state;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.quorate.agent.ExitCode;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.Operation;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.TextMap;

/** What an action does. */
public sealed interface Work {

    /** The resource that it is done with; none for fencing. */
    default Optional<ResourceId> subject() {
        return switch (this) {
            case Run run -> Optional.of(run.resource());
            case Cancel cancel -> Optional.of(cancel.resource());
            case Fence _ -> Optional.empty();
        };
    }

    /**
     * Runs an operation of a resource on a node. A monitor without interval is a probe. A monitor with an
     * interval starts to recur; it is done with its first result.
     *
     * @param role the role that the resource has when all is well: STARTED, UNPROMOTED or PROMOTED after a
     *        start, promote, demote or recurring monitor, STOPPED after a stop; of no meaning for a probe
     * @param told what the agent is told of the other instances of its clone, by name
     *        ({@code notify_promote_uname}, ...), or where a migration leads; empty for most
     */
    record Run(NodeName node, Incarnation incarnation, ResourceId resource, Task task, Duration interval,
            Role role, Duration timeout, Map<String, String> told) implements Work {

        /** What both halves of a migration are told: the nodes between which it is. */
        public static final String SOURCE = "migrate_source";
        public static final String TARGET = "migrate_target";

        public Run {
            told = TextMap.sorted(told);
        }

        /** Told nothing. */
        public Run(NodeName node, Incarnation incarnation, ResourceId resource, Task task, Duration interval,
                Role role, Duration timeout) {
            this(node, incarnation, resource, task, interval, role, timeout, TextMap.NONE);
        }

        /** The same as far as it changes something: others may have changed meanwhile. */
        public Run untold() {
            return told.isEmpty() || isMigration()
                    ? this
                    : new Run(node, incarnation, resource, task, interval, role, timeout);
        }

        /** Whether its node has the service from then on: started there, or taken over from another. */
        public boolean isStart() {
            return task == Task.START || task == Task.MIGRATE_FROM;
        }

        /** One half of a live migration; what it is told is where from and where to. */
        public boolean isMigration() {
            return task == Task.MIGRATE_TO || task == Task.MIGRATE_FROM;
        }

        /** Whether this is the half of a migration that hands over what the other one takes. */
        public boolean handsOverTo(Run other) {
            return task == Task.MIGRATE_TO && other.task == Task.MIGRATE_FROM
                    && resource.equals(other.resource)
                    && node.value().equals(other.told.get(SOURCE))
                    && other.node.value().equals(told.get(TARGET));
        }

        public boolean isProbe() {
            return task == Task.MONITOR && interval.isZero();
        }

        /** What its agent ends with when all is as planned. */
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

    /** Makes sure that a node is off, by a fence device; run by the node {@code by}. */
    record Fence(NodeName target, Incarnation incarnation, NodeName by, ResourceId device, Duration timeout,
            FenceKind kind) implements Work {

        /** One that turns the node on again. */
        public Fence(NodeName target, Incarnation incarnation, NodeName by, ResourceId device,
                Duration timeout) {
            this(target, incarnation, by, device, timeout, FenceKind.REBOOT);
        }
    }

    /** What a fence device does to a node: option {@code fencing-action}. */
    enum FenceKind {
        /** It comes back by itself. */
        REBOOT,
        /** It stays off until somebody turns it on. */
        OFF
    }

    /** The operations that a transition orders. */
    enum Task {

        START("start"), STOP("stop"), MONITOR("monitor"), PROMOTE("promote"), DEMOTE("demote"),
        /** Tells an instance of a clone what is about to happen to the others, or has happened. */
        NOTIFY("notify"),
        /** Hands a service over to another node while it goes on. */
        MIGRATE_TO("migrate_to"),
        /** Takes over what another node has handed over. */
        MIGRATE_FROM("migrate_from"),
        /** Gives the agent changed parameters while its service goes on. */
        RELOAD("reload-agent");

        private final String word;

        Task(String word) {
            this.word = word;
        }

        /** Whether the node ends the monitors that recur, before it begins. */
        public boolean endsMonitors() {
            return switch (this) {
                case STOP, PROMOTE, DEMOTE, MIGRATE_TO -> true;
                case START, MONITOR, NOTIFY, MIGRATE_FROM, RELOAD -> false;
            };
        }

        /** As operations are named in a configuration. */
        public String word() {
            return word;
        }
    }
}
