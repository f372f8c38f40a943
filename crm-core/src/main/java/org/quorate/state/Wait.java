package org.quorate.state;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BinaryOperator;
import org.quorate.model.text.Durations;

/** How long after an owner's last lease its resource has certainly ended. */
public sealed interface Wait {

    static Wait endless() {
        return new Endless();
    }

    /** Another node may take the resource over after that time. */
    record For(Duration length) implements Wait {}

    /** No wait is long enough, so a takeover needs fencing. */
    record Endless() implements Wait {}

    static Wait of(Duration length) {
        return new For(length);
    }

    default boolean isEndless() {
        return this instanceof Endless;
    }

    /** The length of a wait that ends. */
    default Optional<Duration> limit() {
        return this instanceof For(var length) ? Optional.of(length) : Optional.empty();
    }

    default Wait plus(Wait other) {
        return with(other, Duration::plus);
    }

    default Wait orLonger(Wait other) {
        return with(other, Durations::longer);
    }

    private Wait with(Wait other, BinaryOperator<Duration> combine) {
        return this instanceof For(var one) && other instanceof For(var another)
                ? new For(combine.apply(one, another))
                : endless();
    }
}
