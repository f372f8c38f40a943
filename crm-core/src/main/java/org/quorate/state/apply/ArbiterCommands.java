package org.quorate.state.apply;

import java.util.Set;
import org.quorate.membership.NodeName;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.RuleChange;

/** The commands that count without a data node's signature. None changes what runs where, or who votes. */
public final class ArbiterCommands {

    private ArbiterCommands() {}

    /** Whether these restricted arbiters may submit the command. */
    public static boolean areOpenTo(Set<NodeName> arbiters, Command command) {
        return switch (command) {
            case Command.NodeJoined joined -> arbiters.contains(joined.node())
                    && joined.traits().kind() == NodeStatus.Kind.ARBITER
                    && joined.traits().featureLevel() >= RuleChange.KEYRING.level();
            case Command.NodeLeaving leaving -> arbiters.contains(leaving.node());
            case Command.NodeRestarting restarting -> arbiters.contains(restarting.node());
            case Command.NodeLeft left -> arbiters.contains(left.node());
            case Command.TermsTaken taken -> arbiters.contains(taken.node());
            case Command.SilenceNoted _,Command.InquiryAnswered _ -> !arbiters.isEmpty();
            default -> false;
        };
    }
}
