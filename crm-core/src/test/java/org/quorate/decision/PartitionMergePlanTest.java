package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.decision.LiveStory.prefers;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Resource;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.Story;
import org.quorate.state.work.Action;
import org.quorate.state.work.Work.Run;

/** Two nodes rejoin, and both run what is at-least-one. The DC decides again after every result. */
class PartitionMergePlanTest {

    private static final int ORDERS = 6;

    private LiveStory live = new LiveStory();

    private static Resource.Primitive shared(String id, int stickiness) {
        return new Resource.Primitive(Story.r(id), Story.primitive(id).agent(), List.of(),
                List.of(NvSet.of(Map.of("exclusivity", "at-least-one", "resource-stickiness",
                        Integer.toString(stickiness)))),
                List.of(new Operation("monitor", new TreeMap<>(Map.of("interval", "5s")),
                        NvSet.of(Map.of()))));
    }

    /** Starts the resources on n1, which is then not the preferred node any more. */
    private void rejoin(String top, int scoreOfN2, Object... configuration) {
        live = new LiveStory();
        var objects = new ArrayList<>(List.of(configuration));
        objects.add(prefers(top, "n1", 1));
        live.load(objects);
        live.finish();
        live.apply(Story.joined("n1", 2, Story.TRAITS));
        live.apply(Story.joined("n2", 2, Story.TRAITS));
        live.load(List.of(prefers(top, "n2", scoreOfN2)));
        live.changes.clear();
    }

    private void found(String node) {
        live.ready().stream()
                .filter(action -> isProbe(action) && action.work().runsOn().equals(Story.n(node)))
                .forEach(probe -> live.apply(Story.result(probe, 0)));
    }

    private static boolean isProbe(Action action) {
        return action.work() instanceof Run run && run.isProbe();
    }

    private void assertHealthyOn(String id, String node) {
        var known = live.story.resource(id).on(Story.n(node));
        assertThat(known.activity()).isEqualTo(new Activity.Active(Role.STARTED));
        assertThat(known.operations()).containsKey("monitor_5000");
        assertThat(live.story.resource(id).nodes().values()).allMatch(each -> each.failures().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"0, n2, n1", "200, n1, n2"})
    void theWantedInstanceStaysAndIsStartedAgainAfterTheOtherHasStopped(int stickiness, String stays,
            String goes) {
        rejoin("vip", 100, shared("vip", stickiness));

        found("n1");
        found("n2");

        assertThat(live.ready()).singleElement().asString().contains("STOP");
        live.finish();
        assertThat(live.changes).containsExactly("stop vip " + goes, "start vip " + stays);
        assertHealthyOn("vip", stays);
    }

    /** The former owner can rejoin while the other node's probe runs. */
    @Test
    void theFormerOwnerKeepsItsInstanceAlthoughItReportsLast() {
        rejoin("all", 0, shared("vip", 1), shared("web", 1), Story.group("all", "vip", "web"));
        found("n2");
        found("n1");

        live.finish();

        assertThat(live.changes).containsExactlyInAnyOrder("stop web n2", "stop vip n2", "start vip n1",
                "start web n1");
        assertHealthyOn("vip", "n1");
    }

    @Test
    void anInstanceThatWasKnownBeforeTheFormerOwnerReturnedStays() {
        rejoin("vip", 0, shared("vip", 10));
        found("n2");
        live.apply(Story.joined("n1", 3, Story.TRAITS));
        found("n1");

        live.finish();

        assertThat(live.changes).containsExactly("stop vip n1", "start vip n2");
    }

    @Test
    void noMonitorLooksForTheClientsBeforeTheOtherNodeHasReported() {
        rejoin("vip", 0, shared("vip", 1));

        found("n1");

        assertThat(live.ready()).isNotEmpty().allMatch(PartitionMergePlanTest::isProbe);
    }

    @Test
    void theSecondInstanceStaysIfTheFirstIsLostMeanwhile() {
        rejoin("vip", 0, shared("vip", 1));
        found("n1");
        found("n2");

        live.apply(Story.lost("n1", 2));

        live.finish();
        assertThat(live.changes).containsExactly("start vip n2");
        assertHealthyOn("vip", "n2");
    }

    @Test
    void aProbeThatFailsIsStillAFailure() {
        rejoin("vip", 100, shared("vip", 0));
        found("n1");

        live.apply(Story.result(live.ready().getFirst(), 1));

        live.finish();
        assertThat(live.changes).contains("stop vip n2");
    }

    /** With {@code n2} the endpoint's own probe knows that n2 has taken it. */
    @ParameterizedTest
    @CsvSource({"0, n2, n1 n2", "200, n1, n1 n2", "0, n2, n2"})
    void noMemberOfAGroupStopsWhereItStaysInAnyOrderOfResults(int stickiness, String stays, String holders) {
        for (int seed = 0; seed < ORDERS; seed++) {
            rejoin("all", 100, shared("vip", stickiness), shared("web", stickiness),
                    shared("endpoint", stickiness), Story.group("all", "vip", "web", "endpoint"));

            playInAnyOrder(new Random(seed), Set.of(holders.split(" ")));

            for (var id : List.of("vip", "web", "endpoint")) {
                assertThat(live.changes).as("order %d", seed).doesNotContain("stop " + id + " " + stays);
                assertHealthyOn(id, stays);
            }
            assertThat(live.changes).as("order %d", seed).contains("start vip " + stays,
                    "start web " + stays);
        }
    }

    /** Each resource is reported by n1 first, as the nodes see to. */
    private void playInAnyOrder(Random random, Set<String> endpointHolders) {
        for (int left = 100; left > 0; left--) {
            var ready = live.ready().stream().filter(action -> !(action.work() instanceof Run run
                    && run.isProbe() && run.node().equals(Story.n("n2"))
                    && live.story.activity(run.resource().value(), "n1") instanceof Activity.Unknown))
                    .toList();
            if (ready.isEmpty()) {
                return;
            }
            var next = ready.get(random.nextInt(ready.size()));
            if (next.work() instanceof Run run && run.isProbe()
                    && (!run.resource().equals(Story.r("endpoint"))
                            || endpointHolders.contains(run.node().value()))) {
                live.apply(Story.result(next, 0));
            } else {
                live.end(next);
            }
        }
        throw new AssertionError("it does not settle: " + live.changes);
    }
}
