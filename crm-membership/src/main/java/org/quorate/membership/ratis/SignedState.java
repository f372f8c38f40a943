package org.quorate.membership.ratis;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.ratis.server.protocol.TermIndex;
import org.quorate.membership.AgreedState;
import org.quorate.membership.AgreedState.Image;
import org.quorate.membership.keys.HeldKeys;
import org.quorate.membership.keys.KeyEntry;
import org.quorate.membership.keys.Keyring;
import org.quorate.membership.keys.NodeKeys;

/**
 * Stands between the log and the state: passes on the entries that count, follows the keyring, and signs and
 * checks snapshots. One thread at a time applies, restores and takes snapshots; all else is thread-safe.
 */
final class SignedState {

    /** After so many signed entries, a data node signs the state for the restricted arbiters. */
    static final int CHECKPOINT_EVERY = 400;
    /** Within so many signed entries, all honest voters have learnt of the first keyring. */
    private static final int SETTLING = 16;
    private static final String PASSED_OVER = "\0passed over: ";
    private static final Duration SAY_EVERY = Duration.ofSeconds(30);

    private final AgreedState state;
    private final NodeKeys keys;
    private final Ears ears;
    private final SecureRandom random = new SecureRandom();
    private volatile Ledger ledger = Ledger.EMPTY;
    private Optional<Earlier> marked = Optional.empty();
    private Optional<Earlier> vouchedFor = Optional.empty();
    private long saidAt = System.nanoTime() - SAY_EVERY.toNanos();

    /** Who is told of what. None of them may block. */
    interface Ears {

        void heard(KeyEntry entry);

        void restored();

        /** Asks for a checkpoint, whose making takes as long as a snapshot. */
        void marked(Supplier<KeyEntry.Checkpoint> checkpoint);

        void notice(String text);

        void failed(String why);
    }

    /** The snapshot at an entry. */
    record Earlier(TermIndex at, Image image) {}

    /** @param content what has counted; empty if the entry was passed over */
    @SuppressWarnings("ArrayRecordComponent") // opaque bytes, never compared
    record Applied(Optional<Envelope> content, byte[] reply) {}

    SignedState(AgreedState state, NodeKeys keys, Ears ears) {
        this.state = state;
        this.keys = keys;
        this.ears = ears;
    }

    NodeKeys keys() {
        return keys;
    }

    Optional<Keyring> keyring() {
        return ledger.keyring();
    }

    /** The entry to submit. Empty if it needs a signature that this voter cannot make. */
    Optional<byte[]> entry(Envelope content) {
        var now = ledger;
        var held = keys.held();
        return held.isRestricted() && now.needsSignature(content, state)
                ? Optional.empty()
                : Optional.of(held.isRestricted()
                        ? Envelope.write(content)
                        : now.entry(content, held, random.nextLong()));
    }

    static Optional<Ledger.Flaw> flawIn(byte[] reply) {
        return Arrays.stream(Ledger.Flaw.values()).filter(flaw -> Arrays.equals(reply, reply(flaw)))
                .findFirst();
    }

    private static byte[] reply(Ledger.Flaw flaw) {
        return (PASSED_OVER + flaw).getBytes(StandardCharsets.US_ASCII);
    }

    Applied apply(TermIndex at, byte[] entry) {
        return switch (ledger.read(entry, keys.held(), state)) {
            case Ledger.PassedOver(var flaw) -> {
                report(at.getIndex(), flaw);
                yield new Applied(Optional.empty(), reply(flaw));
            }
            case Ledger.Counts(var next, var content) -> {
                boolean isMark = next.serial() > ledger.serial() && next.serial() % CHECKPOINT_EVERY == 0;
                follow(next);
                var reply = content instanceof Envelope.Command(var command)
                        ? state.apply(at.getIndex(), command)
                        : new byte[0];
                if (content instanceof Envelope.OfKeys(var ofKeys)) {
                    heard(ofKeys);
                }
                if (isMark && !next.keyring().orElseThrow().restricted().isEmpty()) {
                    mark(at);
                }
                yield new Applied(Optional.of(content), reply);
            }
        };
    }

    private void report(long index, Ledger.Flaw flaw) {
        boolean isSuspect = flaw == Ledger.Flaw.FORGED
                || (flaw != Ledger.Flaw.OUTDATED && ledger.serial() > SETTLING);
        if (isSuspect && System.nanoTime() - saidAt > SAY_EVERY.toNanos()) {
            saidAt = System.nanoTime();
            ears.notice("entry " + index + " of the log is " + flaw.name().toLowerCase(Locale.ROOT)
                    + ", and was passed over; if this goes on, the arbiter runs altered code");
        }
    }

    private void follow(Ledger next) {
        if (!next.keyring().equals(ledger.keyring()) && !next.keyring().map(keys::follow).orElse(true)) {
            var why = "the cluster has changed its keys without this node; let it join anew: "
                    + "docs/operate/security.md";
            ears.failed(why);
            throw new IllegalStateException(why);
        }
        ledger = next;
    }

    private void heard(KeyEntry entry) {
        if (entry instanceof KeyEntry.Checkpoint(var index, var signature)) {
            marked.filter(mark -> mark.at().getIndex() == index)
                    .ifPresent(mark -> vouchedFor = Optional.of(new Earlier(mark.at(), taker -> {
                        mark.image().writeTo(taker);
                        taker.accept(HexFormat.of().parseHex(signature));
                    })));
        }
        ears.heard(entry);
    }

    private void mark(TermIndex at) {
        var content = SignedSnapshot.content(ledger, state.snapshot());
        SignedSnapshot.signer(ledger, keys.held()).ifPresentOrElse(mac -> ears.marked(() -> {
            content.writeTo(mac::update);
            return new KeyEntry.Checkpoint(at.getIndex(), HexFormat.of().formatHex(mac.doFinal()));
        }), () -> marked = Optional.of(new Earlier(at, content)));
    }

    /**
     * The snapshot to take after that entry. A restricted arbiter has only the last that was signed for it.
     */
    Optional<Earlier> snapshot(TermIndex last) {
        if (ledger.keyring().isEmpty()) {
            return Optional.of(new Earlier(last, state.snapshot()));
        }
        return SignedSnapshot.signer(ledger, keys.held())
                .map(mac -> new Earlier(last,
                        SignedSnapshot.signed(SignedSnapshot.content(ledger, state.snapshot()), mac)))
                .or(() -> vouchedFor);
    }

    /** Whether a snapshot from another voter may replace the state. */
    boolean accepts(Path file) throws IOException {
        var now = ledger;
        var held = keys.held();
        var found = SignedSnapshot.in(file);
        if (found.isEmpty()) {
            return now.keyring().isEmpty();
        }
        var theirs = found.get().keyring();
        var then = held.under(theirs);
        return then.isPresent() && found.get().ledger().serial() >= now.serial()
                && theirs.newest().number() >= now.keyring().map(own -> own.newest().number()).orElse(0)
                && (then.get().isRestricted() || found.get().isSignedWith(then.get()));
    }

    /** Returns the index of the snapshot's last command. */
    long restore(long index, Path file) throws IOException {
        var signed = SignedSnapshot.in(file);
        follow(signed.map(SignedSnapshot::ledger).orElse(Ledger.EMPTY));
        marked = Optional.empty();
        vouchedFor = Optional.empty();
        try (var blocks = signed.isPresent() ? signed.get().state() : new FileBlocks(file, 0, 0)) {
            long last = state.restore(index, blocks);
            ears.restored();
            return last;
        }
    }

    /**
     * What entries that are stored but not applied will come to.
     *
     * @param signing makes the entry of a command that follows them
     */
    record Forecast(SortedMap<Long, byte[]> commands, UnaryOperator<byte[]> signing) {}

    Forecast forecast(SortedMap<Long, byte[]> entries) throws IOException {
        var commands = new TreeMap<Long, byte[]>();
        var later = ledger;
        var held = keys.held();
        for (var entry : entries.entrySet()) {
            if (later.read(entry.getValue(), held, state) instanceof Ledger.Counts(var next, var content)) {
                later = next;
                if (next.keyring().isPresent()) {
                    held = held.under(next.keyring().get())
                            .orElseThrow(() -> new IOException("the keys were changed without this node"));
                }
                if (content instanceof Envelope.Command(var command)) {
                    commands.put(entry.getKey(), command);
                }
            }
        }
        return new Forecast(commands, signing(later, held));
    }

    private UnaryOperator<byte[]> signing(Ledger under, HeldKeys with) {
        return command -> under.entry(new Envelope.Command(command), with, random.nextLong());
    }
}
