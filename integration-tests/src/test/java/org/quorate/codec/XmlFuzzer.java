package org.quorate.codec;

import static org.assertj.core.api.Assertions.assertThat;

/** XML is read or refused with a message. */
public final class XmlFuzzer {

    private XmlFuzzer() {}

    public static void fuzzerTestOneInput(byte[] input) {
        try {
            var _ = CibXml.readElement(input);
        } catch (CodecException refusal) {
            assertThat(refusal.getMessage()).isNotBlank();
        }
    }
}
