package org.quorate.daemon.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NoticeSettingTest {

    @Test
    void namesTheServiceOrNone() {
        assertThat(NoticeSetting.parse("none")).isEmpty();
        assertThat(NoticeSetting.parse("azure").orElseThrow()).hasHost("169.254.169.254");
        assertThat(NoticeSetting.parse("azure\t[::1]:8169")).contains(URI.create("http://[::1]:8169"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "aws", "azure 127.0.0.1", "azure a_b:80", "azure http://127.0.0.1:80",
            "azure a:80 b:80"})
    void refusesAllElse(String text) {
        assertThatThrownBy(() -> NoticeSetting.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }
}
