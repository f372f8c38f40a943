package org.quorate.faults;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What the nodes of a round are like, from their boot on.
 *
 * @param crowd the number of idle processes on n1, which serves most resources
 * @param recipe what they run in place of canaries, or of MySQL on DRBD
 */
record StormMachine(int crowd, int resources, List<Trait> traits, Optional<Recipe> recipe) {

    enum Trait {
        /** Two endless loops for each core. */
        BUSY,
        /** n1's daemon loses the pages of the JVM's files once a second, unless it has locked them. */
        EVICTING,
        /** Each sync of a log takes {@link StormMachine#SLOW_SYNC} longer. */
        SLOW_DISK, NO_REAL_TIME, NO_CGROUP,
        /** The data nodes have kernels of their own, and run MySQL on DRBD. No seed draws this. */
        VIRTUAL,
        /** The second link is another subnet on the same wire. {@link Variation} draws it. */
        TWO_LINKS,
        /**
         * Each canary writes to a file of its own. One that waits for the lock of a common file cannot be
         * paused, and is rightly killed. No seed draws this, so that storms meet that case.
         */
        OWN_FILES
    }

    static final Duration SLOW_SYNC = Duration.ofMillis(100);
    /** Such a machine has one processor, so its daemon takes no real-time priority. */
    static final StormMachine OF_A_DATABASE = new StormMachine(0, 2,
            List.of(Trait.NO_REAL_TIME, Trait.VIRTUAL));

    StormMachine {
        traits = List.copyOf(traits);
    }

    StormMachine(int crowd, int resources, List<Trait> traits) {
        this(crowd, resources, traits, Optional.empty());
    }

    /** Whether it runs a real server. One such cluster goes through many rounds. */
    boolean hasServer() {
        return isVirtual() || recipe.isPresent();
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    boolean isVirtual() {
        return has(Trait.VIRTUAL);
    }

    /** By how much its faults are longer, and the times that a start or a recovery may take. */
    int slowness() {
        return isVirtual() ? 4 : 1;
    }

    /** The microseconds from the start of a daemon until it votes again, on a busy machine. */
    long rejoining() {
        return 15 * Micros.SECOND * slowness();
    }

    /** The first failure-detection in microseconds: the default, or what docs/operate/timing.md asks for. */
    long detection() {
        return has(Trait.NO_REAL_TIME) ? 2 * Micros.SECOND : Micros.SECOND / 2;
    }

    @Override
    public String toString() {
        if (hasServer()) {
            return recipe.map(Recipe::toString).orElse("MySQL on DRBD");
        }
        return resources + " resources, " + crowd + " other processes" + traits.stream()
                .map(trait -> ", " + trait.name().toLowerCase(Locale.ROOT).replace('_', ' '))
                .collect(Collectors.joining());
    }
}
