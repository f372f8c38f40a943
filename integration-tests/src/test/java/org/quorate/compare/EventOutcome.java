package org.quorate.compare;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * What an event did to one product's service.
 *
 * @param silence the client's longest; null if it was not measured, or has not ended
 * @param harms whatever else went wrong, such as a service that stays down
 * @param notes further figures, by name
 */
record EventOutcome(@Nullable Duration silence, Fate fate, List<String> fenced, List<String> harms,
        SequencedMap<String, Figure> notes) {

    /** What became of the server's process, from best to worst. */
    enum Fate {

        SAME("same process"), ENDED("ended cleanly"), KILLED("killed"), UNKNOWN("not measured");

        private final String words;

        Fate(String words) {
            this.words = words;
        }
    }

    EventOutcome {
        fenced = List.copyOf(fenced);
        harms = List.copyOf(harms);
        notes = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(notes));
    }

    /** An event that could not be played to its end. */
    static EventOutcome failed(String why) {
        return new EventOutcome(null, Fate.UNKNOWN, List.of(), List.of(why), new LinkedHashMap<>());
    }

    /** The run with the median silence, and the worst of everything else. */
    static EventOutcome of(List<EventOutcome> runs) {
        var median = runs.stream().sorted(
                Comparator.comparing(EventOutcome::silence, Comparator.nullsLast(Comparator.naturalOrder())))
                .toList().get(runs.size() / 2);
        return new EventOutcome(median.silence(),
                Collections.max(runs.stream().map(EventOutcome::fate).toList()),
                runs.stream().map(EventOutcome::fenced).max(Comparator.comparingInt(List::size))
                        .orElseThrow(),
                runs.stream().flatMap(run -> run.harms().stream()).distinct().toList(), median.notes());
    }

    /** A figure that was not measured is NaN, which fails every comparison. */
    Figure figure(String name) {
        return notes.getOrDefault(name, new Figure(Double.NaN, "not measured"));
    }

    /** The text of a table's cell. */
    String words() {
        var words = new ArrayList<String>();
        if (silence != null) {
            words.add(seconds(silence));
        }
        words.add(fate.words);
        if (!fenced.isEmpty()) {
            words.add(fenced.size() + " fenced");
        }
        words.addAll(harms);
        var text = new StringBuilder(String.join(", ", words));
        notes.forEach((name, figure) -> text.append("; ").append(name).append(' ').append(figure.words()));
        return text.toString();
    }

    static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.2f s", time.toMillis() / 1000.0);
    }
}
