package org.quorate.membership.keys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.NodeName;
import org.quorate.membership.setup.ClusterKey;
import org.quorate.membership.setup.DurableFile;
import org.quorate.membership.setup.Pem;
import org.quorate.membership.setup.Security;

/** This voter's keys, as they change while it runs. Thread-safe. */
public final class NodeKeys {

    /** How long the former rules still pass a peer, so that nothing in flight is lost to a change. */
    private static final Duration LEEWAY = Duration.ofSeconds(5);

    private final Security security;
    private final SeenCertificates seen;
    private final Object storing = new Object();
    /** The present keys first, then those within the leeway. */
    private volatile List<InForce> inForce;
    private volatile HeldKeys stored;

    /** The keys with what derives from them. Without security there are no credentials. */
    record InForce(HeldKeys keys, Optional<Credentials> credentials, PairKeys heartbeats, long endedAt) {}

    private NodeKeys(Security security, HeldKeys keys, Path dataFolder) {
        this.security = security;
        seen = new SeenCertificates(dataFolder.resolve("certificates"));
        stored = keys;
        inForce = List.of(inForce(keys));
    }

    /** Reads the keys. {@code cluster} distinguishes clusters that run without security. */
    public static NodeKeys open(Security security, HeldKeys.Bearer bearer, String cluster, Path dataFolder)
            throws LogStartFailed {
        return new NodeKeys(security, security instanceof Security.Secured files
                ? OwnFiles.read(files, bearer)
                : OwnFiles.atSetUp(bearer, ClusterKey.read(security, cluster), "", HeldKeys.Identity.NONE),
                dataFolder);
    }

    /** Refuses keys that the other voters would refuse. */
    public void check(UUID cluster) throws LogStartFailed {
        if (security instanceof Security.Secured files) {
            OwnFiles.check(files, credentials(), cluster, held().self());
        }
    }

    /** Why the files, as they are now, would not give this voter its keys again. */
    public Optional<String> obstacleToRestart() {
        try {
            if (security instanceof Security.Secured files) {
                var _ = OwnFiles.read(files, held().bearer());
            }
            return Optional.empty();
        } catch (LogStartFailed e) {
            return Optional.of(e.what() + ": " + e.file());
        }
    }

    private InForce inForce(HeldKeys keys) {
        try {
            return new InForce(keys, isSecure() ? Optional.of(new Credentials(keys)) : Optional.empty(),
                    new PairKeys(keys), 0);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the keyring has a broken certificate", e);
        }
    }

    public boolean isSecure() {
        return security instanceof Security.Secured;
    }

    public HeldKeys held() {
        return inForce.getFirst().keys();
    }

    /** Only with security. */
    public Credentials credentials() {
        return inForce.getFirst().credentials().orElseThrow();
    }

    List<InForce> accepted() {
        var all = inForce;
        if (all.size() == 1) {
            return all;
        }
        return isRecent(all.get(1))
                ? all.stream().filter(each -> each.equals(all.getFirst()) || isRecent(each)).toList()
                : all.subList(0, 1);
    }

    private static boolean isRecent(InForce former) {
        return System.nanoTime() - former.endedAt() < LEEWAY.toNanos();
    }

    /** Checks a peer's certificates. Returns what has passed them; they stay good while that is present. */
    public Credentials check(List<X509Certificate> shown) throws CertificateException {
        var all = accepted().stream().flatMap(each -> each.credentials().stream()).toList();
        for (var each : all.subList(0, all.size() - 1)) {
            try {
                each.check(shown);
                return each;
            } catch (CertificateException _) {
                // Older rules may pass it.
            }
        }
        all.getLast().check(shown);
        return all.getLast();
    }

    /** Remembers a peer's certificate, so that keys can be changed while that peer is off. */
    public void saw(X509Certificate certificate) {
        if (Credentials.isIssuedBy(certificate, credentials().authority())) {
            seen.note(certificate);
        }
    }

    /** The newest certificate of a voter that this one knows. */
    Optional<X509Certificate> certificateOf(NodeName voter) throws CertificateException {
        if (voter.equals(held().self())) {
            return Optional.of(credentials().chain().getFirst());
        }
        var met = seen.of(voter).filter(each -> Credentials.isIssuedBy(each, credentials().authority()));
        var granted = held().keyring().newest().certificates().get(voter);
        return met.isPresent() || granted == null ? met : Optional.of(Pem.certificate(granted));
    }

    /** When the first certificate of the CA and these voters ends, as far as this one knows them. */
    public Instant firstEnd(Collection<NodeName> voters) throws CertificateException {
        var first = credentials().authority().getNotAfter().toInstant();
        for (var voter : voters) {
            var end = certificateOf(voter).map(each -> each.getNotAfter().toInstant()).orElse(first);
            first = end.isBefore(first) ? end : first;
        }
        return first;
    }

    /** Follows a keyring of the log. False if that leaves this voter without keys. */
    public synchronized boolean follow(Keyring agreed) {
        var next = held().under(agreed);
        next.filter(keys -> !keys.equals(held())).ifPresent(this::replace);
        return next.isPresent();
    }

    private void replace(HeldKeys keys) {
        var all = new ArrayList<>(accepted());
        var last = all.removeFirst();
        all.addAll(0, List.of(inForce(keys),
                new InForce(last.keys(), last.credentials(), last.heartbeats(), System.nanoTime())));
        inForce = List.copyOf(all);
    }

    /** The public key that this voter wants next. Its private key is on disk when this returns. */
    String offer() throws IOException, GeneralSecurityException {
        var offered = offered();
        store();
        return offered.shown();
    }

    private synchronized HeldKeys.Identity offered() throws GeneralSecurityException {
        if (held().offered().shown().isEmpty()) {
            var made = Pem.newKeys();
            replace(held().offering(new HeldKeys.Identity(Pem.text(made.getPublic()),
                    Pem.text(made.getPrivate()))));
        }
        return held().offered();
    }

    boolean isStored() {
        return stored.equals(held());
    }

    /**
     * Writes the present keys. After a rotation, the secrets of the set-up go, and its certificates are kept
     * up to date for operators.
     */
    void store() throws IOException {
        synchronized (storing) {
            var keys = held();
            if (!stored.equals(keys) && security instanceof Security.Secured files) {
                DurableFile.replaceSecret(KeyFile.beside(files.clusterKey()), KeyFile.text(keys));
                if (keys.keyring().newest().number() > 0) {
                    Files.deleteIfExists(files.clusterKey());
                    Files.deleteIfExists(files.privateKey());
                    DurableFile.replaceSecret(files.authority(), keys.keyring().newest().authority());
                    DurableFile.replaceSecret(files.certificate(), keys.own().shown());
                }
            }
            stored = keys;
        }
    }
}
