package org.quorate.crmsh.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.quorate.model.Configuration;

class BackupFileTest {

    private static final BackupFile BACKUP = new BackupFile("web", Instant.EPOCH, Configuration.EMPTY,
            new TreeMap<>(Map.of("sealed:x", "hunter2")), new TreeMap<>(Map.of("events.txt", "one")));
    private static final byte[] FILE = BACKUP.encrypted("caf\u00e9 au lait");

    @Test
    void opensHoweverTheKeyboardSpellsAnAccent() throws BackupFile.Unusable {
        assertThat(BackupFile.decrypted(FILE, "cafe\u0301 au lait")).isEqualTo(BACKUP);
    }

    /** A file of format 1, as its first version wrote it. */
    @Test
    void opensAnEarlierFile() throws BackupFile.Unusable, IOException {
        try (var in = Objects.requireNonNull(BackupFileTest.class.getResourceAsStream("format-1.backup"))) {
            assertThat(BackupFile.decrypted(in.readAllBytes(), "correct "
                    + "horse").secrets()).containsValue("hunter2");
        }
    }

    @Test
    void everyChangedByteAndEveryCutIsNoticed() {
        for (int i = 0; i < FILE.length; i++) {
            var changed = FILE.clone();
            changed[i] ^= 1;
            var cut = Arrays.copyOf(FILE, i);

            assertThatThrownBy(() -> BackupFile.check(changed)).isInstanceOf(BackupFile.Unusable.class);
            assertThatThrownBy(() -> BackupFile.check(cut)).isInstanceOf(BackupFile.Unusable.class);
        }
    }

    @Test
    void saysWhatHasHappenedToACopy() throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(packed)) {
            out.write(FILE);
        }
        var asText = new String(FILE, ISO_8859_1).replace("\n", "\r\n").getBytes(ISO_8859_1);

        assertThatThrownBy(() -> BackupFile.check(packed.toByteArray())).hasMessageContaining("gzip");
        assertThatThrownBy(() -> BackupFile.check(asText)).hasMessageContaining("as text");
    }
}
