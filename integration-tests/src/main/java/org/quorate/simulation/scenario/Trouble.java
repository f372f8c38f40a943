package org.quorate.simulation.scenario;

import java.util.List;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.simulation.environment.AgentBehaviour.Defect;
import org.quorate.simulation.environment.Network.Kind;
import org.quorate.simulation.environment.Network.Way;
import org.quorate.simulation.environment.Network.Weather;

/** A fault or an operator's action, drawn before the run starts. Times are in nanoseconds. */
public sealed interface Trouble {

    /** The start time. */
    long at();

    record PowerLoss(long at, long length, NodeName node) implements Trouble {}

    record DaemonKilled(long at, long length, NodeName node) implements Trouble {}

    /** The daemon is paused with SIGSTOP and resumed with SIGCONT. */
    record DaemonStopped(long at, long length, NodeName node) implements Trouble {}

    /** A pause between the next decision to start a resource and the start itself. */
    record StoppedAtStart(long at, long length, NodeName node) implements Trouble {}

    record Cut(long at, long length, List<Kind> kinds, List<Way> ways) implements Trouble {

        public Cut {
            kinds = List.copyOf(kinds);
            ways = List.copyOf(ways);
        }
    }

    record BadWeather(long at, long length, Weather weather) implements Trouble {}

    record SlowDisk(long at, long length, NodeName node, long slowest) implements Trouble {}

    record FullDisk(long at, long length, NodeName node) implements Trouble {}

    /** The machine loses its log permanently. Its marker stops it from voting again under its old number. */
    record WipedDisk(long at, NodeName node) implements Trouble {}

    /** The machine returns with a disk copy that lacks entries which it had acknowledged. */
    record StaleDisk(long at, NodeName node) implements Trouble {}

    /** The node takes a snapshot and purges its log. */
    record SnapshotTaken(long at, NodeName node) implements Trouble {}

    /** An administrator adds a voter. Its daemon starts after {@code length}. */
    record VoterComes(long at, long length, NodeName node) implements Trouble {}

    /** An administrator stops a node and removes it from the voters. */
    record VoterGoes(long at, NodeName node) implements Trouble {}

    /** A running voter loses its data and is replaced. Its daemon starts after {@code length}. */
    record VoterReplaced(long at, long length, NodeName node) implements Trouble {}

    record BadAgents(long at, long length, NodeName node, Defect defect) implements Trouble {}

    /** All services on the node crash. */
    record ServicesDie(long at, NodeName node) implements Trouble {}

    record LaggingReplica(long at, long length, NodeName node, long lag) implements Trouble {}

    /** The action results of this life of the daemon are delayed by {@code length}. */
    record LateResults(long at, long length, NodeName node) implements Trouble {}

    record SlowLoop(long at, long length, NodeName node, long slowest) implements Trouble {}

    /** Each decision of the DC takes up to {@code slowest}. */
    record SlowDecisions(long at, long length, long slowest) implements Trouble {}

    record WallClockSet(long at, NodeName node, long by) implements Trouble {}

    /** An administrator stops the daemon cleanly; its supervisor starts it again later. */
    record Leave(long at, NodeName node) implements Trouble {}

    /** No packet passes anywhere. */
    record Blackout(long at, long length) implements Trouble {}

    /** No write to the node's log completes. */
    record StalledDisk(long at, long length, NodeName node) implements Trouble {}

    /** All daemons are asked to leave at once. Each returns {@code length} after its exit. */
    record AllShutDown(long at, long length) implements Trouble {}

    /** An administrator restarts the daemon, and its resources keep running. */
    record Restart(long at, NodeName node) implements Trouble {}

    /** An administrator upgrades one node after the other. */
    record Upgrade(long at) implements Trouble {}

    /** An administrator restarts the services that are in maintenance. They escape the guardian. */
    record RestartedByHand(long at) implements Trouble {}

    /** A fence device misbehaves. */
    record BadSwitch(long at, long length, ResourceId device,
            SwitchFault fault) implements Trouble {}

    /** One disk of the witness, or its object, misbehaves towards these nodes as a fence device can. */
    record BadWitness(long at, long length, List<NodeName> nodes, int copy,
            SwitchFault fault) implements Trouble {}

    /**
     * A machine is unplugged. After {@code length} an operator confirms it dead. After the same time again it
     * is plugged in, whether or not the cluster has processed the confirmation.
     */
    record ConfirmedDead(long at, long length, NodeName node) implements Trouble {}

    record Operation(long at, Act act, NodeName node) implements Trouble {}

    /** A fault that is triggered by an event, at a critical moment. */
    record Ambush(long at, long length, Moment moment, int afterTimes, Reaction reaction,
            long delay) implements Trouble {}

    /** A fault whose machine is chosen by its role when the fault begins. */
    record Strike(long at, long length, Target target, Reaction reaction) implements Trouble {}

    /** The role of the machine to hit. */
    enum Target {
        /** The machine on which the first resource is active. */
        ACTIVE, LEADER,
        /** A machine on which no resource is active. */
        IDLE,
        /** The founding voter that is cut off together with the active machine. */
        PARTNER
    }

    /** The events that can trigger a fault. Each concerns one machine. */
    enum Moment {
        /** This voter has answered a takeover question. */
        VOTER_CONFIRMS,
        /** A start was adopted for this machine. */
        START_ADOPTED,
        /** A stop was adopted for this machine. */
        STOP_ADOPTED,
        /** This machine was declared lost. */
        DECLARED_LOST,
        /** This machine is about to start a resource. */
        STARTS,
        /** This machine has joined. */
        JOINED,
        /** A resource has become active on this machine. */
        ACTIVE,
        /** The voter list has changed. The machine concerned is one with an active resource. */
        VOTERS_CHANGED
    }

    /** The fault that is injected into the chosen machine. */
    enum Reaction {
        RESTART_DAEMON, POWER_LOSS, CUT, CUT_LOG, CUT_FROM_ONE, STOP_DAEMON, LAG, HANGING_AGENTS, //
        /** The machine and one other voter of the set-up are cut off from all others. */
        CUT_OFF_WITH_ONE,
        /** The DC declares the machine lost although it holds a lease, as after a long stall of its log. */
        LOST_WITH_A_LEASE
    }

    /** The operator's commands. */
    enum Act {
        WRITE, MOVE, RESTART, CLEANUP, REFRESH, STANDBY, ONLINE, STOP, START, SLOWER, FASTER, //
        MAINTAIN, END_MAINTENANCE, UNMANAGE, MANAGE, //
        LONG_GRACE, SHORT_GRACE, NO_GRACE, STOP_ON_LEASE_LOSS, PAUSE_ON_LEASE_LOSS
    }

    /** A way in which a fence device misbehaves. */
    enum SwitchFault {
        /** The device reports a failure. */
        FAILS,
        /** The request never reaches the device. */
        REQUEST_LOST,
        /** The device cuts the power, but its answer is lost. */
        ANSWER_LOST,
        /** The device cuts the power promptly, but answers much later. */
        ANSWERS_LATE,
        /** The device is slow, and may act after the timeout. */
        SLOW
    }
}
