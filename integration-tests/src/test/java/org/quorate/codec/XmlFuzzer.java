package org.quorate.codec;

import static org.assertj.core.api.Assertions.assertThat;

/** XML is read or refused with a message, and the fast reader agrees with the JDK's on all that it takes. */
public final class XmlFuzzer {

    private XmlFuzzer() {}

    public static void fuzzerTestOneInput(byte[] input) {
        PlainXml.read(input).ifPresent(plain -> assertThat(plain).isEqualTo(CibXml.readAny(input)));
        try {
            var _ = CibXml.readElement(input);
        } catch (CodecException refusal) {
            assertThat(refusal.getMessage()).isNotBlank();
        }
    }
}
