package org.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.access.Acls;
import org.quorate.access.Rights;
import org.quorate.api.control.AgentXml;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;
import org.quorate.model.Configuration;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdits;
import org.quorate.model.edit.EditResult;
import org.quorate.state.Access.Right;
import org.quorate.state.Story;

/** What crmsh's rules allow the user ann of the group staff. */
class AclsTest {

    private static final String RESOURCES = """
            primitive web ocf:quorate:Dummy params state=a
            primitive db ocf:quorate:Dummy
            """;

    private static Configuration with(String rules) {
        var parsed = CrmLanguage.parse(RESOURCES + "role r " + rules + "\nacl_group staff r\n",
                AgentKnowledge.NONE);
        assertThat(parsed.problems()).isEmpty();
        return ((EditResult.Edited) ConfigurationEdits.apply(Configuration.EMPTY, parsed.edits()))
                .configuration();
    }

    private static Rights rights(Configuration configuration) {
        return new Acls(configuration, AgentXml::selected).of("ann", Set.of("staff")).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            write cib                            | ADMIN   | 0
            read cib                             | READ    | 0
            read cib write ref:web               | OPERATE | 0
            write cib read ref:db                | OPERATE | 0
            read ref:web                         | NONE    | 1
            write cib deny ref:db                | NONE    | 1
            read cib write xpath:count(//nvpair) | READ    | 1
            """)
    void whatCannotBeEnforcedGrantsNothingAndIsWarnedOf(String rules, Right right, int warnings) {
        assertThat(rights(with(rules)).right()).isEqualTo(right);
        assertThat(new Acls(with(rules), AgentXml::selected).warnings()).hasSize(warnings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            read cib write meta:web:target-role | web | target-role | true
            read cib write meta:web:target-role | web | is-managed  | false
            read cib write meta:web:target-role | db  | target-role | false
            read cib write ref:web              | web | is-managed  | true
            write cib read ref:db               | web | is-managed  | true
            write cib read ref:db               | db  | is-managed  | false
            """)
    void aRuleCoversWhatItSelects(String rules, String resource, String meta, boolean isAllowed) {
        var configuration = with(rules);
        var edit = Story.ofMembers(1)
                .edit(new ConfigurationEdit.SetMeta(new ResourceId(resource), meta, "false"));

        assertThat(rights(configuration).objection(configuration, edit, AgentXml::selected).isEmpty())
                .isEqualTo(isAllowed);
    }

    @Test
    void aUserWithoutARuleHasNoRights() {
        assertThat(new Acls(with("write cib"), AgentXml::selected).of("staff", Set.of("ann"))).isEmpty();
    }
}
