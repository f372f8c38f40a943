package org.quorate.daemon.enrolment;

import java.io.IOException;
import java.security.GeneralSecurityException;
import org.quorate.membership.NodeName;
import org.quorate.membership.keys.HeldKeys;
import org.quorate.membership.keys.KeyEntry;
import org.quorate.state.Voter;

/** The keys, as far as admitting a machine needs them. */
public interface JoinKeys {

    HeldKeys held();

    /** Another data node that can admit machines. If only one node has the CA, this changes the keys. */
    Voter otherHost() throws IOException;

    /** Has that node expect a token. Blocks for some seconds. */
    void invite(KeyEntry.Invite invite) throws IOException;

    /** Enters an awaited voter as a restricted arbiter. Blocks for some seconds. */
    void restrict(NodeName arbiter) throws IOException, GeneralSecurityException;
}
