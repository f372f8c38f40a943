package org.quorate.daemon.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Released histories were written, and are read after a downgrade, with the JDK's streams. */
class OffHeapZlibTest {

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 8192, 8193, 1_000_000})
    void theFormatIsThatOfTheJdk(int length) throws IOException {
        var unpacked = new ByteArrayOutputStream();
        try (var jdk = new InflaterOutputStream(unpacked); var ours = OffHeapZlib.deflating(jdk)) {
            ours.write(halfRandom(length));
        }

        assertThat(unpacked.toByteArray()).isEqualTo(halfRandom(length));
        assertThat(inflated(packedByTheJdk(length))).isEqualTo(halfRandom(length));
    }

    @Test
    void damageIsAnError() throws IOException {
        var packed = packedByTheJdk(1000);

        assertThatIOException().isThrownBy(() -> inflated(Arrays.copyOf(packed, packed.length - 1)));
        packed[100]++;
        assertThatIOException().isThrownBy(() -> inflated(packed));
    }

    private static byte[] halfRandom(int length) {
        var bytes = new byte[length / 2];
        new Random(1).nextBytes(bytes);
        return Arrays.copyOf(bytes, length);
    }

    private static byte[] packedByTheJdk(int length) throws IOException {
        try (var in = new DeflaterInputStream(new ByteArrayInputStream(halfRandom(length)))) {
            return in.readAllBytes();
        }
    }

    private static byte[] inflated(byte[] packed) throws IOException {
        try (var in = OffHeapZlib.inflating(ByteBuffer.wrap(packed))) {
            return in.readAllBytes();
        }
    }
}
