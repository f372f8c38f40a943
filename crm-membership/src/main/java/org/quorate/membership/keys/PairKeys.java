package org.quorate.membership.keys;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.SecretKey;
import org.quorate.membership.NodeName;

/** The heartbeat keys between this voter and each other, under one keyring. Thread-safe. */
final class PairKeys {

    /** Anyone can put a name into a datagram. */
    private static final int MOST_KEPT = 32;

    /** The keys of one generation. */
    record Both(int generation, SecretKey sending, List<SecretKey> receiving) {}

    private final HeldKeys keys;
    private final Map<NodeName, List<Both>> kept = new ConcurrentHashMap<>();

    PairKeys(HeldKeys keys) {
        this.keys = keys;
    }

    /** For each generation that either of the two may still use, newest first. */
    List<Both> with(NodeName peer) {
        var known = kept.get(peer);
        if (known != null) {
            return known;
        }
        if (kept.size() > MOST_KEPT) {
            kept.clear();
        }
        return kept.computeIfAbsent(peer, _ -> {
            int floor = Math.min(keys.keyring().floor(peer), keys.keyring().floor(keys.self()));
            return keys.keyring().generations().reversed().stream().filter(each -> each.number() >= floor)
                    .flatMap(each -> keys.grant().of(each).map(secret -> both(each, secret, peer)).stream())
                    .toList();
        });
    }

    private Both both(Generation generation, Secret secret, NodeName peer) {
        var self = keys.self();
        boolean isRestricted = generation.restricted().contains(peer);
        if (!secret.isWhole()) {
            var key = isRestricted ? secret.heartbeatsOfArbiters() : secret.heartbeats(self, peer);
            return new Both(generation.number(), key, List.of(key));
        }
        var theirs = secret.heartbeats(peer, self);
        if (isRestricted) {
            return new Both(generation.number(), theirs, List.of(theirs));
        }
        // A node that has just joined from the set-up's folder does not know yet who is restricted.
        return generation.number() == 0
                ? new Both(0, Secret.key(secret.bytes()), List.of(Secret.key(secret.bytes()), theirs))
                : new Both(generation.number(), secret.heartbeats(self, peer), List.of(theirs));
    }
}
