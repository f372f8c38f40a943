package org.quorate.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.carried;
import static org.quorate.state.Story.fence;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.joined;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.r;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.model.Role;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.ownership.OtherOwner;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Task;

/** A globally unique clone with at most one promoted instance. */
class PromotedInstancesTest {

    private static final int PROMOTED = 8;

    private final Story story = Story.ofMembers(3);

    @BeforeEach
    void oneInstanceOnEachNode() {
        configure("promotable", "true");
        story.started("n1", 1, "db:0").started("n2", 1, "db:1").started("n3", 1, "db:2");
    }

    private Outcome configure(String... meta) {
        var all = Stream.concat(Stream.of("globally-unique", "true", "clone-max", "3"), Stream.of(meta));
        return story.apply(story.edit(new ConfigurationEdit.PutResource(
                Story.clone("dbs", "db", all.toArray(String[]::new)))));
    }

    private static Work.Run run(String node, String resource, Task task, Role role) {
        var start = start(node, 1, resource);
        return new Work.Run(start.node(), start.incarnation(), start.resource(), task, Duration.ZERO, role,
                start.timeout());
    }

    private static Work.Run promote(String node, String resource) {
        return run(node, resource, Task.PROMOTE, Role.PROMOTED);
    }

    private static Work.Run demote(String node, String resource) {
        return run(node, resource, Task.DEMOTE, Role.UNPROMOTED);
    }

    private void promoteTheFirst() {
        story.adopt(fresh(promote("n1", "db:0")));
        story.ended(1, 0);
    }

    /** The instances that may be promoted, with their nodes, as in {@code db:0@n1 db:1@n2(lost)}. */
    private String promoted() {
        return story.state().resources().entrySet().stream()
                .flatMap(entry -> entry.getValue().owners().stream()
                        .filter(owner -> owner.promotion().isPresent())
                        .map(owner -> entry.getKey() + "@" + owner.node() + (owner.isLost() ? "(lost)" : "")))
                .collect(Collectors.joining(" "));
    }

    private void assertRefused(Work.Run claim, String owner) {
        assertThat(story.adopt(fresh(claim))).isInstanceOfSatisfying(Outcome.Refused.class,
                refused -> assertThat(refused.problems())
                        .anyMatch(
                                problem -> problem.message().contains("while it may still run on " + owner)));
    }

    @Test
    void anAdoptedPromotionBlocksOtherPromotions() {
        story.adopt(fresh(promote("n1", "db:0")));

        assertThat(promoted()).isEqualTo("db:0@n1");
        var begun = story.action(1);
        assertThat(story.adopt(carried(begun), fresh(promote("n2", "db:1"))))
                .isInstanceOf(Outcome.Refused.class);
        story.apply(Story.result(begun, 1));
        assertThat(promoted()).as("one that failed may have promoted").isEqualTo("db:0@n1");
        assertRefused(promote("n2", "db:1"), "n1");
    }

    @Test
    void noOtherIsPromotedOnTheSameNodeEither() {
        story.adopt(fresh(stop("n2", 1, "db:1")));
        story.ended(1, 0);
        story.started("n1", 1, "db:1");
        promoteTheFirst();

        assertRefused(promote("n1", "db:1"), "n1");
    }

    @Test
    void unpromotedInstancesMayRunAlongsideThePromotedOne() {
        promoteTheFirst();

        assertThat(story.owners("db:1")).isEqualTo("n2#1");
        assertThat(story.adopt(fresh(stop("n2", 1, "db:1")), fresh(start("n1", 1, "db:1"), 1)))
                .isInstanceOf(Outcome.Accepted.class);
    }

    @Test
    void anotherIsPromotedAfterTheDemotionAndNotBefore() {
        promoteTheFirst();

        assertThat(story.adopt(fresh(demote("n1", "db:0")), fresh(promote("n2", "db:1"), 1)))
                .isInstanceOf(Outcome.Accepted.class);
        assertThat(promoted()).isEqualTo("db:0@n1 db:1@n2");
        story.ended(1, 0);
        assertThat(promoted()).isEqualTo("db:1@n2");
        assertThat(story.owners("db:0")).as("it runs there").isEqualTo("n1#1");
    }

    @Test
    void aStopEndsThePromotionOfItsOwnInstanceOnly() {
        story.adopt(fresh(stop("n2", 1, "db:1")));
        story.ended(1, 0);
        story.started("n1", 1, "db:1");
        promoteTheFirst();

        story.adopt(fresh(stop("n1", 1, "db:1")));
        story.ended(1, 0);
        assertThat(promoted()).isEqualTo("db:0@n1");

        story.adopt(fresh(stop("n1", 1, "db:0")));
        story.ended(1, 0);
        assertThat(promoted()).isEmpty();
        assertThat(story.owners("db:0")).isEmpty();
    }

    @Test
    void aDemotionThatWasOrderedBeforeEndsNoLaterPromotion() {
        promoteTheFirst();
        story.adopt(fresh(demote("n1", "db:0")));
        var late = story.action(1);

        story.adopt(carried(late), fresh(promote("n1", "db:0"), 1));
        story.apply(Story.result(late, 0));

        assertThat(promoted()).isEqualTo("db:0@n1");
    }

    @Test
    void aLostNodesPromotionConflictsUntilAnotherSucceeds() {
        promoteTheFirst();
        story.apply(lost("n1", 1));
        assertThat(promoted()).isEqualTo("db:0@n1(lost)");

        assertThat(story.adopt(fresh(promote("n2", "db:1")))).isInstanceOf(Outcome.Accepted.class);
        assertThat(OtherOwner.of(story.state(), promote("n2", "db:1")))
                .extracting(other -> other.resource() + "@" + other.owner().node())
                .containsExactly("db:0@n1");
        assertThat(OtherOwner.of(story.state(), start("n2", 1, "db:2")))
                .extracting(other -> other.resource() + "@" + other.owner().node())
                .as("a start has nothing to do with it").containsExactly("db:2@n3");
        story.ended(1, 0);

        assertThat(promoted()).isEqualTo("db:1@n2");
        assertThat(story.owners("db:0")).as("the instance may still run").isEqualTo("n1#1(lost)");
    }

    @Test
    void anOwnerLostAfterTheAdoptionStillConflicts() {
        promoteTheFirst();
        story.adopt(fresh(demote("n1", "db:0")), fresh(promote("n2", "db:1"), 1));
        var promotion = story.action(2);
        story.apply(lost("n1", 1));
        assertThat(story.adopt(carried(promotion))).isInstanceOf(Outcome.Accepted.class);

        story.apply(Story.result(promotion, 0));

        assertThat(promoted()).isEqualTo("db:0@n1(lost) db:1@n2");
    }

    @Test
    void fencingEndsThePromotion() {
        promoteTheFirst();
        story.apply(lost("n1", 1));

        story.adopt(fresh(fence("n1", 1, "n2")), fresh(promote("n2", "db:1"), 1));
        story.ended(1, 0);

        assertThat(promoted()).isEqualTo("db:1@n2");
        assertThat(story.owners("db:0")).isEmpty();
    }

    @Test
    void aProbeThatFindsASecondOnePromotedHasFoundAFailure() {
        promoteTheFirst();

        story.adopt(fresh(probe("n2", 1, "db:1")));
        story.ended(1, PROMOTED);

        assertThat(promoted()).isEqualTo("db:0@n1 db:1@n2");
        assertThat(story.activity("db:1", "n2")).isEqualTo(new Activity.Failing(Role.PROMOTED, "monitor_0"));
    }

    @Test
    void aProbeThatFindsTheOnlyOnePromotedTakesItOver() {
        promoteTheFirst();
        story.apply(lost("n1", 1));
        story.apply(joined("n1", 2, Story.TRAITS));

        story.adopt(fresh(probe("n1", 2, "db:0")));
        story.ended(1, PROMOTED);

        assertThat(story.activity("db:0", "n1")).isEqualTo(new Activity.Active(Role.PROMOTED));
        assertThat(promoted()).isEqualTo("db:0@n1");
        assertThat(story.owners("db:0")).isEqualTo("n1#2");
    }

    @Test
    void aProbeThatFindsItUnpromotedEndsThePromotion() {
        story.adopt(fresh(promote("n1", "db:0")));
        story.ended(1, 1);

        story.adopt(fresh(probe("n1", 1, "db:0")));
        story.ended(1, 0);

        assertThat(promoted()).isEmpty();
        assertThat(story.owners("db:0")).isEqualTo("n1#1");
    }

    @Test
    void aRemovedInstanceStillBlocksAPromotion() {
        story.adopt(fresh(promote("n3", "db:2")));
        story.ended(1, 0);

        story.apply(story.edit(new ConfigurationEdit.SetMeta(r("dbs"), "clone-max", "2")));

        assertRefused(promote("n1", "db:0"), "n3");
    }

    @Test
    void aCloneMustStopBeforeItsRolesAreReconfigured() {
        assertThat(configure()).isInstanceOf(Outcome.Refused.class);
        assertThat(configure("promotable", "true", "promoted-max", "2", "exclusivity", "at-least-one"))
                .isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void aMoveIsOverWhenOneIsPromotedThere() {
        story.apply(new Command.MoveResource("k", r("dbs"), n("n2"), Story.NOON.plusSeconds(60), Story.NOON));

        story.adopt(fresh(promote("n2", "db:1")));
        story.ended(1, 0);

        assertThat(story.resource("dbs").requests()).noneMatch(Request.Move.class::isInstance);
    }
}
