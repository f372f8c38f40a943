package org.quorate.pair;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.state.WitnessStanding;
import org.quorate.state.WitnessTerms;
import org.quorate.witness.WitnessFixture;

/** A pair whose only device is a witness. */
class WitnessedPeerTest extends PairFixture {

    private static Command report(long number, Optional<WitnessTerms> terms) {
        return new Command.WitnessReported(N2, Story.i(2),
                new WitnessStanding(number, terms, Duration.ZERO, true, ""), Story.NOON);
    }

    @BeforeEach
    void missASubmittedPeer() {
        story = WitnessFixture.withWitness(Story.ofPair());
        story.apply(report(1, Optional.of(WitnessFixture.TERMS)));
        assertThat(silenceUntilItCloses()).isPresent();
    }

    @Test
    void thePillNamesTheLastCommandOfTheWholeLog() {
        assertThat(step(closed(report(2, Optional.of(WitnessFixture.TERMS)))))
                .anyMatch(effect -> effect instanceof PairEffect.Condemn(var order)
                        && order.index() == story.state().position().index() + 1);
    }

    @Test
    void aWithdrawalAnywhereInTheLogForbidsIt() {
        assertThat(step(closed(report(2, Optional.empty()), report(3, Optional.of(WitnessFixture.TERMS)))))
                .contains(new PairEffect.Reopen());
    }
}
