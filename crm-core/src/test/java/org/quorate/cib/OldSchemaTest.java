package org.quorate.cib;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OldSchemaTest {

    private static Cib cib(String schema, String name, String value, Element... more) {
        var set = Element.of("cluster_property_set", "id", "o")
                .withChild(Element.of("nvpair", "id", "x", "name", name, "value", value));
        var sections = new java.util.ArrayList<>(List.of(Element.of("crm_config").withChild(set)));
        sections.addAll(List.of(more));
        return new Cib(Element.of("cib", "validate-with", schema)
                .withChild(Element.of("configuration").withChildren(sections)));
    }

    @ParameterizedTest
    @CsvSource({"default-resource-stickiness,200,rsc_defaults,resource-stickiness,200",
            "is_managed_default,false,rsc_defaults,is-managed,false",
            "default-action-timeout,240s,op_defaults,timeout,240s",
            "default-resource-failure-stickiness,-INFINITY,rsc_defaults,migration-threshold,1"})
    void convertsLegacyClusterOptionsToDefaults(String name, String value, String section, String today,
            String expected) {
        var upgraded = OldSchema.upgraded(cib("pacemaker-1.2", name, value));

        var set = upgraded.section(section).children().getFirst();
        assertThat(set.is("meta_attributes")).isTrue();
        assertThat(set.children().getFirst().attributes()).containsEntry("name", today)
                .containsEntry("value", expected);
        assertThat(upgraded.section("crm_config").children().getFirst().children()).isEmpty();
    }

    @Test
    void leavesExistingDefaultsAndCurrentSchemasUnchanged() {
        var set = Element.of("meta_attributes", "id", "d")
                .withChild(Element.of("nvpair", "id", "y", "name", "resource-stickiness", "value", "1"));
        var section = Element.of("rsc_defaults").withChild(set);

        assertThat(OldSchema.upgraded(cib("pacemaker-2.10", "default-resource-stickiness", "200", section))
                .section("rsc_defaults")).isEqualTo(section);
        var today = cib("pacemaker-3.9", "default-resource-stickiness", "200");
        assertThat(OldSchema.upgraded(today)).isSameAs(today);
    }

    @Test
    void movesRequiresFromTheStartToTheResource() {
        var start = Element.of("op", "id", "s", "name", "start", "interval", "0", "requires", "nothing");
        var primitive = Element.of("primitive", "id", "p")
                .withChild(Element.of("operations").withChild(start));
        var resources = Element.of("resources")
                .withChild(Element.of("group", "id", "g").withChild(primitive));

        var upgraded = OldSchema.upgraded(cib("pacemaker-1.3", "a", "b", resources)).byId("p").orElseThrow();

        assertThat(upgraded.child("meta_attributes").orElseThrow().children().getFirst().attribute("value"))
                .contains("nothing");
        assertThat(upgraded.child("operations").orElseThrow().children().getFirst().attribute("requires"))
                .isEmpty();
    }
}
