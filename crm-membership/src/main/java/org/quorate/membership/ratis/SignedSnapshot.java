package org.quorate.membership.ratis;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.Mac;
import org.quorate.membership.AgreedState.Image;
import org.quorate.membership.keys.HeldKeys;
import org.quorate.membership.keys.KeyBytes;
import org.quorate.membership.keys.Keyring;

/**
 * A snapshot of a log with a keyring: a fixed line, the length of the ledger, the ledger, the state, and a
 * data node's signature of all that.
 *
 * @param stateAt where the state begins in the file
 */
record SignedSnapshot(Path file, Ledger ledger, long stateAt) {

    private static final byte[] MAGIC = "quorate signed snapshot 1\n".getBytes(StandardCharsets.US_ASCII);
    private static final int CODE_BYTES = 32;
    private static final int LONGEST_LEDGER = 2 << 20;
    private static final String PURPOSE = "snapshot";

    /** Empty for a snapshot from before the keyring. */
    static Optional<SignedSnapshot> in(Path file) throws IOException {
        try (var in = new DataInputStream(Files.newInputStream(file))) {
            if (!Arrays.equals(in.readNBytes(MAGIC.length), MAGIC)) {
                return Optional.empty();
            }
            int length = Math.clamp(in.readInt(), 0, LONGEST_LEDGER);
            return Optional.of(new SignedSnapshot(file, Ledger.read(KeyBytes.in(in.readNBytes(length))),
                    (long) MAGIC.length + Integer.BYTES + length));
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " has a broken keyring", e);
        }
    }

    Keyring keyring() {
        return ledger.keyring().orElseThrow();
    }

    FileBlocks state() throws IOException {
        return new FileBlocks(file, stateAt, CODE_BYTES);
    }

    boolean isSignedWith(HeldKeys keys) throws IOException {
        var mac = keys.signing(keyring().newest(), PURPOSE);
        long signed = Files.size(file) - CODE_BYTES;
        if (mac.isEmpty() || signed < stateAt) {
            return false;
        }
        try (var content = new FileBlocks(file, 0, CODE_BYTES);
                var code = new FileBlocks(file, signed, 0)) {
            content.forEachRemaining(mac.get()::update);
            return MessageDigest.isEqual(mac.get().doFinal(), code.next());
        }
    }

    /** All but the signature. */
    static Image content(Ledger ledger, Image state) {
        return taker -> {
            var head = KeyBytes.of(ledger::write);
            taker.accept(ByteBuffer.allocate(MAGIC.length + Integer.BYTES + head.length).put(MAGIC)
                    .putInt(head.length).put(head).array());
            state.writeTo(taker);
        };
    }

    /** Empty on a restricted arbiter. */
    static Optional<Mac> signer(Ledger ledger, HeldKeys keys) {
        return ledger.keyring().flatMap(keyring -> keys.signing(keyring.newest(), PURPOSE));
    }

    static Image signed(Image content, Mac signer) {
        return taker -> {
            content.writeTo(part -> {
                signer.update(part);
                taker.accept(part);
            });
            taker.accept(signer.doFinal());
        };
    }
}
