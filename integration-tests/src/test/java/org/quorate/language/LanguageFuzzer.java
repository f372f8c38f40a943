package org.quorate.language;

import static java.nio.charset.StandardCharsets.UTF_8;

/** A text in the crm language has problems, or can be printed. */
public final class LanguageFuzzer {

    private LanguageFuzzer() {}

    public static void fuzzerTestOneInput(byte[] input) {
        var parsed = CrmLanguage.parse(new String(input, UTF_8), AgentKnowledge.NONE);
        if (parsed.problems().isEmpty()) {
            var _ = new Printer(AgentKnowledge.NONE).print(parsed.configuration(),
                    Printer.Arrangement.AS_DEFINED);
        }
    }
}
