package org.quorate.daemon.keys;

import java.io.IOException;
import java.security.GeneralSecurityException;
import org.quorate.api.control.ClusterKeys;
import org.quorate.daemon.enrolment.JoinKeys;
import org.quorate.membership.NodeName;
import org.quorate.membership.keys.HeldKeys;
import org.quorate.membership.keys.KeyEntry;
import org.quorate.membership.keys.KeyExchange;
import org.quorate.state.NodeStatus;
import org.quorate.state.Voter;

/** Gives the enrolment desk what it needs of the keys. */
public record KeptJoinKeys(KeyKeeper keeper, KeyExchange exchange) implements JoinKeys {

    @Override
    public HeldKeys held() {
        return exchange.keys().held();
    }

    @Override
    public Voter otherHost() throws IOException {
        var duties = keeper.ready();
        var host = duties.voters().all().stream().filter(voter -> voter.kind() == NodeStatus.Kind.NODE
                && !voter.name().equals(held().self()) && duties.members().contains(voter.name())).findFirst()
                .orElseThrow(() -> new IOException("no other data node is online to admit this one; start "
                        + "one"));
        if (keeper.generation() == 0) {
            keeper.rotate(ClusterKeys.Arbiters.AS_THEY_ARE);
        }
        return host;
    }

    @Override
    public void invite(KeyEntry.Invite invite) throws IOException {
        exchange.invite(invite);
    }

    @Override
    public void restrict(NodeName arbiter) throws IOException, GeneralSecurityException {
        exchange.restrict(arbiter, keeper.ready().removed());
    }
}
