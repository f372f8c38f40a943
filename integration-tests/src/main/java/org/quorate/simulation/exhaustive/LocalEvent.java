package org.quorate.simulation.exhaustive;

import org.quorate.membership.NodeName;
import org.quorate.membership.lease.Message;
import org.quorate.state.Outcome;

/** An event on one host. */
sealed interface LocalEvent {

    /** The host checks its timers. */
    record Look() implements LocalEvent {}

    record Receive(NodeName from, Message message) implements LocalEvent {}

    /** An answer to the host is delayed. */
    record Delay(NodeName voter, Message.Answer answer) implements LocalEvent {}

    /** The delayed answer arrives. */
    record ReceiveLate(NodeName voter) implements LocalEvent {}

    /** The host applies the log up to this entry. */
    record CatchUp(Agreed to) implements LocalEvent {}

    /** The log has answered one of the host's submissions. */
    record Answered(int offer, Outcome outcome) implements LocalEvent {}

    /** The daemon is killed, if it runs, and restarts with an older state. */
    record Restart(Agreed from) implements LocalEvent {}

    /** An administrator requests a daemon restart that leaves resources running. */
    record RestartAsked() implements LocalEvent {}

    /** An administrator shuts the node down. */
    record LeaveAsked() implements LocalEvent {}

    record PowerLost() implements LocalEvent {}

    /** The machine is cut off, and a copy of its disk takes its place. */
    record Copied() implements LocalEvent {}

    /** One of the host's running agents ends. */
    record AgentEnds(MachineState.Agent agent, Ending ending) implements LocalEvent {}

    /** The outcome of an agent. */
    enum Ending {
        WELL,
        /** The agent reports failure. A promotion has happened anyway; a demotion has not. */
        BADLY
    }

    /** One time step has passed, and the guardian has enforced its deadline. */
    record TimePassed() implements LocalEvent {}
}
