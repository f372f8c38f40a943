package org.quorate.decision.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.joined;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.agent.FenceOrder;
import org.quorate.agent.FenceOutcome;
import org.quorate.codec.StateCodec;
import org.quorate.decision.Scheduler;
import org.quorate.model.ResourceId;
import org.quorate.state.Boot;
import org.quorate.state.Command;
import org.quorate.state.Evidence;
import org.quorate.state.NodeStatus;
import org.quorate.state.NodeStatus.Traits;
import org.quorate.state.Story;
import org.quorate.state.ownership.FeatureLevel;
import org.quorate.state.work.Work;

/** n1 runs the device {@code fencer} and asks it about n2, which owns data. */
class DeviceTrustTest {

    private static final String DEVICE = "primitive fencer stonith:fence_ipmilan params pcmk_host_map=n2:7";
    private static final FenceOutcome ON = new FenceOutcome.Done("");
    private static final FenceOutcome OFF = new FenceOutcome.IsOff();
    private static final FenceOutcome ERROR = new FenceOutcome.Failed("no route to host", "");
    private static final Duration TICK = Duration.ofMillis(500);

    private final Story story = new Story();
    private PlugChecks checks = PlugChecks.NONE;
    private Duration silence = Duration.ZERO;
    private boolean isInsecure;
    private long now;

    private static Traits booted(Boot boot) {
        return new Traits(NodeStatus.Kind.NODE, NodeStatus.Isolation.GUARDIAN, FeatureLevel.NEWEST, boot);
    }

    private void configure(String... lines) {
        Stream.of("n1", "n2", "n3")
                .forEach(node -> story.apply(joined(node, 1, booted(new Boot(node, node)))));
        story.crm(lines).crm("primitive db ocf:quorate:Dummy meta isolation=fence");
        story.started("n1", 1, "fencer").started("n2", 1, "db");
    }

    /** Runs n1's checks for that long, and returns how often it has asked. */
    private int check(Duration length, FenceOutcome answer) {
        int asked = 0;
        var answers = List.<PlugChecks.Answer>of();
        for (long end = now + length.toNanos(); now <= end || !answers.isEmpty();) {
            var step = checks.step(answers, new PlugChecks.Knowledge(story.state(), n("n1"),
                    Map.of(n("n2"), silence), isInsecure, NOON, now));
            checks = step.checks();
            step.reports().forEach(plug -> story.apply(new Command.PlugSeen(plug, NOON)));
            answers = step.asks().stream().map(ask -> new PlugChecks.Answer(ask.question(), answer)).toList();
            asked += answers.size();
            now = answers.isEmpty() ? Math.min(end + 1, step.nextAt().orElse(Long.MAX_VALUE)) : now + 1;
        }
        return asked;
    }

    private Optional<FenceOrder> order() {
        return FenceOrders.of(story.state(), Story.fence("n2", 1, "n1"), NOON);
    }

    private List<String> refutations() {
        return DeviceTrust.refutations(story.state(), NOON);
    }

    private void fenceAndReturn(Boot boot) {
        story.apply(lost("n2", 1));
        story.ran(Story.fence("n2", 1, "n1"), 0).apply(joined("n2", 2, booted(boot)));
    }

    @Test
    void aDeviceOwesAnOnBeforeItsShotAndItsOffEndsNoGrace() {
        configure(DEVICE);

        assertThat(order().orElseThrow().unproved()).containsExactly("fencer");
        assertThat(PowerQuestions.of(story.state(), n("n1"), n("n2"), NOON)).isEmpty();
        assertThat(DeviceTrust.notes(story.state(), NOON)).singleElement().asString()
                .contains("has not yet called n2 on");
    }

    @Test
    void oneOnIsEnoughAndIsRenewedDaily() {
        configure(DEVICE);

        assertThat(check(Duration.ofHours(49), ON)).isEqualTo(3);

        assertThat(order().orElseThrow().unproved()).isEmpty();
        assertThat(PowerQuestions.of(story.state(), n("n1"), n("n2"), NOON)).hasSize(1);
        assertThat(DeviceTrust.notes(story.state(), NOON)).isEmpty();
        assertThat(StateCodec.decode(StateCodec.encode(story.state())).state()).isEqualTo(story.state());
    }

    @Test
    void aControllerThatIsDownRaisesNoAlarmAndIsAskedUntilItAnswers() {
        configure(DEVICE);

        assertThat(check(Duration.ofHours(1), ERROR)).isBetween(60, 70);
        assertThat(refutations()).isEmpty();
        check(Duration.ofMinutes(1), ON);
        check(Duration.ofDays(3), ERROR);

        assertThat(order().orElseThrow().unproved()).isEmpty();
    }

    @Test
    void offForAMemberThatIsHeardAfterwardsCountsUntilALaterOn() {
        configure(DEVICE);
        check(TICK, ON);

        check(Duration.ofHours(25), OFF);

        assertThat(refutations()).singleElement().asString().contains("calls n2 off although it runs");
        assertThat(order()).isEmpty();
        check(Duration.ofMinutes(2), ON);
        assertThat(refutations()).isEmpty();
        assertThat(order()).isPresent();
    }

    @Test
    void offForAMemberThatHasJustDiedSaysNothingAgainstTheDevice() {
        configure(DEVICE);
        silence = Duration.ofSeconds(1);

        check(Duration.ofMinutes(1), OFF);

        assertThat(story.state().evidence()).isEqualTo(Evidence.NONE);
    }

    @Test
    void theNextDeviceFencesInPlaceOfARefutedOne() {
        configure(DEVICE);
        check(Duration.ofSeconds(5), OFF);
        story.apply(lost("n2", 1));
        story.apply(
                new Command.SilenceNoted(n("n2"), story.node("n2").changedAt(), Duration.ofHours(1), NOON));
        assertThat(fencings()).isEmpty();

        story.crm("primitive pdu stonith:fence_apc params pcmk_host_list=n2");

        assertThat(fencings()).containsExactly(r("pdu"));
    }

    private List<ResourceId> fencings() {
        return Scheduler.schedule(story.state(), NOON).transition().actions().stream()
                .flatMap(action -> action.work() instanceof Work.Fence fence
                        ? Stream.of(fence.device())
                        : Stream.<ResourceId>empty())
                .toList();
    }

    @Test
    void anotherParameterForThePlugNeedsAnotherOn() {
        configure(DEVICE);
        check(TICK, ON);

        story.crm(DEVICE + " pcmk_host_argument=uuid");

        assertThat(order().orElseThrow().unproved()).containsExactly("fencer");
    }

    @Test
    void anotherPlugNeedsAnotherOnAndAnotherPasswordDoesNot() {
        configure(DEVICE);
        check(TICK, ON);

        story.crm(DEVICE + " password=other power_timeout=40 pcmk_delay_base=1s");
        assertThat(order().orElseThrow().unproved()).isEmpty();
        story.crm(DEVICE.replace("n2:7", "n2:8"));
        assertThat(order().orElseThrow().unproved()).containsExactly("fencer");
    }

    @Test
    void aReturnInTheSameBootCountsUntilACleanup() {
        configure(DEVICE);
        fenceAndReturn(new Boot("n2", "n2"));

        check(Duration.ofMinutes(1), ON);

        assertThat(refutations()).singleElement().asString().contains("n2 came back without a reboot")
                .endsWith("crm resource cleanup fencer");
        story.apply(new Command.Forget("key", Command.What.CLEANUP, List.of(r("fencer")), List.of(), NOON));
        assertThat(refutations()).isEmpty();
    }

    static Stream<Boot> innocentReturns() {
        return Stream.of(new Boot("n2", "again"), new Boot("n2", "n2", true), Boot.UNKNOWN);
    }

    @ParameterizedTest
    @MethodSource("innocentReturns")
    void aRebootOrAContainerSaysNothingAgainstTheDevice(Boot boot) {
        configure(DEVICE);

        fenceAndReturn(boot);

        assertThat(refutations()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"fence_scsi", "fence_kdump", "fence_switch meta provides=unfencing"})
    void aDeviceThatSwitchesNoPowerIsExempt(String agent) {
        configure("primitive fencer stonith:" + agent);

        assertThat(check(Duration.ofMinutes(1), OFF)).isZero();
        assertThat(order().orElseThrow().unproved()).isEmpty();
        fenceAndReturn(new Boot("n2", "n2"));
        assertThat(refutations()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theDummyCountsOnlyInAnInsecureCluster(boolean insecure) {
        isInsecure = insecure;
        configure("primitive fencer stonith:fence_dummy");

        assertThat(check(TICK, ON)).isZero();

        assertThat(order().isPresent()).isEqualTo(insecure);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fence_virsh", "fence_vbox", "fence_pve", "fence_aws"})
    void anOffThatAMigrationOrAShutdownCanCauseEndsNoGrace(String agent) {
        configure("primitive fencer stonith:" + agent);
        check(TICK, ON);

        assertThat(PowerQuestions.of(story.state(), n("n1"), n("n2"), NOON)).isEmpty();
    }
}
