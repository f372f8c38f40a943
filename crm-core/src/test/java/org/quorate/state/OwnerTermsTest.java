package org.quorate.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.joined;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.primitive;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.property;
import static org.quorate.state.Story.r;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Incarnation;
import org.quorate.model.edit.ConfigurationEdit;

/**
 * The takeover wait when the configuration changes while a resource runs. A node that is cut off follows the
 * last configuration that it saw, and a takeover must allow for that.
 */
class OwnerTermsTest {

    private static final Duration USUAL = Duration.ofMillis(515);

    private static Story withoutGraces(int nodes) {
        return Story.ofEarlier(RuleChange.LAYOUTS.level(), nodes);
    }

    private static PossibleOwner owner(Story story) {
        return story.resource("db").owners().getFirst();
    }

    private static void set(Story story, String name, String value) {
        assertThat(story.apply(story.edit(property(name, value)))).isInstanceOf(Outcome.Accepted.class);
    }

    private static void exclusivity(Story story, String value) {
        story.apply(story.edit(new ConfigurationEdit.SetMeta(r("db"), "exclusivity", value)));
    }

    @Test
    void aChangeToAtMostOneMakesTheWaitEndless() {
        var story = withoutGraces(2).configure(primitive("db", "exclusivity", "at-least-one"))
                .started("n1", 1, "db");

        exclusivity(story, "at-most-one");

        assertThat(owner(story).requiresFencing()).isTrue();
    }

    @Test
    void aChangeToAtLeastOneMakesTheWaitEndless() {
        var story = withoutGraces(2).started("n1", 1, "db");

        exclusivity(story, "at-least-one");

        assertThat(owner(story).requiresFencing()).isTrue();
    }

    @Test
    void aNewStartIsUnderTheNewContract() {
        var story = withoutGraces(2).configure(primitive("db", "exclusivity", "at-least-one"))
                .started("n1", 1, "db");
        exclusivity(story, "at-most-one");

        story.adopt(fresh(stop("n1", 1, "db")), fresh(start("n1", 1, "db"), 1));
        story.ended(1, 0);
        story.ended(2, 0);

        assertThat(owner(story).takeoverWait().limit().orElseThrow()).isEqualTo(USUAL);
    }

    @Test
    void anAtLeastOneStartClearsNoLostOwners() {
        var story = withoutGraces(2).configure(primitive("db", "exclusivity", "at-least-one"))
                .started("n1", 1, "db");
        story.apply(lost("n1", 1));
        story.started("n2", 1, "db");

        exclusivity(story, "at-most-one");

        assertThat(story.owners("db")).isEqualTo("n1#1(lost) n2#1");
    }

    @Test
    void aProbingNodeMayStillFollowTheOldQuorumPolicy() {
        var story = withoutGraces(2);
        set(story, "no-quorum-policy", "freeze");
        story.apply(joined("n1", 2));
        story.adopt(fresh(probe("n1", 2, "db")));
        set(story, "no-quorum-policy", "stop");

        story.ended(1, 0);

        assertThat(story.owners("db")).isEqualTo("n1#2");
        assertThat(owner(story).requiresFencing()).isTrue();
    }

    @Test
    void aProbingNodeMayStillUseTheLongerLease() {
        var story = withoutGraces(2);
        set(story, "failure-detection", "2s");
        story.apply(joined("n1", 2));
        story.adopt(fresh(probe("n1", 2, "db")));
        set(story, "failure-detection", "1s");

        story.ended(1, 0);

        assertThat(owner(story).takeoverWait().limit().orElseThrow()).isEqualTo(Duration.ofMillis(2060));
    }

    @Test
    void aProbingNodeMayStillUseTheOldExclusivity() {
        var story = withoutGraces(2).configure(primitive("db", "exclusivity", "at-least-one"));
        story.apply(joined("n1", 2));
        story.adopt(fresh(probe("n1", 2, "db")));
        exclusivity(story, "at-most-one");

        story.ended(1, 0);

        assertThat(owner(story).requiresFencing()).isTrue();
    }

    @Test
    void aRepeatedProbeKeepsTheOwnersWait() {
        var story = withoutGraces(2);
        set(story, "no-quorum-policy", "freeze");
        set(story, "no-quorum-policy", "stop");
        story.started("n1", 1, "db");

        story.adopt(fresh(probe("n1", 1, "db")));
        story.ended(1, 0);

        assertThat(owner(story).takeoverWait().limit().orElseThrow()).isEqualTo(USUAL);
    }

    /** The node leaves before its probes, so it does not know what the previous incarnation left running. */
    @Test
    void leavingDoesNotClearEarlierIncarnations() {
        var story = withoutGraces(2).started("n1", 1, "db");
        story.apply(joined("n1", 2));
        story.apply(new Command.NodeLeaving(n("n1"), i(2), NOON));
        story.apply(new Command.NodeLeft(n("n1"), i(2), NOON));

        assertThat(story.owners("db")).isEqualTo("n1#1(lost)");

        story.apply(new Command.ConfirmDead("dead", n("n1"), new Incarnation(2), Story.ORIGIN, NOON));
        assertThat(story.owners("db")).isEmpty();
    }

    @Test
    void aNewIncarnationUsesOnlyTheTimingsSinceItsJoin() {
        var story = withoutGraces(2);
        set(story, "no-quorum-policy", "freeze");
        set(story, "no-quorum-policy", "stop");
        story.apply(joined("n1", 2));

        story.adopt(fresh(probe("n1", 2, "db")));
        story.ended(1, 0);

        assertThat(owner(story).takeoverWait().limit().orElseThrow()).isEqualTo(USUAL);
    }

    @Test
    void whileItsDaemonRestartsALongerLeaseComesOnTopOfTheWindow() {
        var story = withoutGraces(2).started("n1", 1, "db");
        story.apply(new Command.NodeRestarting(n("n1"), i(1), Duration.ofSeconds(60), NOON));

        set(story, "failure-detection", "10s");

        assertThat(owner(story).takeoverWait().limit().orElseThrow())
                .isGreaterThanOrEqualTo(Duration.ofMillis(10_300 + 61_800));
    }

    @Test
    void enablingFencingMakesTheWaitForAFrozenLostNodeEndless() {
        var story = withoutGraces(2);
        set(story, "fencing-enabled", "false");
        set(story, "no-quorum-policy", "freeze");
        story.started("n1", 1, "db");
        story.apply(lost("n1", 1));

        set(story, "fencing-enabled", "true");

        assertThat(owner(story).requiresFencing()).isTrue();
    }

    @Test
    void theAgentCannotChangeWhileTheResourceMayRun() {
        var story = withoutGraces(2).started("n1", 1, "db");
        var other = new org.quorate.model.Resource.Primitive(r("db"),
                new org.quorate.model.AgentName("ocf", "quorate", "Filesystem"), java.util.List.of(),
                java.util.List.of(), java.util.List.of());

        assertThat(story.apply(story.edit(new ConfigurationEdit.PutResource(other))).toString())
                .contains("Refused", "resource db", "ocf:quorate:Dummy", "crm resource stop db");

        story.adopt(fresh(stop("n1", 1, "db")));
        story.ended(1, 0);
        assertThat(story.apply(story.edit(new ConfigurationEdit.PutResource(other))))
                .isInstanceOf(Outcome.Accepted.class);
    }

    @Test
    void theAgentCannotChangeByRecreatingARunningResource() {
        var story = withoutGraces(2).started("n1", 1, "db");
        story.delete("db");
        var other = new org.quorate.model.Resource.Primitive(r("db"),
                new org.quorate.model.AgentName("ocf", "quorate", "Filesystem"), java.util.List.of(),
                java.util.List.of(), java.util.List.of());

        assertThat(story.apply(story.edit(new ConfigurationEdit.PutResource(other))))
                .isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void failureDetectionIsNotLoweredSoFarThatLeasesEndAtOnce() {
        var story = withoutGraces(2).started("n1", 1, "db");
        set(story, "failure-detection", "10s");

        assertThat(story.apply(story.edit(property("failure-detection", "3999ms"))).toString())
                .contains("Refused", "failure-detection", "must be no lower than 4000 ms");
        set(story, "failure-detection", "4s");
        assertThat(owner(story).takeoverWait().limit().orElseThrow()).isEqualTo(Duration.ofMillis(10_300));
    }

    @Test
    void whereNothingRunsFailureDetectionIsSetAtWill() {
        var story = withoutGraces(2);
        set(story, "failure-detection", "60s");

        set(story, "failure-detection", "200ms");

        assertThat(story.state().configuration().property("failure-detection")).contains("200ms");
    }
}
