package org.quorate.cib;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.codec.CibXml;

class ElementTextTest {

    /**
     * XML cannot represent most control characters. A value stored by an older version must still be saved.
     */
    @Test
    void escapesCharactersThatXmlForbids() {
        var written = CibXml.write(Element.of("nvpair", "value", "a\u001b[1m\n\t\u00fc\ud83d\ude00\ud83d"));

        var read = CibXml.readElement(written.getBytes(java.nio.charset.StandardCharsets.UTF_8));

        assertThat(read.attributes().get("value")).isEqualTo("a\\x1b[1m\n\t\u00fc\ud83d\ude00\\x3d");
    }
}
