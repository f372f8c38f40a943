package org.quorate.membership.keys;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;
import org.quorate.membership.setup.CertificateAuthority;
import org.quorate.membership.setup.Pem;

/**
 * One change of all keys.
 *
 * @param voters all who get the new keys, listed or awaited
 * @param present those of them who are waited for, to offer a new key of their own
 * @param restricting the arbiters that become restricted
 * @param removed names the voters that have been removed; see {@link Keyring#outlived}
 */
public record Rotation(SortedSet<NodeName> voters, SortedSet<NodeName> present,
        SortedSet<NodeName> restricting,
        SortedSet<String> removed) {

    private static final int SECRET_BYTES = 32;

    /** A voter's present certificate, and the key that its next one is for. */
    record Applicant(X509Certificate certificate, PublicKey key) {}

    /** The keyring that follows the one of these keys. */
    Keyring next(HeldKeys keys, Map<NodeName, Applicant> applicants, Instant now)
            throws GeneralSecurityException, IOException {
        var before = keys.keyring();
        var authority = CertificateAuthority.successorOf(before.newest().authority());
        var bytes = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(bytes);
        var secret = Secret.of(before.newest().number() + 1, bytes);
        var behind = new TreeMap<NodeName, Integer>();
        var former = new TreeMap<>(before.newest().certificates());
        var certificates = new TreeMap<NodeName, String>();
        for (var applicant : applicants.entrySet()) {
            var voter = applicant.getKey();
            behind.put(voter, before.floor(voter));
            if (!before.behind().containsKey(voter)) {
                former.put(voter, Pem.text(applicant.getValue().certificate()));
            }
            certificates.put(voter, authority.certify(voter.value(), applicant.getValue().key(), now));
        }
        former.keySet().retainAll(voters);
        var generations = new ArrayList<>(before.generations());
        generations.add(generations.removeLast().with(former));
        generations.add(new Generation(secret.generation(), authority.own(), link(keys, authority, now),
                secret.fingerprint(), restricted(before), certificates));
        var needed = inUse(generations, behind);
        var whole = new Grant(Stream.concat(Stream.of(secret), keys.grant().secrets().stream()).toList(),
                authority.key());
        var grants = new TreeMap<NodeName, String>();
        for (var applicant : applicants.entrySet()) {
            grants.put(applicant.getKey(),
                    whole.seenBy(applicant.getKey(), needed).encryptedFor(applicant.getValue().key()));
        }
        return new Keyring(before.version() + 1, needed, behind, grants, removed);
    }

    private static List<Generation> inUse(List<Generation> generations, SortedMap<NodeName, Integer> behind)
            throws IOException {
        var needed = Keyring.needed(generations, behind);
        if (needed.size() > Keyring.MOST_GENERATIONS) {
            var last = Collections.min(behind.entrySet(), Map.Entry.comparingByValue()).getKey();
            throw new IOException(last + " has missed " + (Keyring.MOST_GENERATIONS - 1) + " changes of "
                    + "keys, which is the limit; start it, or: crm cluster remove " + last);
        }
        return needed;
    }

    private SortedSet<NodeName> restricted(Keyring before) {
        var restricted = new TreeSet<>(before.restricted());
        restricted.addAll(restricting);
        restricted.retainAll(voters);
        return restricted;
    }

    private static String link(HeldKeys keys, CertificateAuthority next, Instant now)
            throws GeneralSecurityException {
        var last = keys.authority();
        return last.isPresent()
                ? last.get().vouchFor(next, now)
                : CertificateAuthority.of(keys.own().shown(), keys.own().privateKey()).vouchFor(next, now)
                        + keys.own().shown();
    }
}
