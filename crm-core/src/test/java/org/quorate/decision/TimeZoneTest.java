package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.hazards.LocalHours;
import org.quorate.decision.rehearsal.Rehearsal;
import org.quorate.model.Configuration;
import org.quorate.model.OptionKind;
import org.quorate.model.Problem;
import org.quorate.rules.DateRules;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.Activity;
import org.quorate.state.Story;

/** A rule's hours are those of the option time-zone. */
class TimeZoneTest {

    private final Story story = Story.ofMembers(2);

    private Configuration configuration() {
        return story.state().configuration();
    }

    /** It is noon in UTC, on the first of January. */
    @ParameterizedTest
    @CsvSource({"UTC, 12, true", "Asia/Tokyo, 12, false", "Asia/Tokyo, 21, true", "-05:00, 7, true"})
    void theSchedulerAndTheNodesReadTheSameHours(String zone, int hour, boolean holds) {
        story.crm("property time-zone=" + zone, "primitive web ocf:quorate:Dummy meta rule date spec hours="
                + hour + " priority=5", "location home web 10: n1",
                "location timed web rule 100: #uname eq n2 and date spec hours=" + hour);
        var rehearsal = new Rehearsal(story.state(), Story.NOON, List.of());

        rehearsal.settle();

        assertThat(rehearsal.state().resource(Story.r("web")).on(Story.n(holds ? "n2" : "n1")).activity())
                .isInstanceOf(Activity.Active.class);
        assertThat(new EffectiveAttributes(configuration(), Story.NOON)
                .meta(configuration().primitive(Story.r("web")).orElseThrow()).containsKey("priority"))
                .isEqualTo(holds);
    }

    @ParameterizedTest
    @CsvSource({"Asia/Kolkata, hours=9, 2026-01-01T12:00:00Z, 2026-01-01T12:30:00Z",
            "Asia/Tokyo, weekdays=1, 2026-01-01T12:00:00Z, 2026-01-01T15:00:00Z",
            // This day has 23 hours, and the next hour comes twice.
            "Europe/Berlin, weekdays=1, 2026-03-28T23:30:00Z, 2026-03-29T22:00:00Z",
            "Europe/Berlin, hours=3, 2026-10-25T01:30:00Z, 2026-10-25T02:00:00Z"})
    void theNextDecisionComesAtTheZonesBoundary(String zone, String spec, Instant now, Instant next) {
        story.crm("property time-zone=" + zone, "location timed db rule 5: date spec " + spec);

        assertThat(DateRules.nextChange(configuration(), now)).isEqualTo(next);
    }

    private List<Problem> warnings(String machine) {
        return LocalHours.warnings(configuration(), ZoneId.of(machine), Story.NOON);
    }

    @Test
    void aMachineInAnotherZoneWarnsUntilTheOperatorHasChosen() {
        assertThat(warnings("Asia/Tokyo")).isEmpty();
        story.crm("location timed db rule 5: date spec hours=9-16");

        assertThat(warnings("Etc/UTC")).isEmpty();
        assertThat(warnings("Europe/London")).singleElement().asString().contains("location timed", "UTC",
                "time-zone=Europe/London");
        story.crm("property time-zone=UTC");
        assertThat(warnings("Europe/London")).isEmpty();
    }

    @Test
    void aMistypedZoneGetsASuggestion() {
        assertThat(new OptionKind.Zone().problem("Europe/Berln").orElseThrow())
                .contains("did you mean 'Europe/Berlin'");
    }
}
