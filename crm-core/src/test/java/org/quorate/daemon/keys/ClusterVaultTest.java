package org.quorate.daemon.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.model.Secrets;

class ClusterVaultTest {

    private final ClusterVault vault = vault("the key of this cluster");

    private static ClusterVault vault(String key) {
        return new ClusterVault(() -> List.of(key.getBytes(StandardCharsets.UTF_8)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "geheim", "a value that is longer than a block of 32 bytes",
            "größer\n\t$'\"="})
    void aSealedValueIsOpaqueAndEveryNodeCanOpenIt(String value) {
        var sealed = vault.seal(value);

        assertThat(sealed).matches(Secrets.SEALED + "[\\w-]+");
        assertThat(value.isEmpty() || !sealed.contains(value)).isTrue();
        assertThat(vault("the key of this cluster").open(sealed)).contains(value);
        assertThat(vault.seal(value)).isNotEqualTo(sealed);
    }

    @Test
    void paddingHidesTheExactLength() {
        assertThat(vault.seal("a")).hasSameSizeAs(vault.seal("a longer password"));
    }

    @Test
    void aForeignOrAlteredValueCannotBeOpened() {
        var sealed = vault.seal("geheim");
        var changed = sealed.substring(0, sealed.length() - 3) + (sealed.endsWith("AAA") ? "BBB" : "AAA");

        assertThat(vault("another").open(sealed)).isEmpty();
        assertThat(vault.open(changed)).isEmpty();
        assertThat(vault.open("sealed:")).isEmpty();
        assertThat(vault.open("sealed:******")).isEmpty();
        assertThat(vault.open("geheim")).isEmpty();
    }

    @Test
    void aValueUnderAFormerKeyOpensAndIsSealedAgainOnce() {
        var former = vault.seal("geheim");
        var rotated = new ClusterVault(() -> List.of("the next key".getBytes(StandardCharsets.UTF_8),
                "the key of this cluster".getBytes(StandardCharsets.UTF_8)));

        var again = rotated.sealedAgain(former).orElseThrow();

        assertThat(rotated.open(former)).contains("geheim");
        assertThat(rotated.open(again)).contains("geheim");
        assertThat(vault.open(again)).isEmpty();
        assertThat(rotated.sealedAgain(again)).isEmpty();
    }
}
