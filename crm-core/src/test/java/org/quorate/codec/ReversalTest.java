package org.quorate.codec;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;
import org.quorate.language.Printer;
import org.quorate.model.Configuration;

class ReversalTest {

    /** {@code @a} defines the primitive a, and a semicolon ends a line. */
    private static Configuration parsed(String text) {
        var parsed = CrmLanguage.parse(text.replaceAll("@(\\w)", "primitive $1 ocf:x:y").replace(';', '\n'),
                AgentKnowledge.NONE);
        assertThat(parsed.problems()).isEmpty();
        return parsed.configuration();
    }

    private static String printed(Configuration configuration) {
        return new Printer(AgentKnowledge.NONE).print(configuration, Printer.Arrangement.AS_DEFINED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            @a | @a;@b | @a;@b;@c | @a;@c | ''
            @a;@b;order o a b | @b | @b;@c | @a;@b;@c;order o a b | ''
            @a params x=1 | @a params x=2 | @a params x=2 y=3 | @a params x=1 y=3 | ''
            @a params z=1 y=1 | @a params y=1 | @a params y=1 x=1 | @a params z=1 y=1 x=1 | ''
            @a | @a meta x=1 | @a meta x=1 y=1 | @a meta y=1 | ''
            '' | property x=1 | property x=1 y=2 | property y=2 | ''
            '' | node n attributes x=1 | node n attributes x=1 y=2 | node n attributes y=2 | ''
            group g a b c | group g a c | group g a c d | group g a b c d | ''
            group g a b | group g b a | group g b a c | group g a b | group g members
            @a params x=1 | @a params x=2 | @a params x=3 | @a params x=1 | primitive a params x
            '' | @a | @a params x=3 | '' | primitive a
            @a params x=1 | @a params x=2 | '' | @a params x=1 | primitive a
            """)
    void keepsLaterCommitsOrNamesTheConflict(String before, String after, String now, String undone,
            String conflicts) {
        var reversed = Reversal.of(parsed(before), parsed(after), parsed(now));

        assertThat(printed(reversed.configuration())).isEqualTo(printed(parsed(undone)));
        assertThat(String.join(", ", reversed.conflicts())).isEqualTo(conflicts);
    }
}
