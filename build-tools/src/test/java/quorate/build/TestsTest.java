package quorate.build;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TestsTest {

    @Test
    void trialsNeedTheDistributionAsIntegrationTestsDo() {
        assertThat(Tests.isIntegration("UpgradeTrial")).isTrue();
        assertThat(Tests.isIntegration("OperatorIT#aMethod")).isTrue();
        assertThat(Tests.isIntegration("TrialTest")).isFalse();
    }
}
