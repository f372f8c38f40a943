package org.quorate.model;

import org.junit.jupiter.api.Timeout;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "primitive db mysql params user=a passwd=geheim | primitive db mysql params user=a passwd=******",
            "params admin-password=\"ge heim\" x=1 | params admin-password=****** x=1",
            "params password='ge heim' x=1 | params password=****** x=1",
            "params password=\"a\\\"b\" x=1 | params password=****** x=1",
            "params client_secret=a$1\\b | params client_secret=******",
            "resource param db set password geheim | resource param db set password ******",
            "resource param db set user geheim | resource param db set user geheim",
            "<nvpair id=\"a\" name=\"passwd\" value=\"x y\"/> "
                    + "| <nvpair id=\"a\" name=\"passwd\" value=\"******\"/>",
            "<nvpair id=\"a\" name=\"ip\" value=\"x\"/> | <nvpair id=\"a\" name=\"ip\" value=\"x\"/>",
            "password= x | password= x",
            "params community=sealed:aB-_9 x=1 | params community=sealed:****** x=1",
            "params password=\"sealed:aB9\" x=1 | params password=\"sealed:******\" x=1",
            "<nvpair id=\"a\" name=\"passwd\" value=\"sealed:aB9\"/> "
                    + "| <nvpair id=\"a\" name=\"passwd\" value=\"sealed:******\"/>"})
    void valuesOfSecretsAreMaskedAndNothingElse(String text, String shown) {
        assertThat(Secrets.inText(text)).isEqualTo(shown);
    }

    @Test
    void doesNotMaskVeryShortValues() {
        assertThat(Secrets.masked("a password is ab, or abcd", Map.of("password", "ab")))
                .contains("ab, or abcd");
        assertThat(Secrets.masked("a password is ab, or abcd", Map.of("password", "abcd")))
                .isEqualTo("a password is ab, or ******");
    }

    /** A search that goes back at each character would take hours. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aVeryLongWordIsReadOnce() {
        var word = "passw".repeat(200_000);

        assertThat(Secrets.inText(word + " password=geheim")).isEqualTo(word + " password=******");
    }
}
