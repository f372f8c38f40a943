package org.quorate.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.model.Resource.Clone.Form;

class CloneFactsTest {

    private static final Resource.Primitive PRIMITIVE = new Resource.Primitive(new ResourceId("drbd"),
            new AgentName("ocf", "linbit", "drbd"), List.of(), List.of(), List.of());

    private static Map<String, String> told(String instance, Form form, Map<String, String> meta) {
        var clone = new Resource.Clone(new ResourceId("c"), new ResourceId("drbd"), form, List.of(),
                List.of(NvSet.of(meta)), Extras.NONE);
        var configuration = Configuration.EMPTY.withResources(List.of(PRIMITIVE, clone));
        return CloneFacts.of(configuration, PRIMITIVE.id(), instance, 3).orElseThrow().meta();
    }

    @Test
    void aPlainCloneDefaultsToOneInstancePerNode() {
        assertThat(told("drbd", Form.CLONE, Map.of())).containsExactlyInAnyOrderEntriesOf(
                Map.of("clone", "0", "clone_max", "3", "clone_node_max", "1", "globally_unique", "false",
                        "interleave", "false", "notify", "false"));
    }

    @Test
    void aPromotableCloneGetsCurrentAndLegacyVariables() {
        assertThat(told("drbd", Form.CLONE, Map.of("promotable", "yes", "clone-max", "2", "notify", "true")))
                .containsEntry("promoted_max", "1").containsEntry("master_max", "1")
                .containsEntry("promoted_node_max", "1").containsEntry("master_node_max", "1")
                .containsEntry("clone_max", "2").containsEntry("notify", "true");
    }

    @Test
    void readsLegacyMetaAttributes() {
        assertThat(told("drbd", Form.MS, Map.of("master-max", "2"))).containsEntry("promoted_max", "2");
    }

    @Test
    void aUniqueInstanceGetsItsNumber() {
        assertThat(told("drbd:2", Form.CLONE, Map.of("globally-unique", "true"))).containsEntry("clone", "2")
                .containsEntry("globally_unique", "true");
    }
}
