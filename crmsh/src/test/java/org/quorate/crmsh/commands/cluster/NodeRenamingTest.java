package org.quorate.crmsh.commands.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;
import org.quorate.model.Configuration;
import org.quorate.model.ResourceId;

class NodeRenamingTest {

    private static final String TEXT = """
            node NAME attributes site=a
            primitive db ocf:x:y params node=n2
            primitive ipmi stonith:fence_ipmilan params pcmk_host_map="n1:n2;NAME:2;an2:3"
            location ban db -inf: NAME
            location rule db rule 10: #uname eq NAME and site eq n2
            fencing_topology NAME: ipmi
            """;

    private static Configuration parsed(String text) {
        var parsed = CrmLanguage.parse(text, AgentKnowledge.NONE);
        assertThat(parsed.problems()).isEmpty();
        return parsed.configuration();
    }

    @Test
    void onlyWhatMeansTheNodeIsRenamed() {
        var renaming = new NodeRenaming("n2", "db2");

        var renamed = renaming.in(parsed("node db2 attributes standby=on "
                + "formerly=n2\n" + TEXT.replace("NAME", "n2")));

        assertThat(renamed).isEqualTo(parsed(TEXT.replace("NAME", "db2")));
        assertThat(renaming.leftIn(renamed)).map(ResourceId::value).containsExactly("db", "ipmi");
    }
}
