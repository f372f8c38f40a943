package org.quorate.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.codec.CommandCodec;
import org.quorate.codec.StateCodec;
import org.quorate.decision.situation.DefinitionDigests;
import org.quorate.decision.situation.Situation;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.Layouts;

/** Order and comments in the replicated state. */
class LayoutChangeTest {

    private static final NvSet PARAMS = NvSet.of(Map.of("a", "1", "b", "2"));
    private static final Resource.Primitive PLAIN = Story.primitive("db").withParams(List.of(PARAMS));
    private static final Resource WRITTEN = Layouts
            .ofObjects((_, layout) -> layout.withComments(List.of("# ours")))
            .in(PLAIN.withParams(List.of(NvSet.of(Map.of("b", "2")).with("a", "1"))));

    @Test
    void theLogAndSnapshotsKeepTheLayout() {
        var story = Story.ofMembers(3);

        story.apply(CommandCodec
                .decode(CommandCodec.encode(story.edit(new ConfigurationEdit.PutResource(WRITTEN)))));

        assertThat(story.state().configuration().resources()).contains(WRITTEN).doesNotContain(PLAIN);
        assertThat(StateCodec.decode(StateCodec.encode(story.state())).state()).isEqualTo(story.state());
    }

    @Test
    void layoutsAreDroppedWhileAnOlderNodeRemains() {
        var newer = Story.ofEarlier(1, 3).configure(WRITTEN);

        assertThat(newer.state()).isEqualTo(Story.ofEarlier(1, 3).configure(PLAIN).state());
    }

    /** The digest of the parameters decides about restarts. */
    @Test
    void theLayoutChangesNoDigest() {
        var changed = PLAIN.withParams(List.of(PARAMS.with("a", "3")));

        assertThat(digest(WRITTEN)).isEqualTo(digest(PLAIN)).isNotEqualTo(digest(changed));
    }

    private static String digest(Resource resource) {
        var situation = Situation.of(Story.ofMembers(3).configure(resource).state(), Story.NOON);
        return DefinitionDigests.of(situation.attributes(),
                situation.configuration().primitive(resource.id()).orElseThrow(),
                situation.nodes().values().iterator().next().facts(), Story.start("n1", 1, "db"));
    }
}
