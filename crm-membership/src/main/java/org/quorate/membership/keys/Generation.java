package org.quorate.membership.keys;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.membership.NodeName;

/**
 * The public part of one set of keys. Generation 0 is that of the set-up.
 *
 * @param authority the certificate of its CA, as PEM text
 * @param link the certificates that lead from the generation before to this CA
 * @param fingerprint identifies its {@link Secret}
 * @param restricted the arbiters that lack its secret
 * @param certificates those of the voters that took part in a rotation
 */
public record Generation(int number, String authority, String link, String fingerprint,
        SortedSet<NodeName> restricted, SortedMap<NodeName, String> certificates) {

    public Generation {
        restricted = Collections.unmodifiableSortedSet(new TreeSet<>(restricted));
        certificates = Collections.unmodifiableSortedMap(new TreeMap<>(certificates));
    }

    Generation restricting(NodeName arbiter) {
        var more = new TreeSet<>(restricted);
        more.add(arbiter);
        return new Generation(number, authority, link, fingerprint, more, certificates);
    }

    Generation with(SortedMap<NodeName, String> known) {
        return new Generation(number, authority, link, fingerprint, restricted, known);
    }
}
