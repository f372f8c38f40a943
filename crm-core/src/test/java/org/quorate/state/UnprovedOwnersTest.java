package org.quorate.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.model.ResourceId;

/** Stories in which the log must not trust a node's guardian, or its leave, to have ended a resource. */
class UnprovedOwnersTest {

    private final Story story = Story.ofMembers(2).started("n1", 1, "db");

    private void leave(String node) {
        story.apply(new Command.NodeLeaving(n(node), i(1), NOON));
        story.apply(new Command.NodeLeft(n(node), i(1), NOON));
    }

    private void migrateFromIsDropped() {
        story.adopt(fresh(Story.probe("n2", 1, "db")));
        story.ended(1, 7);
        story.migrate("n1", "n2");
        story.adopt(Story.carried(story.action(1)));
        story.ended(1, 0);
    }

    /** The first entry of an owner without terms only makes the log offer some. */
    private void confirm(String node, ResourceId... unguarded) {
        for (int entry = 0; entry < 2; entry++) {
            story.apply(new Command.TermsTaken(n(node), i(1), story.state().position().index(),
                    List.of(unguarded), NOON));
        }
    }

    private boolean needsFencing() {
        return story.resource("db").owners().stream().anyMatch(PossibleOwner::requiresFencing);
    }

    @Test
    void aNodeThatLeavesAfterARefreshStaysAnOwner() {
        story.refresh("db");

        leave("n1");

        assertThat(story.owners("db")).startsWith("n1#1");
    }

    @Test
    void aTargetThatLeavesStaysAnOwner() {
        migrateFromIsDropped();

        leave("n2");

        assertThat(story.owners("db")).contains("n2#1");
    }

    @Test
    void whatAStartFindsAfterAMigrationNeedsFencingUntilItIsExamined() {
        migrateFromIsDropped();
        story.adopt(fresh(Story.stop("n1", 1, "db")), fresh(Story.start("n2", 1, "db"), 1));
        confirm("n2");
        story.ended(1, 0);
        story.ended(2, 0);

        assertThat(needsFencing()).isTrue();
        confirm("n2");
        assertThat(needsFencing()).isFalse();
    }

    @Test
    void aRestartInPlaceEndsTheNeedToFenceWhatHadEscaped() {
        confirm("n1", r("db"));
        story.adopt(fresh(Story.stop("n1", 1, "db")), fresh(Story.start("n1", 1, "db"), 1));
        confirm("n1", r("db"));
        story.ended(1, 0);
        story.ended(2, 0);
        assertThat(needsFencing()).isTrue();

        confirm("n1");

        assertThat(needsFencing()).isFalse();
    }

    /** It boots again, and the running migrate_to can then still reach it. */
    @Test
    void aTargetThatItsPeerShootsStaysAnOwner() {
        var voters = Stream.of("n1", "n2")
                .map(name -> new Voter(n(name), NodeStatus.Kind.NODE, 1, name + ":1", List.of(name + ":2")))
                .toList();
        story.apply(new Command.FormPair(voters, NOON));
        story.migrate("n1", "n2");

        story.apply(new Command.WentAlone(n("n1"), Warrant.FENCED, "power", 2,
                story.state().voters().version(), voters, NOON));

        assertThat(story.owners("db")).isEqualTo("n1#1 n2#1(lost)");
    }
}
