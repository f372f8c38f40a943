package org.quorate.membership.keys;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.quorate.membership.NodeName;
import org.quorate.membership.Submission;
import org.quorate.membership.setup.CertificateAuthority;
import org.quorate.membership.setup.Pem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This voter's part in changing the keys: it offers, stores and confirms them, and may lead a rotation. */
public final class KeyExchange implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(KeyExchange.class);
    private static final Duration SUBMIT_LIMIT = Duration.ofSeconds(5);
    private static final Duration OFFER_LIMIT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(10);
    private static final Duration AGAIN = Duration.ofSeconds(1);
    /** How often a change is made again because a voter's confirmation came first. */
    private static final int ATTEMPTS = 8;

    private final NodeKeys keys;
    private final KeyLog log;
    private final AtomicBoolean isConfirming = new AtomicBoolean();
    private final AtomicBoolean isOffering = new AtomicBoolean();
    private final AtomicReference<Optional<KeyEntry.Ask>> asked = new AtomicReference<>(Optional.empty());
    private final Map<NodeName, Rotation.Applicant> offers = new ConcurrentHashMap<>();
    private volatile long asking;
    private volatile String trouble = "";
    private volatile Runnable listener = () -> {};
    private volatile Consumer<KeyEntry.Invite> host = _ -> {};
    private volatile boolean closing;

    public KeyExchange(NodeKeys keys, KeyLog log) {
        this.keys = keys;
        this.log = log;
    }

    public NodeKeys keys() {
        return keys;
    }

    /** Sets who is told when the keyring changes. It must not block. */
    public void tell(Runnable changed) {
        listener = changed;
    }

    /** Sets who is told when this voter is to expect a token. It must not block. */
    public void hostWith(Consumer<KeyEntry.Invite> desk) {
        host = desk;
    }

    /** Why this voter cannot store its keys. */
    public Optional<String> trouble() {
        return Optional.of(trouble).filter(why -> !why.isEmpty());
    }

    /** Takes an applied entry, without blocking. */
    public void heard(KeyEntry entry) {
        switch (entry) {
            case KeyEntry.Ask ask -> {
                asked.set(Optional.of(ask));
                answer();
            }
            case KeyEntry.Offer offer -> {
                if (offer.id() == asking) {
                    take(offer);
                }
            }
            case KeyEntry.Change _,KeyEntry.Taken _ -> changed();
            case KeyEntry.Invite invite -> {
                if (invite.host().equals(keys.held().self())) {
                    host.accept(invite);
                }
            }
            case KeyEntry.Checkpoint _ -> {
            }
        }
    }

    /** Signals that the replica has another keyring. */
    public void changed() {
        listener.run();
        if (isOwed() && isConfirming.compareAndSet(false, true)) {
            Thread.ofVirtual().name("keys").start(() -> {
                while (isOwed()) {
                    confirm();
                }
                isConfirming.set(false);
                changed();
            });
        }
    }

    private boolean isOwed() {
        return !closing && (!keys.isStored() || isBehind());
    }

    private boolean isBehind() {
        var held = keys.held();
        return log.agreed().filter(agreed -> agreed.newest().number() == held.keyring().newest().number()
                && agreed.behind().containsKey(held.self())).isPresent()
                && held.keyring().behind().containsKey(held.self());
    }

    private void confirm() {
        try {
            var held = keys.held();
            keys.store();
            trouble = "";
            if (isBehind()) {
                log.reconnectAll();
                submit(new KeyEntry.Taken(held.self(), held.keyring().newest().number()));
                await(() -> !isBehind() || !keys.held().equals(held), AGAIN);
            }
        } catch (IOException e) {
            notStored(e);
            LockSupport.parkNanos(AGAIN.toNanos());
        }
    }

    private void notStored(Exception e) {
        if (trouble.isEmpty()) {
            LOG.warn("new keys cannot be stored: {}", e.toString());
        }
        trouble = e.toString();
    }

    private void answer() {
        if (asked.get().isPresent() && isOffering.compareAndSet(false, true)) {
            Thread.ofVirtual().name("keys").start(() -> {
                asked.getAndSet(Optional.empty()).ifPresent(this::offer);
                isOffering.set(false);
                answer();
            });
        }
    }

    private void offer(KeyEntry.Ask ask) {
        if (closing || !keys.isSecure() || ask.generation() != keys.held().keyring().newest().number()) {
            return;
        }
        try {
            var key = keys.offer();
            var held = keys.held();
            submit(new KeyEntry.Offer(ask.id(), held.chain(), key,
                    Pem.proof(Pem.privateKey(held.own().privateKey()), claim(ask.id(), key))));
        } catch (IOException | GeneralSecurityException e) {
            notStored(e);
        }
    }

    private static String claim(long id, String key) {
        return "quorate offer " + id + " " + key;
    }

    private void take(KeyEntry.Offer offer) {
        try {
            var chain = Pem.certificates(offer.chain());
            keys.credentials().check(chain);
            if (Pem.proves(offer.proof(), chain.getFirst().getPublicKey(), claim(offer.id(), offer.key()))) {
                offers.put(new NodeName(CertificateAuthority.nameOf(chain.getFirst())),
                        new Rotation.Applicant(chain.getFirst(), Pem.publicKey(offer.key())));
            }
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            LOG.warn("an offered key is refused: {}", e.toString());
        }
    }

    /**
     * Changes all keys by one entry. Blocks for some seconds. The message of a failure says what to do.
     *
     * @return the voters that made no new private key, because they did not answer
     */
    public synchronized SortedSet<NodeName> rotate(Rotation rotation) throws IOException {
        int generation = keys.held().keyring().newest().number();
        for (var voter : rotation.voters()) {
            if (!rotation.present().contains(voter)) {
                var _ = absent(voter);
            }
        }
        offers.clear();
        asking = new SecureRandom().nextLong();
        agree(new KeyEntry.Ask(asking, generation));
        await(() -> offers.keySet().containsAll(rotation.present()), OFFER_LIMIT);
        var applicants = new TreeMap<>(offers);
        applicants.keySet().retainAll(rotation.voters());
        var silent = new TreeSet<>(rotation.voters());
        silent.removeAll(applicants.keySet());
        for (var voter : silent) {
            applicants.put(voter, absent(voter));
        }
        try {
            change(generation, held -> rotation.next(held, applicants, Instant.now()));
        } catch (GeneralSecurityException e) {
            throw new IOException("the keys cannot be made: " + e.getMessage(), e);
        }
        return silent;
    }

    /** A voter that does not answer gets its new secrets for the key that it has. */
    private Rotation.Applicant absent(NodeName voter) throws IOException {
        try {
            return keys.certificateOf(voter).map(known -> new Rotation.Applicant(known, known.getPublicKey()))
                    .orElseThrow(() -> new IOException("this node has never met " + voter + ", and cannot "
                            + "give it keys; start it, or: crm cluster remove " + voter));
        } catch (CertificateException e) {
            throw new IOException("the certificate of " + voter + " cannot be read", e);
        }
    }

    /** Has another node expect a token. Blocks for some seconds. */
    public void invite(KeyEntry.Invite invite) throws IOException {
        agree(invite);
    }

    /** Enters a new arbiter as restricted, before it gets any key. Blocks for some seconds. */
    public synchronized void restrict(NodeName arbiter, SortedSet<String> removed)
            throws IOException, GeneralSecurityException {
        var keyring = keys.held().keyring();
        if (!keyring.restricted().contains(arbiter)) {
            change(keyring.newest().number(), held -> held.keyring().restricting(arbiter, removed));
        }
    }

    @FunctionalInterface
    private interface Changing {

        Keyring next(HeldKeys held) throws GeneralSecurityException, IOException;
    }

    private void change(int generation, Changing how) throws IOException, GeneralSecurityException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            var held = keys.held();
            if (held.keyring().newest().number() != generation) {
                break;
            }
            var next = how.next(held);
            agree(new KeyEntry.Change(next));
            await(() -> keys.held().keyring().version() >= next.version(), SUBMIT_LIMIT);
            if (keys.held().keyring().newest().equals(next.newest())) {
                return;
            }
        }
        throw new IOException("another node has changed the keys meanwhile; see crm cluster health");
    }

    private void agree(KeyEntry entry) throws IOException {
        switch (submit(entry)) {
            case Submission.Agreed _ -> {
            }
            case Submission.Refused(var why) -> throw new IOException("nothing changed: " + why);
            case Submission.Unknown(var why) ->
                throw new IOException("the cluster did not answer (" + why + "); do it again");
        }
    }

    private Submission submit(KeyEntry entry) {
        return log.submit(entry, SUBMIT_LIMIT).toCompletableFuture().join();
    }

    private void await(BooleanSupplier condition, Duration limit) {
        long until = System.nanoTime() + limit.toNanos();
        while (!closing && !condition.getAsBoolean() && System.nanoTime() - until < 0) {
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    @Override
    public void close() {
        closing = true;
    }
}
