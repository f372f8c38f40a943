package org.quorate.history;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.history.HistoryEvent.Fact;
import org.quorate.history.HistoryEvent.Kind;
import org.quorate.model.text.Durations;
import org.quorate.model.text.EnumWords;
import org.quorate.state.Command;
import org.quorate.state.DrillFault;
import org.quorate.state.ownership.Owners;

/** Knows the loss or failure that the last drill has caused. Not thread-safe. */
final class DrillMark {

    /** A killed service is found only by its next monitor. */
    private static final Duration OF_A_SERVICE = Duration.ofMinutes(10);
    private static final Duration OF_A_NODE = Duration.ofMinutes(1);

    private Optional<HistoryEvent> awaited = Optional.empty();

    /** A silenced node serves on while its lease lasts. The fact TOOK has that time. */
    static HistoryEvent request(AppliedEntry entry, Command.Drill drill, String by) {
        var lease = Owners.timings(entry.before().configuration()).lease();
        return HistoryEvent
                .of(entry.index(), drill.at(), Kind.REQUEST, "drill: " + ActionWords.of(drill) + by)
                .on(drill.node()).about(drill.resource().isEmpty() ? List.of() : List.of(drill.resource()))
                .with(Fact.DRILL, EnumWords.word(drill.fault()))
                .with(Fact.TOOK, drill.fault() == DrillFault.SILENCE ? Durations.text(lease) : "");
    }

    void take(HistoryEvent event) {
        if (event.kind() == Kind.REQUEST && !event.fact(Fact.DRILL).isEmpty()) {
            awaited = Optional.of(event);
        }
    }

    /** The cause of an incident, marked if it is the first that the drill explains. */
    HistoryEvent marked(HistoryEvent cause) {
        var drill = awaited.filter(request -> explains(request, cause));
        if (drill.isEmpty()) {
            return cause;
        }
        awaited = Optional.empty();
        var servedOn = Durations.parse(drill.get().fact(Fact.TOOK)).orElse(Duration.ZERO);
        return cause.with(Fact.DRILL, drill.get().fact(Fact.DRILL)).with(Fact.UNNOTICED,
                Durations.parse(cause.fact(Fact.UNNOTICED)).map(time -> time.minus(servedOn))
                        .filter(Duration::isPositive).map(Durations::text).orElse(""));
    }

    private static boolean explains(HistoryEvent drill, HistoryEvent cause) {
        boolean isOfNode = drill.resource().isEmpty();
        return cause.node().equals(drill.node())
                && (isOfNode ? cause.kind() == Kind.NODE_LOST : cause.resource().equals(drill.resource()))
                && cause.at().isBefore(drill.at().plus(isOfNode ? OF_A_NODE : OF_A_SERVICE));
    }
}
