package org.quorate.faults;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Turns some of the drawn rounds into those that the fourth judge needs: calm ones, and long single faults.
 * Others become lies.
 */
final class Variation {

    /** Lower seeds keep their rounds, because tests and measurements name them. */
    private static final long FIRST_SEED = 200_000;
    private static final long FIRST_LYING_SEED = 300_000;
    /** So many seeds in a row have each lie once. The number is odd, so that each lie meets each shape. */
    private static final int LIES_EVERY = 27;
    /** Longer than an alarm may take. */
    private static final Duration LONG = Duration.ofSeconds(15);
    private static final Chore NO_CHORE = new Chore(Chore.Kind.NOTHING, "", Duration.ZERO);

    private Variation() {}

    static StormRound of(StormRound drawn, SplittableRandom dice) {
        if (drawn.seed() < FIRST_SEED) {
            return drawn;
        }
        var lie = lieOf(drawn.seed()).filter(one -> one.fits(drawn.shape()));
        if (lie.isPresent()) {
            return lie.get().round(drawn.seed(), drawn.shape(), Lie.CUTS.get(dice.nextInt(Lie.CUTS.size())));
        }
        var round = dice.nextInt(4) == 0 ? withTwoLinks(drawn) : drawn;
        var first = round.blows().getFirst();
        var chore = round.chore();
        var networkLost = new Blow(Blow.Kind.FIRST_NETWORK_LOST, "n1", 0, Duration.ZERO, LONG);
        return switch (dice.nextInt(14)) {
            case 0 -> with(round, List.of(), NO_CHORE);
            case 1 -> with(round, List.of(), new Chore(Chore.Kind.UPGRADE, "", Duration.ZERO));
            case 2, 3, 4 -> with(round,
                    List.of(new Blow(first.kind(), first.node(), first.amount(), first.at(), LONG)),
                    NO_CHORE);
            case 5 ->
                with(round, List.of(new Blow(Blow.Kind.POWER_LOSS, "n1", 0, first.at(), TruthJudge.FOR_GOOD)),
                        NO_CHORE);
            case 6 -> with(withTwoLinks(drawn), List.of(networkLost), NO_CHORE);
            case 7 -> with(withTwoLinks(drawn), List.of(networkLost, first), chore);
            case 8, 9, 10 -> with(round, round.blows(), new Chore(chore.kind(), chore.target(), chore.at(),
                    Duration.ofMillis(dice.nextInt(100, 600))));
            default -> round;
        };
    }

    private static Optional<Lie> lieOf(long seed) {
        long place = seed % LIES_EVERY;
        return Stream.of(Lie.values()).skip(place / 3).findFirst()
                .filter(_ -> seed >= FIRST_LYING_SEED && place % 3 == 1);
    }

    private static StormRound with(StormRound round, List<Blow> blows, Chore chore) {
        return new StormRound(round.seed(), round.shape(), round.machine(), blows, chore);
    }

    private static StormRound withTwoLinks(StormRound round) {
        var plain = round.machine();
        var traits = Stream.concat(plain.traits().stream(), Stream.of(StormMachine.Trait.TWO_LINKS)).toList();
        return new StormRound(round.seed(), round.shape(),
                new StormMachine(plain.crowd(), plain.resources(), traits), round.blows(), round.chore());
    }
}
