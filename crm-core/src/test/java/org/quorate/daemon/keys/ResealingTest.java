package org.quorate.daemon.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.model.SealedValues;
import org.quorate.state.ConfigurationChange.Origin;
import org.quorate.state.Story;

class ResealingTest {

    @Test
    void everyValueOfEveryResourceAndAlertGetsItsNewText() {
        var story = Story.ofMembers(2).crm(
                "primitive app ocf:quorate:Dummy params password=sealed:a token=sealed:b",
                "alert chat /bin/true attributes key=sealed:c to sealed:d",
                "alert trap /bin/true to sealed:e");

        story.apply(Resealing.of(story.state(), text -> Optional.of(text + "2"), new Origin("", "", ""),
                Story.NOON).orElseThrow());

        assertThat(SealedValues.of(story.state().configuration())).extracting(SealedValues.Place::value)
                .containsExactly("sealed:a2", "sealed:b2", "sealed:c2", "sealed:d2", "sealed:e2");
    }
}
