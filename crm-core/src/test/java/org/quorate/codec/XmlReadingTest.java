package org.quorate.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cib.Element;

class XmlReadingTest {

    @ParameterizedTest
    @ValueSource(strings = {"", "x", "<a", "<a>", "<a></b>", "<a b='1' b='2'/>", "<a b='1'c='2'/>",
            "<a b=1/>", "</a>", "<a b='<'/>", "<a b='&unknown;'/>", "<a b='&lt'/>", "<a>]]></a>",
            "<a/><b/>", "<a/>x", "<1a/>", "<!DOCTYPE a><a/>", "<a>x&y;</a>", "<a b='\u00e4'/>",
            "<?xml version='1.0' encoding='none'?><a/>"})
    void refusesWhatIsNotWellFormed(String text) {
        assertThatThrownBy(() -> CibXml.readElement(text.getBytes(StandardCharsets.ISO_8859_1)))
                .isInstanceOf(CodecException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "ISO-8859-1", "windows-1252"})
    void readsTheEncodingThatIsDeclared(String encoding) {
        var text = "<?xml version='1.0' encoding='" + encoding + "'?>\r\n<a b='\u00e4 &lt; &#65;'> x </a>";

        assertThat(CibXml.readElement(text.getBytes(Charset.forName(encoding))))
                .isEqualTo(Element.of("a", "b", "\u00e4 < A").withText("x"));
    }

    @Test
    void keepsLongValuesAndPrefixedNames() {
        var element = Element.of("x:a", "y:b", "v".repeat(1 << 20));

        assertThat(CibXml.readElement(CibXml.write(element).getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(element);
    }
}
