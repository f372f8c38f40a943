package org.quorate.membership.keys;

import java.time.Instant;
import org.quorate.membership.NodeName;

/** An entry of the log that concerns the keys. */
public sealed interface KeyEntry {

    /** Replaces the keyring whose version is one less. */
    record Change(Keyring keyring) implements KeyEntry {}

    /** Asks every voter for a new public key, to follow that generation. */
    record Ask(long id, int generation) implements KeyEntry {}

    /**
     * Answers the {@link Ask} of that id. Anyone may submit it, because it proves itself.
     *
     * @param chain the voter's present certificates, as PEM text
     * @param proof a signature of id and key, by the voter's present private key
     */
    record Offer(long id, String chain, String key, String proof) implements KeyEntry {}

    /** The voter has that generation on its disk, so nobody may use an older one in its name. */
    record Taken(NodeName voter, int generation) implements KeyEntry {}

    /** Asks a node to admit the machine that brings the token with this digest. */
    record Invite(NodeName host, String digest, Instant until) implements KeyEntry {}

    /** A data node's signature of the snapshot at that index, for an arbiter that cannot sign its own. */
    record Checkpoint(long index, String signature) implements KeyEntry {}
}
