package org.quorate.dc;

import java.time.Instant;
import org.quorate.membership.NodeName;
import org.quorate.state.Command;

/** A side effect that the controller asks its caller to perform. */
public sealed interface DcEffect {

    /** Propose the command to the log, then send a {@link DcEvent.ProposalEnded} with the same number. */
    record Propose(long proposal, Command command) implements DcEffect {}

    /** Wake the controller at that time. This replaces an earlier request. */
    record WakeAt(Instant when) implements DcEffect {}

    /** Hand the leadership of the log to that voter. */
    record TransferLeadership(NodeName to) implements DcEffect {}

    /** A line for the operator's log. */
    record Say(String line) implements DcEffect {}
}
