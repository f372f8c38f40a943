package org.quorate.crmsh.commands.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HighlightTest {

    private static String marked(String text) {
        return Highlight.of(text).replace("\u001b[0m", ">").replaceAll("\u001b\\[(\\d+)m", "<$1:");
    }

    @Test
    void coloursWordsByTheirPlaceAndNothingInsideQuotes() {
        assertThat(marked("# web\nprimitive a Dummy \\\n\tparams x=\"op meta\"\nlocation l a -inf: n1"))
                .isEqualTo("<2:# web>\n<33:primitive> <1:a> Dummy \\\n\t<33:params> <36:x>=\"op meta\"\n"
                        + "<33:location> <1:l> a <35:-inf:> n1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "property a=\"x\\\"y\" b='", "node \"n1\n\n", "<cib epoch=\"1\"/>"})
    void addsNothingButColours(String text) {
        assertThat(Highlight.of(text).replaceAll("\u001b\\[\\d+m", "")).isEqualTo(text);
    }

    @Test
    void aValueCannotControlTheTerminal() {
        assertThat(marked("property a=\u001b[2J")).doesNotContain("\u001b");
    }
}
