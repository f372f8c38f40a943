package org.quorate.language;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.model.Limits;
import org.quorate.model.Problem;

class LanguageLimitsTest {

    private static List<String> problems(String text) {
        return CrmLanguage.parse(text, AgentKnowledge.NONE).problems().stream().map(Problem::message)
                .toList();
    }

    private static String nested(int depth) {
        return "location l a rule 1: " + "( ".repeat(depth) + "defined a" + " )".repeat(depth);
    }

    @Test
    void theDepthOfARule() {
        assertThat(problems(nested(Limits.NESTING))).isEmpty();
        assertThat(problems(nested(5_000))).singleElement().asString().contains("nested more than 32 deep");
    }

    @Test
    void theWordsOfAStatement() {
        assertThat(problems("primitive a ocf:quorate:Dummy params" + " a=1".repeat(80_000))).singleElement()
                .asString().contains("20000 words");
    }

    @Test
    void aFileOfAnotherKindIsNotReadToItsEnd() {
        assertThat(problems("Dec 26 kernel: hello\n".repeat(1_000_000))).hasSize(Limits.ERRORS + 1).last()
                .asString().contains("after 100 errors");
    }

    @Test
    void aCommentMayEndALine() {
        assertThat(problems("primitive a ocf:quorate:Dummy  # the first")).isEmpty();
    }
}
