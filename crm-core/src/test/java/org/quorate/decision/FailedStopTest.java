package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailedStopTest {

    private static TimedPlayback three(String more) {
        return new TimedPlayback("""
                node n1
                node n2
                node n3
                primitive power stonith:fence_dummy
                primitive a ocf:heartbeat:Filesystem
                runs power n3
                """ + more);
    }

    @Test
    void theMajorityIsNotFencedAway() {
        var cluster = three("fails start a n1\nfails stop a n1\nfails start a n2\nfails stop a n2");

        assertThat(cluster.settle()).contains("stop a n1", "stop a n2")
                .filteredOn(done -> done.startsWith("fence")).containsExactly("fence n1 power");
        assertThat(cluster.blocked())
                .contains("node n2 is not fenced for it: the remaining nodes would have no quorum");
    }

    @Test
    void ofTwoFailuresAtOnceOneIsFenced() {
        var cluster = three("primitive b ocf:heartbeat:Filesystem\nstop-failed a n1\nstop-failed b n2");

        assertThat(cluster.settle()).filteredOn(done -> done.startsWith("fence"))
                .containsExactly("fence n1 power");
    }

    @Test
    void nobodyIsFencedIfThatWouldNotFreeTheResource() {
        assertThat(three("stop-failed a n1\nstop-failed a n2").settle()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4, 6})
    void anAgentThatRefusesStartAndStopIsBlocked(int exit) {
        var cluster = three("fails start a n1 exit=" + exit + "\nfails stop a n1 exit=" + exit
                + "\nfails stop a n2 exit=" + exit);

        assertThat(cluster.settle()).startsWith("start a n1", "stop a n1")
                .doesNotContain("start a n2", "fence n1 power", "fence n2 power");
        assertThat(cluster.blocked()).anyMatch(text -> text.contains("the agent refuses to work there"));
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 6})
    void anAgentThatRefusesProbeAndStopIsBlocked(int exit) {
        var cluster = three("unknown a n1\nfails probe a n1 exit=" + exit + "\nfails stop a n1 exit=" + exit);

        assertThat(cluster.settle()).contains("stop a n1").allMatch(done -> done.startsWith("stop"));
    }

    @Test
    void aStopThatFailsAfterAStartWithoutSoftwareIsBlocked() {
        assertThat(three("fails start a n1 exit=5\nfails stop a n1 exit=1").settle())
                .containsExactly("start a n1", "stop a n1", "stop a n2");
    }

    @Test
    void aRunningResourceWhoseSoftwareWasRemovedIsFenced() {
        assertThat(three("failing a n1 monitor_10000 exit=5\nfails stop a n1 exit=5").settle())
                .containsSubsequence("stop a n1", "fence n1 power", "start a n2");
    }
}
