package org.quorate.membership.ratis;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import org.quorate.membership.AgreedState;
import org.quorate.membership.keys.HeldKeys;
import org.quorate.membership.keys.KeyBytes;
import org.quorate.membership.keys.KeyEntry;
import org.quorate.membership.keys.Keyring;

/**
 * Decides which entries of the log count. Until the log has a keyring, all do. Afterwards those do that a
 * data node has signed, each once, and the few that an arbiter may submit. Immutable, and the same on every
 * voter at the same index.
 */
final class Ledger {

    static final Ledger EMPTY = new Ledger(Optional.empty(), 0, new long[0]);
    /** An entry counts only within so many signed entries after it was signed. */
    static final int WINDOW = 2048;

    private final Optional<Keyring> keyring;
    /** How many signed entries have counted. */
    private final long serial;
    /** The nonces of the last of them, oldest first. */
    private final long[] recent;

    /** Why an entry does not count. */
    enum Flaw {
        /** Its author was behind the log. It can sign the entry again. */
        OUTDATED, UNSIGNED, FORGED, REPEATED
    }

    /** What an entry means. */
    sealed interface Reading {}

    record Counts(Ledger next, Envelope content) implements Reading {}

    record PassedOver(Flaw flaw) implements Reading {}

    private Ledger(Optional<Keyring> keyring, long serial, long[] recent) {
        this.keyring = keyring;
        this.serial = serial;
        this.recent = recent;
    }

    Optional<Keyring> keyring() {
        return keyring;
    }

    long serial() {
        return serial;
    }

    /** The entry as this voter submits it now. A restricted arbiter cannot sign. */
    byte[] entry(Envelope content, HeldKeys keys, long nonce) {
        var bytes = Envelope.write(content);
        return keyring.flatMap(agreed -> {
            var blank = new Envelope.Signed(agreed.newest().number(), serial, nonce, new byte[0], bytes);
            return code(agreed, keys, blank)
                    .map(code -> Envelope
                            .write(new Envelope.Signed(blank.generation(), serial, nonce, code, bytes)));
        }).orElse(bytes);
    }

    private static Optional<byte[]> code(Keyring agreed, HeldKeys keys, Envelope.Signed entry) {
        return keys.signing(agreed.newest(), "entry").map(mac -> {
            mac.update(ByteBuffer.allocate(2 * Long.BYTES).putLong(entry.serial()).putLong(entry.nonce())
                    .flip());
            return mac.doFinal(entry.content());
        });
    }

    /** @param keys those under this ledger's keyring; a restricted arbiter takes signatures on trust */
    Reading read(byte[] entry, HeldKeys keys, AgreedState state) {
        if (keyring.isEmpty()) {
            var content = Envelope.read(entry);
            return content instanceof Envelope.Signed ? new PassedOver(Flaw.OUTDATED) : counting(content);
        }
        Envelope outer;
        try {
            outer = Envelope.read(entry);
        } catch (IllegalArgumentException e) {
            return new PassedOver(Flaw.UNSIGNED);
        }
        if (outer instanceof Envelope.Signed signed) {
            return flaw(signed, keys).<Reading>map(PassedOver::new)
                    .orElseGet(() -> after(signed.nonce()).counting(Envelope.read(signed.content())));
        }
        return needsSignature(outer, state) ? new PassedOver(Flaw.UNSIGNED) : counting(outer);
    }

    boolean needsSignature(Envelope content, AgreedState state) {
        return keyring.filter(agreed -> switch (content) {
            case Envelope.Command(var command) -> !state.isOpenTo(agreed.restricted(), command);
            case Envelope.OfKeys(KeyEntry.Taken taken) -> !agreed.restricted().contains(taken.voter());
            case Envelope.OfKeys(var other) -> !(other instanceof KeyEntry.Offer);
            case Envelope.LifeToken _,Envelope.Signed _ -> false;
        }).isPresent();
    }

    private Optional<Flaw> flaw(Envelope.Signed entry, HeldKeys keys) {
        var agreed = keyring.orElseThrow();
        if (entry.generation() != agreed.newest().number() || entry.serial() < serial - WINDOW) {
            return Optional.of(Flaw.OUTDATED);
        }
        if (!code(agreed, keys, entry).map(code -> MessageDigest.isEqual(code, entry.code()))
                .orElse(keys.isRestricted())) {
            return Optional.of(Flaw.FORGED);
        }
        return Arrays.stream(recent).anyMatch(nonce -> nonce == entry.nonce()) || entry.serial() > serial
                ? Optional.of(Flaw.REPEATED)
                : Optional.empty();
    }

    private Ledger after(long nonce) {
        var next = Arrays.copyOfRange(recent, recent.length < WINDOW ? 0 : 1, recent.length + 1);
        next[next.length - 1] = nonce;
        return new Ledger(keyring, serial + 1, next);
    }

    private Counts counting(Envelope content) {
        var next = switch (content) {
            case Envelope.OfKeys(KeyEntry.Change(var changed)) when changed.version() == 1
                    + keyring.map(Keyring::version).orElse(0L) ->
                Optional.of(changed);
            case Envelope.OfKeys(KeyEntry.Taken(var voter, var generation)) ->
                keyring.map(agreed -> agreed.takenBy(voter, generation));
            default -> keyring;
        };
        return new Counts(new Ledger(next, serial, recent), content);
    }

    /** Only with a keyring. */
    void write(DataOutput out) throws IOException {
        KeyBytes.write(out, keyring.orElseThrow());
        out.writeLong(serial);
        for (long nonce : recent) {
            out.writeLong(nonce);
        }
    }

    static Ledger read(DataInput in) throws IOException {
        var keyring = KeyBytes.keyring(in);
        long serial = in.readLong();
        var recent = new long[Math.clamp(serial, 0, WINDOW)];
        for (int at = 0; at < recent.length; at++) {
            recent[at] = in.readLong();
        }
        return new Ledger(Optional.of(keyring), serial, recent);
    }
}
