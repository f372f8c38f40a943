package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.membership.keys.RotatedKeys.ARBITER;
import static org.quorate.membership.keys.RotatedKeys.N1;
import static org.quorate.membership.keys.RotatedKeys.N2;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.membership.EmptyState;
import org.quorate.membership.keys.HeldKeys;
import org.quorate.membership.keys.KeyBytes;
import org.quorate.membership.keys.KeyEntry;
import org.quorate.membership.keys.RotatedKeys;

/** Which entries count, whatever a leader does with them. */
class LedgerTest {

    private static final Envelope EDIT = new Envelope.Command(new byte[]{'e'});

    private RotatedKeys keys;
    private Ledger ledger = Ledger.EMPTY;
    private HeldKeys reader;

    @BeforeEach
    void rotate(@TempDir Path folder) throws Exception {
        keys = new RotatedKeys(folder);
        reader = keys.after(N2);
        assertThat(flaw(Envelope.write(new Envelope.OfKeys(new KeyEntry.Change(keys.next()))))).isEmpty();
    }

    private Optional<Ledger.Flaw> flaw(byte[] entry) {
        return switch (ledger.read(entry, reader, new EmptyState())) {
            case Ledger.PassedOver(var flaw) -> Optional.of(flaw);
            case Ledger.Counts(var next, _) -> {
                ledger = next;
                yield Optional.empty();
            }
        };
    }

    @Test
    void aSignedEntryCountsOnceAlsoAfterASnapshotAndMuchLater() throws IOException {
        var signer = keys.after(N1);
        var entry = ledger.entry(EDIT, signer, -1);

        assertThat(flaw(entry)).isEmpty();
        for (int later = 0; later < Ledger.WINDOW + 2; later++) {
            ledger = later % 512 == 0 ? Ledger.read(KeyBytes.in(KeyBytes.of(ledger::write))) : ledger;
            assertThat(flaw(entry)).isPresent();
            assertThat(flaw(ledger.entry(EDIT, signer, later))).isEmpty();
        }
    }

    @Test
    void noChangedBitCounts() {
        var entry = ledger.entry(EDIT, keys.after(N1), 1);

        for (int bit = Byte.SIZE; bit < entry.length * Byte.SIZE; bit++) {
            var changed = entry.clone();
            changed[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            assertThat(flaw(changed)).as("bit %d", bit).isPresent();
        }
    }

    @Test
    void anArbiterConfirmsOnlyItsOwnKeys() {
        assertThat(flaw(ledger.entry(EDIT, keys.after(ARBITER), 1))).contains(Ledger.Flaw.UNSIGNED);
        assertThat(flaw(new byte[]{99})).contains(Ledger.Flaw.UNSIGNED);
        assertThat(flaw(Envelope.write(new Envelope.OfKeys(new KeyEntry.Change(keys.next().takenBy(N1, 1))))))
                .contains(Ledger.Flaw.UNSIGNED);
        assertThat(flaw(Envelope.write(new Envelope.OfKeys(new KeyEntry.Taken(N1, 1)))))
                .contains(Ledger.Flaw.UNSIGNED);
        assertThat(flaw(Envelope.write(new Envelope.OfKeys(new KeyEntry.Taken(ARBITER, 1))))).isEmpty();
        assertThat(ledger.keyring().orElseThrow().behind()).containsOnlyKeys(N1, N2);
    }

    @ParameterizedTest
    @CsvSource({"0a-1b, sm/snapshot.1_2, false", "x/../../../etc, sm/snapshot.1_2, true", "0a, ../../cron, "
            + "true",
            "0a, sm/snapshot.1_2/../x, true"})
    void aSnapshotStaysInItsFolder(String transfer, String file, boolean isRefused) {
        var request = InstallSnapshotRequestProto.newBuilder()
                .setSnapshotChunk(
                        InstallSnapshotRequestProto.SnapshotChunkProto.newBuilder().setRequestId(transfer)
                                .addFileChunks(FileChunkProto.newBuilder().setFilename(file)))
                .build();

        assertThat(PeerLimits.strayFile(request).isPresent()).isEqualTo(isRefused);
    }
}
