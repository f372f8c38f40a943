package org.quorate.faults;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.quorate.faults.StormService.Kind;
import org.quorate.faults.StormService.Manner;

/**
 * A round in which a word that the cluster gets is not true: an exit code, a device's "off", a new boot id.
 * Each is told at n1, on a quiet machine, and with no more than the one fault that makes it matter.
 */
enum Lie {

    /** The operator restarts an init script in a maintenance, so the cluster has not started what runs. */
    RESTARTED_BY_HAND,
    /** A unit with {@code Restart=always} runs before the cluster has it. */
    EARLY_UNIT,
    /** A service's stop succeeds, and leaves its worker behind. */
    STRAY_WORKER,
    /** The device's plug for n1 is an outlet that is off. */
    WRONG_PLUG,
    /** A copy of the running machine boots in the same network. */
    COPY,
    // Agents and the daemon fail, although every service is well.
    NO_PROCESSES, NO_DESCRIPTORS, FULL_RUN;

    /** The faults that let another node take over from a living one. */
    static final List<Blow.Kind> CUTS = List.of(Blow.Kind.DAEMON_STALLED, Blow.Kind.SILENCE,
            Blow.Kind.PULLED_CABLE, Blow.Kind.DEAF, Blow.Kind.MUTE);

    private static final StormMachine QUIET = new StormMachine(0, 8, List.of());
    /** Longer than the grace of data, and than the interval of the monitors. */
    private static final Duration LONG = Duration.ofSeconds(12);
    /** A daemon starts and joins within this time, and the second node of a pair shoots. */
    private static final Duration VERY_LONG = Duration.ofSeconds(24);
    private static final Duration SOON = Duration.ofSeconds(1);

    /** A witness's shapes have watchdogs, and use the machine that would be the copy. */
    boolean fits(StormShape shape) {
        return shape.witness().isEmpty() && (this != WRONG_PLUG || shape.hasPowerSwitch());
    }

    /** @param cut one of {@link #CUTS}, for a lie that shows only when n1 is lost */
    StormRound round(long seed, StormShape shape, Blow.Kind cut) {
        var length = shape == StormShape.FENCED_PAIR ? VERY_LONG : LONG;
        var blows = switch (this) {
            case RESTARTED_BY_HAND, EARLY_UNIT, WRONG_PLUG -> only(cut, length);
            case STRAY_WORKER -> List.<Blow>of();
            case COPY -> only(Blow.Kind.COPIED, VERY_LONG);
            case NO_PROCESSES -> only(Blow.Kind.NO_PROCESSES, LONG);
            case NO_DESCRIPTORS -> only(Blow.Kind.NO_DESCRIPTORS, LONG);
            case FULL_RUN -> only(Blow.Kind.RUN_FULL, LONG);
        };
        return new StormRound(seed, shape, QUIET, blows, chore(), Optional.of(this));
    }

    private static List<Blow> only(Blow.Kind kind, Duration length) {
        return List.of(new Blow(kind, "n1", 0, SOON, length));
    }

    /** A new grace makes the daemon write to its guardian, in /run. */
    private Chore chore() {
        return switch (this) {
            case STRAY_WORKER -> new Chore(Chore.Kind.MOVE, service().orElseThrow().name(), SOON);
            case NO_DESCRIPTORS, FULL_RUN -> new Chore(Chore.Kind.CHANGE_GRACE, "web", SOON.multipliedBy(3));
            default -> new Chore(Chore.Kind.NOTHING, "", Duration.ZERO);
        };
    }

    /** What it adds to the round's services. */
    Optional<StormService> service() {
        return switch (this) {
            case RESTARTED_BY_HAND ->
                Optional.of(new StormService("ledger", Kind.FOUND, Manner.SCRIPT, "n1"));
            case EARLY_UNIT -> Optional.of(new StormService("early", Kind.FOUND, Manner.UNIT, "n1"));
            case STRAY_WORKER -> Optional.of(new StormService("stray", Kind.PAUSED, Manner.STRAY, "n1"));
            default -> Optional.empty();
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
