package org.quorate.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.quorate.model.text.Durations;

/** Times how soon the first operation begins after a node is declared lost. Not thread-safe. */
public final class LossReactions {

    /** A longer time includes a grace, or the clocks of the two nodes differ. */
    private static final Duration LONGEST = Duration.ofMillis(250);
    private static final int KEPT = 3;

    private final Deque<Duration> latest = new ArrayDeque<>();
    private Optional<Instant> lostAt = Optional.empty();

    public void take(HistoryEvent event) {
        if (event.kind() == HistoryEvent.Kind.NODE_LOST) {
            lostAt = Optional.of(event.at());
        } else if (event.kind() == HistoryEvent.Kind.RESULT && lostAt.isPresent()) {
            var untilEnd = Duration.between(lostAt.get(), event.at());
            lostAt = Optional.empty();
            Durations.parse(event.fact(HistoryEvent.Fact.TOOK)).map(untilEnd::minus)
                    .filter(time -> time.isPositive() && time.compareTo(LONGEST) <= 0).ifPresent(latest::add);
            if (latest.size() > KEPT) {
                latest.removeFirst();
            }
        }
    }

    /** The median of the latest; empty if none was timed. */
    public Optional<Duration> usual() {
        return latest.stream().sorted().skip(latest.size() / 2).findFirst();
    }
}
