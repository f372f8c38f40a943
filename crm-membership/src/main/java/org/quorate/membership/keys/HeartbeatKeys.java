package org.quorate.membership.keys;

import java.util.HashMap;
import java.util.List;
import java.util.function.Predicate;
import javax.crypto.SecretKey;
import org.quorate.membership.NodeName;

/** Chooses the keys of heartbeats. Only one thread may use it. */
public interface HeartbeatKeys {

    SecretKey signing(NodeName to);

    /** Whether one of the keys that the sender may use fits. */
    boolean verifies(NodeName from, Predicate<SecretKey> fits);

    /** One key for all voters. */
    static HeartbeatKeys shared(byte[] bytes) {
        var key = Secret.key(bytes);
        return new HeartbeatKeys() {

            @Override
            public SecretKey signing(NodeName to) {
                return key;
            }

            @Override
            public boolean verifies(NodeName from, Predicate<SecretKey> fits) {
                return fits.test(key);
            }
        };
    }

    /** Each peer gets the newest generation that it has: by the keyring, or because it has used it. */
    static HeartbeatKeys of(NodeKeys keys) {
        var heard = new HashMap<NodeName, Integer>();
        return new HeartbeatKeys() {

            @Override
            public SecretKey signing(NodeName to) {
                var present = keys.accepted().getFirst();
                int has = Math.max(present.keys().keyring().floor(to), heard.getOrDefault(to, 0));
                var usable = present.heartbeats().with(to);
                for (var each : usable) {
                    if (each.generation() <= has) {
                        return each.sending();
                    }
                }
                return usable.getLast().sending();
            }

            @Override
            public boolean verifies(NodeName from, Predicate<SecretKey> fits) {
                for (var rules : keys.accepted()) {
                    for (var each : rules.heartbeats().with(from)) {
                        if (anyFits(each.receiving(), fits)) {
                            if (each.generation() > heard.getOrDefault(from, 0)) {
                                heard.put(from, each.generation());
                            }
                            return true;
                        }
                    }
                }
                return false;
            }
        };
    }

    private static boolean anyFits(List<SecretKey> keys, Predicate<SecretKey> fits) {
        for (var key : keys) {
            if (fits.test(key)) {
                return true;
            }
        }
        return false;
    }
}
