package org.quorate.state.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.r;

import org.junit.jupiter.api.Test;
import org.quorate.state.Story;

/** When a node may take data over without proof. */
class StopgapsTest {

    private static final String ASKED = "property stonith-enabled=false no-quorum-policy=ignore";
    private static final String CONFIRMED = ASKED + " unfenced-pair=true";

    @Test
    void onlyTwoNodesWithTheConfirmationAreAnUnfencedPair() {
        assertThat(Stopgaps.isUnfenced(Story.ofMembers(2).crm(CONFIRMED).state())).isTrue();

        assertThat(Stopgaps.isUnfenced(Story.ofMembers(2).crm(ASKED).state())).isFalse();
        assertThat(Stopgaps.isUnfenced(Story.ofMembers(3).crm(CONFIRMED).state())).isFalse();
    }

    @Test
    void thereOnlyWhatIsSaidToBeAtMostOneNeedsAMajority() {
        var configuration = Story.ofMembers(2)
                .crm(CONFIRMED, "primitive disk ocf:quorate:Dummy meta exclusivity=at-most-one").state()
                .configuration();

        assertThat(Stopgaps.needsMajority(configuration, r("disk"))).isTrue();
        assertThat(Stopgaps.needsMajority(configuration, r("db"))).isFalse();
    }
}
