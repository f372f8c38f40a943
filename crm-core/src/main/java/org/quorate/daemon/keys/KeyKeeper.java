package org.quorate.daemon.keys;

import java.io.IOException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.control.ClusterKeys;
import org.quorate.api.routes.Watch;
import org.quorate.daemon.ports.ApiCertificates;
import org.quorate.daemon.process.Crash;
import org.quorate.membership.Leadership;
import org.quorate.membership.NodeName;
import org.quorate.membership.assembly.MembershipAssembly;
import org.quorate.membership.keys.KeyExchange;
import org.quorate.membership.keys.NodeKeys;
import org.quorate.metrics.Metrics;
import org.quorate.model.SealedValues;
import org.quorate.state.Access;
import org.quorate.state.ConfigurationChange.Origin;
import org.quorate.state.NodeStatus;
import org.quorate.state.Voter;
import org.quorate.transition.Readiness;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the keys when asked. On the leader it also does that by itself, before certificates end and after a
 * voter was removed, and seals values again. On a restricted arbiter it gives the leadership away.
 */
public final class KeyKeeper implements ClusterKeys, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(KeyKeeper.class);
    private static final Duration WARNING = Duration.ofDays(180);
    private static final Duration LOOK_EVERY = Duration.ofHours(1);
    /** The pause after a rotation that failed. */
    private static final Duration AGAIN = Duration.ofSeconds(10);
    private static final Duration REST = Duration.ofSeconds(1);
    private static final Duration HAND_OVER_EVERY = Duration.ofMillis(250);
    /** How often one data node is tried before the next. */
    private static final int HAND_OVERS = 4;
    private static final Duration STEP_LIMIT = Duration.ofSeconds(10);

    private final ClusterControl control;
    private final MembershipAssembly membership;
    private final KeyExchange exchange;
    private final NodeKeys keys;
    private final ClusterVault vault;
    private final Semaphore signals = new Semaphore(0);
    private volatile boolean closing;
    /** The configuration and generation in which nothing was left to seal; guarded by this. */
    private List<Long> sealedIn = List.of();

    public KeyKeeper(ClusterControl control, MembershipAssembly membership, ClusterVault vault) {
        this.control = control;
        this.membership = membership;
        this.vault = vault;
        exchange = membership.exchange();
        keys = exchange.keys();
    }

    public void start() {
        if (keys.isSecure()) {
            Thread.ofVirtual().name("keys").uncaughtExceptionHandler(Crash::end).start(this::work);
        }
    }

    /** Signals a change of the state, the keys or the leader. Thread-safe; returns at once. */
    public void update() {
        if (signals.availablePermits() == 0 && leads()) {
            signals.release();
        }
    }

    private boolean leads() {
        return !closing && membership.log().leadership() instanceof Leadership.Leads;
    }

    KeyDuties duties() {
        var state = control.state();
        return new KeyDuties(state, state.voters().or(control.votersAtSetUp(), Instant.now()),
                keys.held().keyring());
    }

    private void work() {
        try {
            while (!closing) {
                for (int attempt = 0; leads() && keys.held().isRestricted(); attempt++) {
                    handOver(attempt / HAND_OVERS);
                    Thread.sleep(HAND_OVER_EVERY);
                }
                if (leads() && !keepSoon()) {
                    Thread.sleep(AGAIN);
                    continue;
                }
                var _ = signals.tryAcquire(LOOK_EVERY.toSeconds(), TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void handOver(int turn) {
        Set<NodeName> answering = membership.votersAnswering();
        var nodes = duties().voters().all().stream().filter(voter -> voter.kind() == NodeStatus.Kind.NODE)
                .map(Voter::name).filter(answering::contains).toList();
        if (!nodes.isEmpty()) {
            membership.handOver(nodes.get(turn % nodes.size()));
        }
    }

    /** Waits a moment first, so that a busy log does not cause a look at every entry. */
    private boolean keepSoon() throws InterruptedException {
        if (!keys.held().isRestricted()) {
            Thread.sleep(REST);
        }
        return !leads() || keys.held().isRestricted() || keep();
    }

    /** False if something is due and has failed. */
    private synchronized boolean keep() {
        var duties = duties();
        try {
            boolean areEnding = Instant.now().plus(KeyDuties.RENEWAL).isAfter(keys.firstEnd(duties.all()));
            if ((areEnding || duties.isRotationOwed())
                    && duties.members().contains(keys.held().self())) {
                exchange.rotate(duties.rotation(Arbiters.AS_THEY_ARE));
                LOG.info("the keys are changed why=\"{}\"",
                        areEnding ? "a certificate ends within a year" : "a voter was removed");
            }
            sealAgain();
            return true;
        } catch (IOException | CertificateException e) {
            LOG.warn("the keys are not changed yet: {}", e.getMessage());
            return false;
        }
    }

    /** Waits for an idle cluster: a start that is under way would report the old text, and be repeated. */
    private void sealAgain() throws IOException {
        var state = control.state();
        var now = List.of(state.cib().version(), (long) generation());
        if (generation() == 0 || now.equals(sealedIn) || !Readiness.isComplete(state.progress())) {
            return;
        }
        var edit = Resealing.of(state, vault::sealedAgain,
                new Origin("quorated", keys.held().self().value(), "rotate-keys"), Instant.now());
        if (edit.isEmpty()) {
            sealedIn = now;
            return;
        }
        var answer = control.submit(edit.get(), STEP_LIMIT).toCompletableFuture().join();
        await(() -> control.state().cib().version() != state.cib().version());
        if (control.state().cib().version() == state.cib().version()) {
            throw new IOException("values are not sealed again: " + answer);
        }
    }

    private void await(BooleanSupplier condition) {
        try {
            new Watch(control).until(() -> closing || condition.getAsBoolean(), STEP_LIMIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Throws if the keys cannot be changed now. */
    KeyDuties ready() throws IOException {
        if (!keys.isSecure()) {
            throw new IOException("a cluster with security=insecure has no keys");
        }
        if (!control.view().quorum().isQuorate()) {
            throw new IOException("this node has no quorum; see crm status");
        }
        return duties();
    }

    @Override
    public synchronized Rotated rotate(Arbiters restricting) throws IOException {
        var duties = ready();
        if (restricting == Arbiters.ALL && duties.unrestrictedArbiters().isEmpty()) {
            throw new IOException(restricted().isEmpty()
                    ? "the cluster has no arbiter; add one with: crm cluster token"
                    : "every arbiter is restricted already");
        }
        if (restricting == Arbiters.ALL && duties.unrestrictedArbiters().contains(keys.held().self())) {
            throw new IOException("an arbiter must not make the keys that it is to lack; use a data node");
        }
        var sealed = SealedValues.of(duties.state().configuration());
        var silent = exchange.rotate(duties.rotation(restricting));
        await(() -> Readiness.isComplete(control.state().progress()));
        sealAgain();
        await(() -> Collections.disjoint(keys.held().keyring().behind().keySet(), duties.members()));
        var open = new ArrayList<>(duties().behind());
        silent.forEach(node -> open.add(node + " did not answer, and keeps its private key; if that may be "
                + "known to others, change the keys again when it is back"));
        var stale = stale();
        return new Rotated(generation(), sealed.size() - stale.size(),
                Stream.concat(open.stream(), stale.stream()).toList());
    }

    private List<String> stale() {
        return SealedValues.of(control.state().configuration()).stream()
                .filter(place -> vault.sealedAgain(place.value()).isPresent())
                .map(place -> place.path() + " is still sealed under a former key; if that lasts, "
                        + "set it again")
                .toList();
    }

    @Override
    public int generation() {
        return keys.held().keyring().newest().number();
    }

    @Override
    public Access.Authority newAuthority() {
        return ApiCertificates.newAuthority(vault);
    }

    @Override
    public Optional<Metrics.Validity> certificate() {
        return keys.isSecure()
                ? Optional.of(keys.credentials().chain().getFirst())
                        .map(own -> new Metrics.Validity(own.getNotBefore().toInstant(),
                                own.getNotAfter().toInstant()))
                : Optional.empty();
    }

    @Override
    public SortedSet<NodeName> restricted() {
        return keys.held().keyring().restricted();
    }

    @Override
    public List<String> advice() {
        return keys.isSecure()
                ? Stream.of(duties().advice(), stale(), staleAuthority(),
                        ApiCertificates.advice(control.state().cib().access().authority()))
                        .flatMap(List::stream).toList()
                : List.of();
    }

    private List<String> staleAuthority() {
        return control.state().cib().access().authority()
                .flatMap(authority -> vault.sealedAgain(authority.sealedKey()))
                .map(_ -> "whoever had the former keys can pose as the API's TLS port; if that matters, "
                        + "revoke every token and grant new ones: crm access list")
                .stream().toList();
    }

    /** What is wrong with this machine's keys. */
    public List<String> findings() {
        var found = new ArrayList<String>();
        exchange.trouble().ifPresent(why -> found.add("it cannot store new keys beside its "
                + "settings: " + why));
        keys.obstacleToRestart().ifPresent(why -> found.add("its daemon would not start again, "
                + "because " + why));
        if (keys.isSecure()) {
            var end = keys.credentials().chain().getFirst().getNotAfter().toInstant();
            if (Instant.now().plus(WARNING).isAfter(end)) {
                found.add("its certificate ends at " + end + ", and has not renewed itself; see why: crm "
                        + "cluster rotate-keys");
            }
        }
        return found;
    }

    @Override
    public void close() {
        closing = true;
        signals.release();
    }
}
