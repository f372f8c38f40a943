package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;

class TickledAddressesTest {

    private static final String ADDRESS = "primitive ip ocf:quorate:IPaddr params ip=10.0.0.101 ";
    private static final String OTHERS = """

            primitive files ocf:heartbeat:Filesystem
            primitive web ocf:quorate:anything
            primitive db ocf:quorate:PostgreSQL
            clone dbs db meta promotable=true
            """;

    @ParameterizedTest
    @CsvSource({"'', '', false", "'', group g ip web, false", "tickle=true, group g ip web, true",
            "'', group g files ip, true", "tickle=false, group g files ip, false",
            "'', colocation c inf: ip dbs:Promoted, true", "'', colocation c -inf: ip dbs:Promoted, false",
            "'', colocation c inf: files ip, true", "'', colocation c inf: web ip files, true",
            "'', group g web ip;colocation c inf: g dbs:Promoted, true",
            "'', group g files web;colocation c inf: ip web, true"})
    void anAddressIsTickledIfItGoesWithDataOrAsks(String parameter, String statements, boolean isTickled) {
        var configuration = CrmLanguage
                .parse(ADDRESS + parameter + OTHERS + statements.replace(';', '\n'), AgentKnowledge.NONE)
                .configuration();

        assertThat(TickledAddresses.of(configuration, NodeFacts.of(new NodeName("n1"), Map.of(), Map.of()),
                Instant.EPOCH)).isEqualTo(isTickled ? Map.of(new ResourceId("ip"), "10.0.0.101") : Map.of());
    }
}
