package org.quorate.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResourceIdTest {

    @ParameterizedTest
    @ValueSource(strings = {"a", "Z", "_", "Az09_.-", "r:0", "r:99999"})
    void isKnown(String text) {
        assertThat(ResourceId.isKnown(text)).isTrue();
        assertThat(ResourceId.isValid(text)).isEqualTo(!new ResourceId(text).isInstance());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0a", ".", "-a", "a b", "a/b", "a@", "a[", "a`", "a{", "a\n", "é", ":0", "r:",
            "r:01", "r:100000", "r:1:2", "r:x"})
    void isRefused(String text) {
        assertThatThrownBy(() -> new ResourceId(text)).hasMessageStartingWith("not an id");
    }

    @Test
    void theNumberOfAnInstanceIsNoPartOfTheLength() {
        assertThat(ResourceId.isKnown("a".repeat(127) + ":1")).isTrue();
        assertThat(ResourceId.isKnown("a".repeat(128))).isFalse();
    }
}
